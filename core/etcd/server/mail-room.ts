/**
 * In step mode, holds this member's outgoing Raft messages until the user delivers or drops them, in any order. To Raft
 * this looks like a slow network. Held messages are never modified.
 */
import type { Message } from "../../base/proto/gen/raftpb.ts";
import type { MailRoom } from "../peer/transport.ts";
import type { LetterFate } from "../../base/probe/records.ts";

/** Capacity. When it is reached the oldest message is dropped, which Raft sees as packet loss. */
const LETTERS_MAX = 512;

interface Letter {
  readonly message: Message;
  readonly deliver: () => void;
  readonly drop: () => void;
}

export class SteppedMailRoom implements MailRoom {
  private stepping = false;
  private readonly letters = new Map<number, Letter>();
  private nextId = 1;

  /** @param report called when a message is held, delivered or dropped */
  constructor(private readonly tell: (id: number, fate: LetterFate, message: Message) => void) {}

  /** Turning step mode off delivers all held messages in their original order. */
  setStepping(on: boolean): void {
    this.stepping = on;
    if (!on) this.settle([...this.letters.keys()], "delivered");
  }

  hold(message: Message, deliver: () => void, drop: () => void): boolean {
    if (!this.stepping) return false;
    const [oldest] = this.letters.keys();
    if (oldest !== undefined && this.letters.size >= LETTERS_MAX) this.settle([oldest], "dropped");
    const id = this.nextId++;
    this.letters.set(id, { message, deliver, drop });
    this.tell(id, "waiting", message);
    return true;
  }

  /** Delivers or drops messages in the given order. Unknown IDs are skipped: they may have been settled already. */
  settle(ids: readonly number[], fate: Exclude<LetterFate, "waiting">): void {
    for (const id of ids) {
      const letter = this.letters.get(id);
      if (letter === undefined) continue;
      this.letters.delete(id);
      this.tell(id, fate, letter.message);
      if (fate === "delivered") letter.deliver();
      else letter.drop();
    }
  }
}
