/** The trace of one watch: how many events it sent, up to which revision, and why it closed. */
import type { Clock } from "../../../base/platform/clock.ts";
import type { StreamFact, SentEventFact } from "../../../base/probe/apiserver-channel.ts";

export interface StreamStart {
  readonly from: StreamFact["from"];
  readonly group: string;
  readonly resource: string;
  readonly namespace: string;
  readonly user: string;
  readonly agent: string;
  readonly command: string;
  readonly session: string;
  /** the requested resourceVersion */
  readonly asked: string;
}

export class Stream {
  private readonly openedAt: number;
  private events = 0;
  private bookmarks = 0;
  private revision = 0;
  private opened = false;
  private endedAt: number | null = null;
  private ended = "";
  private expired = false;
  private changed = false;

  constructor(
    private readonly id: number,
    private readonly clock: Clock,
    private readonly start: StreamStart,
    private readonly report: (fact: StreamFact | SentEventFact) => void,
    private readonly onEnd: () => void,
  ) {
    this.openedAt = clock.now();
  }

  /** Marks the end of the initial events. */
  open(): void {
    this.opened = true;
  }

  sent(type: string, revision: number): void {
    if (this.endedAt !== null) return;
    this.changed = true;
    if (revision > this.revision) this.revision = revision;
    if (type === "BOOKMARK") {
      this.bookmarks++;
      return;
    }
    this.events++;
    if (this.opened && (type === "ADDED" || type === "MODIFIED" || type === "DELETED"))
      this.report({ kind: "told", at: this.clock.now(), stream: this.id, revision, type });
  }

  /** @param expired the client was sent a 410 */
  end(why: string, expired = false): void {
    if (this.endedAt !== null) return;
    this.expired = expired;
    this.endedAt = this.clock.now();
    this.ended = why;
    this.onEnd();
    this.report(this.fact());
  }

  /** Whether the stream has changed since the last call. */
  moved(): boolean {
    const { changed } = this;
    this.changed = false;
    return changed;
  }

  fact(): StreamFact {
    const { id, openedAt, events, bookmarks, revision, endedAt, ended, expired } = this;
    return { kind: "stream", id, ...this.start, openedAt, events, bookmarks, revision, endedAt, ended, expired };
  }
}
