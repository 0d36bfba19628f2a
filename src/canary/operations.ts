import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { nameNode } from '../report/names.ts'
import { quote } from '../report/text.ts'
import { CANARY_TAG } from './cleanup.ts'
import type { QueueClient } from './client.ts'
import { StepError } from './failures.ts'

/**
 * Waits for a leader until the given time at most, which has passed already if the input `wait` is not set. Right after
 * an upgrade, a cluster may have none.
 */
export async function waitForLeader({ sqs }: QueueClient, endsAt: number): Promise<void> {
  while (performance.now() < endsAt) {
    try {
      await sqs.listQueues()
      return
    } catch (error) {
      // Any other failure shows in the next step.
      if (!(error instanceof StepError) || error.failure.cause !== 'no-leader') return
    }
    await sleep(100)
  }
}

/** Creates the queue through a node. Like each step, it returns what people read of it. */
export async function createQueue(client: QueueClient, partitions: number): Promise<string> {
  const Attributes: object = {
    FifoQueue: 'true',
    PartitionCount: `${partitions}`, // Only elastickv has it, and the SDK's types do not.
    FifoThroughputLimit: 'perMessageGroupId',
    DeduplicationScope: 'messageGroup',
    ContentBasedDeduplication: 'true',
  }
  await client.sqs.createQueue({
    QueueName: client.name,
    Attributes,
    tags: { [CANARY_TAG]: 'true' },
  })
  return `${quote(client.name)} with ${partitions} partitions, through ${nameNode(client.node)}`
}

/** Expects the queue to answer through every node, with all of its partitions. */
export async function findQueue(clients: QueueClient[], partitions: number): Promise<string> {
  for (const { node, sqs, url } of clients) {
    const call = 'GetQueueAttributes'
    const { Attributes } = await sqs.getQueueAttributes({ QueueUrl: url, AttributeNames: ['All'] })
    const { PartitionCount: count = 'none' }: Record<string, string> = Attributes ?? {}
    if (count !== `${partitions}`)
      throw new StepError({ cause: 'disturbed', node, call, evidence: `PartitionCount: ${count}` })
  }
  return clients.map(({ node }) => nameNode(node)).join(', ')
}

/** Names three messages for each partition: A1, A2, A3, B1 and so on. The letter is the message group. */
export function nameMessages(partitions: number): string[] {
  // elastickv puts groups whose letters follow each other into different partitions.
  const letters = Array.from({ length: partitions }, (_, index) => String.fromCharCode(65 + index))
  // A single message in each group may get through a cluster that loses others.
  return letters.flatMap((letter) => [`${letter}1`, `${letter}2`, `${letter}3`])
}

/** Sends each message twice, and each time through the next node. The queue has to drop the second one. */
export async function sendMessages(clients: QueueClient[], messages: string[]): Promise<string> {
  const twice = messages.flatMap((message) => [message, message])
  for (const [index, message] of twice.entries()) {
    const { sqs, url } = clients[index % clients.length] as QueueClient
    await sqs.sendMessage({
      QueueUrl: url,
      MessageBody: message,
      MessageGroupId: message.charAt(0),
    })
  }
  return `${messages.length} messages, each twice, through one node after the other`
}

/** Receives through one node after the other until none has a message left, and expects what was sent. */
export async function receiveMessages(clients: QueueClient[], messages: string[]): Promise<string> {
  const received: string[] = []
  let emptyAnswers = 0
  // A broken cluster may deliver a message again and again.
  const limit = 2 * messages.length
  for (let turn = 0; emptyAnswers < clients.length && received.length <= limit; turn++) {
    const { sqs, url } = clients[turn % clients.length] as QueueClient
    const { Messages = [] } = await sqs.receiveMessage({
      QueueUrl: url,
      MaxNumberOfMessages: 10,
      // With time to wait, a slow node gets to look at all partitions.
      WaitTimeSeconds: received.length < messages.length ? 1 : 0,
    })
    for (const { Body = '', ReceiptHandle } of Messages) {
      received.push(Body)
      await sqs.deleteMessage({ QueueUrl: url, ReceiptHandle })
    }
    emptyAnswers = Messages.length > 0 ? 0 : emptyAnswers + 1
  }
  // Only the messages of a group have an order.
  const inGroups = received.toSorted((a, b) => a.charCodeAt(0) - b.charCodeAt(0))
  if (!isDeepStrictEqual(inGroups, messages)) {
    const evidence = `sent ${messages.join()}, received ${inGroups.join()}`
    throw new StepError({ cause: 'wrong-messages', evidence })
  }
  return `${messages.length} messages, through one node after the other`
}
