/** A bounded queue that passes one peer's messages to Raft in order, one at a time. */
import type { Message } from "../../base/proto/gen/raftpb.ts";

/** the size of etcd's buffers for received messages, and for proposals that wait for a leader */
const QUEUE_MAX = 4096;

export class ReceiveQueue {
  private queue: Message[] = [];
  private busy = false;
  private stopped = false;

  constructor(
    private readonly process: (message: Message) => Promise<void> | void,
    private readonly onError: (error: unknown, message: Message) => void,
  ) {}

  /** @returns false when full: the message is dropped */
  push(message: Message): boolean {
    if (this.stopped || this.queue.length >= QUEUE_MAX) return false;
    this.queue.push(message);
    if (!this.busy) this.run();
    return true;
  }

  stop(): void {
    this.stopped = true;
    this.queue = [];
  }

  /** Runs synchronously for as long as Raft accepts messages synchronously. */
  private run(): void {
    this.busy = true;
    while (this.queue.length > 0) {
      const message = this.queue.shift() as Message;
      let pending: Promise<void> | void;
      try {
        pending = this.process(message);
      } catch (error) {
        this.onError(error, message);
        continue;
      }
      if (pending) {
        void pending.catch((error: unknown) => this.onError(error, message)).then(() => this.run());
        return;
      }
    }
    this.busy = false;
  }
}
