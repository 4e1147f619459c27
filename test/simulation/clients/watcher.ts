/** A client that watches everything, from one member after the other, and goes on after the last revision that it has seen. */
import type { Event } from "../../../core/base/proto/gen/mvccpb.ts";
import type { Host } from "../world/host.ts";
import type { World } from "../world/world.ts";

/** What one watcher was told, in order. */
export interface Seen {
  readonly revision: number;
  readonly events: readonly Event[];
}

const everything = { key: Buffer.from([0]), rangeEnd: Buffer.from([0]), noPut: false, noDelete: false };

export class Watcher {
  readonly seen: Seen[] = [];
  /** revisions that were compacted before it could see them: it was told so */
  readonly missed: { readonly from: number; readonly to: number }[] = [];
  private host: Host | undefined;
  private life = 0;
  private stopped = false;
  /** counts its streams: one at a time counts */
  private streams = 0;

  constructor(
    readonly name: string,
    private readonly world: World,
    private nextRevision: number,
  ) {}

  get reached(): number {
    return this.nextRevision - 1;
  }

  stop(): void {
    this.stopped = true;
  }

  /** Looks now and then whether the member that it watches is still there. */
  start(): void {
    this.world.timeline.after(50 + this.world.random.below(300), () => {
      if (this.stopped) return;
      if (this.host?.life !== this.life) this.begin();
      else if (this.world.random.below(30) === 0) this.host = undefined;
      this.start();
    });
  }

  private begin(): void {
    const hosts = this.world.hosts.filter(({ member, trusted }) => member !== undefined && trusted);
    const host = hosts[this.world.random.below(hosts.length)];
    // a member that is behind would begin to tell of what it does not have yet: that is its right
    if (host === undefined) return;
    this.host = host;
    this.life = host.life;
    void this.follow(host, host.life, ++this.streams);
  }

  private async follow(host: Host, life: number, mine: number): Promise<void> {
    const stream = host.member!.watchStream();
    stream.watch(0, { ...everything, startRevision: this.nextRevision });
    const present = (): boolean => this.host !== undefined && this.streams === mine && host.life === life;
    while (present()) {
      const notice = await stream.next();
      if (notice === undefined || !present()) break;
      if (notice.compactRevision > 0) {
        this.missed.push({ from: this.nextRevision, to: notice.compactRevision - 1 });
        this.nextRevision = notice.compactRevision;
        this.host = undefined;
        break;
      }
      this.take(notice.events);
    }
    if (host.life === life) stream.close();
  }

  /** One notice holds whole revisions. */
  private take(events: readonly Event[]): void {
    for (let from = 0; from < events.length;) {
      const revision = events[from]!.kv!.modRevision;
      let to = from + 1;
      while (to < events.length && events[to]!.kv!.modRevision === revision) to++;
      this.seen.push({ revision, events: events.slice(from, to) });
      this.nextRevision = revision + 1;
      from = to;
    }
  }
}
