import { createHash } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { json } from 'node:stream/consumers'
import { FakeCluster, type Rejection } from './cluster.ts'

/** The request fields that the canary sends. */
interface Input {
  QueueName: string
  QueueNamePrefix?: string
  QueueUrl?: string
  Attributes: object
  AttributeNames: string[]
  tags: object
  MessageBody: string
  MessageGroupId: string
  ReceiptHandle: string
  WaitTimeSeconds: number
}

/** A fake cluster that serves one FIFO queue. */
export class FakeCanaryCluster extends FakeCluster {
  queue: { name: string; Attributes: object; Tags: object; messages: string[] } | undefined
  /** The messages sent since the queue was created. */
  sent: string[] = []

  /** Runs before each call, including SQS calls such as `SendMessage`. */
  override before(_call: string, _node: string, _input?: Input): Rejection | Promise<Rejection> {
    return
  }

  /** Override to lose, reorder or repeat messages. */
  deliver(messages: string[]): string[] {
    return messages
  }

  /** Deduplication: whether a message is stored. */
  isNew(message: string): boolean {
    return !this.sent.includes(message)
  }

  override async serve(request: IncomingMessage, response: ServerResponse, node: string) {
    const target = request.headers['x-amz-target']
    if (!target) return super.serve(request, response, node)
    const call = `${target}`.replace('AmazonSQS.', '')
    const input = (await json(request)) as Input
    let message = await this.before(call, node, input)
    const isKnown = this.queue && input.QueueUrl?.endsWith(`/${this.queue.name}`)
    if (!isKnown && !/CreateQueue|ListQueues/.test(call)) message ||= 'queue does not exist'
    if (message) response.writeHead(500).end(JSON.stringify({ __type: 'InternalFailure', message }))
    else response.end(JSON.stringify(this.answer(call, input)))
  }

  answer(call: string, input: Input): object {
    if (call === 'CreateQueue') {
      const { QueueName: name, Attributes, tags: Tags } = input
      this.queue ??= { name, Attributes, Tags, messages: [] }
    }
    if (call === 'ListQueues')
      return { QueueUrls: this.queue ? [`http://any/${this.queue.name}`] : [] }
    if (!this.queue) return {}
    const { messages } = this.queue
    switch (call) {
      case 'SendMessage':
        if (this.isNew(input.MessageBody)) messages.push(input.MessageBody)
        this.sent.push(input.MessageBody)
        return { MD5OfMessageBody: md5(input.MessageBody) }
      case 'ReceiveMessage':
        return {
          Messages: this.deliver(messages)
            .slice(0, 1)
            .map((Body) => ({ Body, MD5OfBody: md5(Body), ReceiptHandle: Body })),
        }
      case 'DeleteMessage':
        if (messages.includes(input.ReceiptHandle))
          messages.splice(messages.indexOf(input.ReceiptHandle), 1)
        return {}
      case 'DeleteQueue':
        this.queue = undefined
        this.sent = []
        return {}
      case 'GetQueueAttributes':
        return input.AttributeNames.includes('All') ? this.queue : {}
      default: // ListQueueTags
        return this.queue
    }
  }
}

const md5 = (text: string): string => createHash('md5').update(text).digest('hex')
