/**
 * Some hosts, the network between them, and one timeline: everything that happens follows from one seed. The world tells its judges
 * what members do; it does not judge.
 */
import type { Event } from "../../../core/base/proto/gen/mvccpb.ts";
import { type Random, seededRandom } from "../../../core/base/platform/random.ts";
import type { MemberWord } from "../../../core/base/probe/channel.ts";
import type { MemberState } from "../../../core/etcd/server/state.ts";
import { Digest } from "./digest.ts";
import { settle, takeOver } from "./event-loop.ts";
import { Host } from "./host.ts";
import { Network } from "./network.ts";
import { resetThresholds } from "./thresholds.ts";
import { Timeline } from "./timeline.ts";

/** Who watches the members from inside. */
export interface Observer {
  /** a member has applied a transaction that changed keys */
  applied(host: Host, revision: number, events: readonly Event[]): void;
  /** a member ended without having been told to */
  ended(host: Host, why: string): void;
  /** after every event of the timeline */
  stepped(): void;
}

/** Who is to see all of it, as the window of a lab would. */
export interface Onlooker {
  /** a member tells its lab */
  told(host: Host, word: MemberWord): void;
  /** something happened that no member tells: a process begins or dies, a link is cut, a judge speaks */
  noted(host: Host | undefined, text: string): void;
}

export interface WorldOptions {
  /** prints what happens, as it happens */
  readonly verbose?: boolean;
  readonly onlooker?: Onlooker | undefined;
}

export class World {
  readonly timeline = new Timeline();
  /** what all members are started with, unless their host says otherwise */
  readonly settings: Host["settings"] = {};
  readonly random: Random;
  readonly network: Network;
  readonly digest = new Digest();
  readonly hosts: Host[] = [];
  /** names of the members that the cluster begins with */
  founders: readonly string[] = [];
  observer: Observer | undefined;
  steps = 0;
  /** how long work that is done in parts leaves to others between two of them */
  turnMs = 0;
  readonly verbose: boolean;

  private readonly messages = new Map<Host, Set<string>>();

  constructor(
    seed: number,
    private readonly options: WorldOptions = {},
  ) {
    takeOver(this.timeline, () => this.turnMs);
    resetThresholds();
    this.random = seededRandom(seed);
    this.verbose = options.verbose === true;
    this.network = new Network(this.timeline, this.random, (from, to, bytes) =>
      this.digest.add(this.timeline.now, bytes, from.length + to.length),
    );
  }

  addHost(name: string): Host {
    const host = new Host(name, this);
    this.hosts.push(host);
    return host;
  }

  /** This host is not needed any more. */
  retire(host: Host): void {
    host.stop("kill");
    this.hosts.splice(this.hosts.indexOf(host), 1);
  }

  /** Nothing happens here any more. Connections are closed, because node holds on to those that are open, and with them to all this. */
  async end(): Promise<void> {
    for (const host of this.hosts) {
      host.life++;
      this.network.hangUp(host.name, true);
    }
    await settle();
  }

  /** Lets simulated time pass. */
  async runFor(ms: number): Promise<void> {
    await settle();
    // the end is an event like others, so that time does not leap over it
    let over = false;
    this.timeline.after(ms, () => (over = true));
    while (!over) await this.step();
  }

  /** Lets time pass until something has happened. @returns false when it has not within `withinMs` */
  async until(happened: () => boolean, withinMs: number): Promise<boolean> {
    await settle();
    const end = this.timeline.now + withinMs;
    while (!happened()) {
      if (this.timeline.now > end) return false;
      await this.step();
    }
    return true;
  }

  /** Lets time pass until a promise is settled. */
  async settled<T>(promise: Promise<T>): Promise<T> {
    let done = false;
    const over = (): void => void (done = true);
    promise.then(over, over);
    await settle();
    while (!done) await this.step();
    return promise;
  }

  /** Whether the present process of a host has logged this message. */
  noted(host: Host, message: string): boolean {
    return this.messages.get(host)?.has(message) ?? false;
  }

  private async step(): Promise<void> {
    this.steps++;
    this.timeline.step();
    await settle();
    this.observer?.stepped();
  }

  /** A process begins, and its log with it. */
  begins(host: Host): void {
    this.messages.set(host, new Set());
    this.note(host, "starts");
  }

  started(host: Host, state: MemberState): void {
    const { life } = host;
    state.store.onChange((revision, events) => {
      if (host.life === life) this.observer?.applied(host, revision, events);
    });
  }

  endedByItself(host: Host, why: string): void {
    this.observer?.ended(host, why);
  }

  told(host: Host, word: MemberWord): void {
    this.options.onlooker?.told(host, word);
  }

  logged(host: Host, level: string, message: string, fields: Readonly<Record<string, unknown>> = {}): void {
    this.messages.get(host)?.add(message);
    if (!this.verbose) return;
    const text = JSON.stringify(fields, (_name, value: unknown) =>
      typeof value === "bigint" ? value.toString() : value instanceof Error ? value.message : value,
    );
    this.print(host, `${level}: ${message} ${text.slice(0, 300)}`);
  }

  note(host: Host | undefined, text: string): void {
    this.digest.addText(text);
    this.options.onlooker?.noted(host, text);
    this.print(host, text);
  }

  /** For --verbose. */
  print(host: Host | undefined, text: string): void {
    if (this.verbose)
      console.log(`${this.timeline.now.toFixed(1).padStart(9)} ${(host?.name ?? "").padEnd(3)} ${text}`);
  }

  /** Whether members are to tell all that they do. */
  get watched(): boolean {
    return this.options.onlooker !== undefined;
  }
}
