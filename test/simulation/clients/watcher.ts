/** A client that watches all keys, switches between members, and resumes after the last revision that it received. */
import type { Event } from "../../../core/base/proto/gen/mvccpb.ts";
import type { Host } from "../world/host.ts";
import type { World } from "../world/world.ts";

/** One revision as a watcher received it. */
export interface Seen {
  readonly revision: number;
  readonly events: readonly Event[];
}

const everything = { key: Buffer.from([0]), rangeEnd: Buffer.from([0]), noPut: false, noDelete: false };

export class Watcher {
  readonly seen: Seen[] = [];
  /** revisions that were reported as compacted before the watcher received them */
  readonly missed: { readonly from: number; readonly to: number }[] = [];
  private host: Host | undefined;
  private life = 0;
  private stopped = false;
  /** number of streams opened; only the latest is read */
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

  /** Polls whether the watched member is still running, and occasionally switches to another. */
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
    // a member that lags is a valid choice: it sends the events once it has applied them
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

  /** A notification contains only complete revisions. */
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
