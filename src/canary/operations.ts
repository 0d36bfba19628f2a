import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { CANARY_TAG } from './cleanup.ts'
import type { QueueClient } from './client.ts'
import { StepError } from './model.ts'

/** Waits until a node knows the leader, or until the deadline. After a restart, that takes seconds. */
export async function waitForLeader({ sqs }: QueueClient, endsAt: number): Promise<void> {
  while (performance.now() < endsAt) {
    try {
      await sqs.listQueues()
      return
    } catch (error) {
      // The next step reports any other failure.
      if (!(error instanceof StepError) || error.failure.code !== 'no-leader') return
    }
    await sleep(100)
  }
}

/** Creates the partitioned queue, tagged as the canary's. */
export async function createQueue({ sqs, name }: QueueClient, partitions: number): Promise<void> {
  const Attributes: object = {
    FifoQueue: 'true',
    PartitionCount: `${partitions}`, // An elastickv extension, missing from the SDK's types.
    FifoThroughputLimit: 'perMessageGroupId',
    DeduplicationScope: 'messageGroup',
    ContentBasedDeduplication: 'true',
  }
  await sqs.createQueue({ QueueName: name, Attributes, tags: { [CANARY_TAG]: 'true' } })
}

/** Checks that every node reports the queue with the expected partition count. */
export async function findQueue(clients: QueueClient[], partitions: number): Promise<void> {
  for (const { node, sqs, url } of clients) {
    const call = 'GetQueueAttributes'
    const { Attributes } = await sqs.getQueueAttributes({ QueueUrl: url, AttributeNames: ['All'] })
    const { PartitionCount: count = 'none' }: Record<string, string> = Attributes ?? {}
    if (count !== `${partitions}`)
      throw new StepError({
        code: 'queue-changed',
        node,
        call,
        evidence: `PartitionCount: ${count}`,
      })
  }
}

/** Returns three messages per partition: A1, A2, A3, B1 and so on. The letter is the message group. */
export function createMessages(partitions: number): string[] {
  // elastickv hashes consecutive letters to different partitions.
  const groups = Array.from({ length: partitions }, (_, index) => String.fromCharCode(65 + index))
  // With only one message per group, a broken queue can look healthy.
  return groups.flatMap((group) => [`${group}1`, `${group}2`, `${group}3`])
}

/** Sends every message twice to test deduplication, rotating through the nodes. */
export async function sendMessages(clients: QueueClient[], messages: string[]): Promise<void> {
  const twice = messages.flatMap((message) => [message, message])
  for (const [index, message] of twice.entries()) {
    const { sqs, url } = clients[index % clients.length] as QueueClient
    await sqs.sendMessage({
      QueueUrl: url,
      MessageBody: message,
      MessageGroupId: message.charAt(0),
    })
  }
}

/** Drains the queue through each node in turn, and expects every message once, in group order. */
export async function receiveMessages(clients: QueueClient[], messages: string[]): Promise<void> {
  const received: string[] = []
  let emptyResponses = 0
  // A broken cluster may redeliver a message forever.
  const limit = 2 * messages.length
  for (let turn = 0; emptyResponses < clients.length && received.length <= limit; turn++) {
    const { sqs, url } = clients[turn % clients.length] as QueueClient
    const { Messages = [] } = await sqs.receiveMessage({
      QueueUrl: url,
      MaxNumberOfMessages: 10,
      // Without long polling, a slow node may not scan every partition.
      WaitTimeSeconds: received.length < messages.length ? 1 : 0,
    })
    for (const { Body = '', ReceiptHandle } of Messages) {
      received.push(Body)
      await sqs.deleteMessage({ QueueUrl: url, ReceiptHandle })
    }
    emptyResponses = Messages.length > 0 ? 0 : emptyResponses + 1
  }
  // Order is guaranteed only within a group, and this sort is stable.
  const byGroup = received.toSorted((a, b) => a.charCodeAt(0) - b.charCodeAt(0))
  if (!isDeepStrictEqual(byGroup, messages)) {
    const evidence = `sent ${messages.join()}, received ${byGroup.join()}`
    throw new StepError({ code: 'wrong-messages', evidence })
  }
}
