/**
 * The hosts, the network between them and one timeline, all determined by one seed. The world reports what members do
 * to the checkers, and checks nothing itself.
 */
import type { Event } from "../../../core/base/proto/gen/mvccpb.ts";
import { type Random, seededRandom } from "../../../core/base/platform/random.ts";
import type { MemberMessage } from "../../../core/base/probe/channel.ts";
import type { MemberState } from "../../../core/etcd/server/storage/member-state.ts";
import { Digest } from "./digest.ts";
import { settle, takeOver } from "./event-loop.ts";
import { Host } from "./host.ts";
import { Network } from "./network.ts";
import { resetThresholds } from "./thresholds.ts";
import { Timeline } from "./timeline.ts";

/** Observes the members' internal state. */
export interface Observer {
  /** a member has applied a transaction that changed keys */
  applied(host: Host, revision: number, events: readonly Event[]): void;
  /** a member exited by itself */
  ended(host: Host, why: string): void;
  /** after every event of the timeline */
  stepped(): void;
}

/** Receives all events, as a lab's UI would. */
export interface WorldListener {
  /** a message from a member to its lab */
  reported(host: Host, word: MemberMessage): void;
  /** an event that no member reports: a process starts or dies, a link is cut, or a check fails */
  noted(host: Host | undefined, text: string): void;
}

export interface WorldOptions {
  /** prints what happens, as it happens */
  readonly verbose?: boolean;
  readonly listener?: WorldListener | undefined;
}

export class World {
  readonly timeline = new Timeline();
  /** options of all members, unless their host overrides them */
  readonly settings: Host["settings"] = {};
  readonly random: Random;
  readonly network: Network;
  readonly digest = new Digest();
  readonly hosts: Host[] = [];
  /** names of the cluster's initial members */
  founders: readonly string[] = [];
  observer: Observer | undefined;
  steps = 0;
  /** simulated time between two batches of incremental work */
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

  /** Stops a host and removes it from the world. */
  retire(host: Host): void {
    host.stop("kill");
    this.hosts.splice(this.hosts.indexOf(host), 1);
  }

  /**
   * Stops the simulation. Closes all connections, because Node keeps open ones, and through them the world, in memory.
   */
  async end(): Promise<void> {
    for (const host of this.hosts) {
      host.life++;
      this.network.hangUp(host.name, true);
    }
    await settle();
  }

  /** Advances simulated time. */
  async runFor(ms: number): Promise<void> {
    await settle();
    // the end is an ordinary event, so that time cannot jump past it
    let over = false;
    this.timeline.after(ms, () => (over = true));
    while (!over) await this.step();
  }

  /** Advances time until the condition holds. @returns false if it does not within `withinMs` */
  async until(happened: () => boolean, withinMs: number): Promise<boolean> {
    await settle();
    const end = this.timeline.now + withinMs;
    while (!happened()) {
      if (this.timeline.now > end) return false;
      await this.step();
    }
    return true;
  }

  /** Advances time until a promise is settled. */
  async settled<T>(promise: Promise<T>): Promise<T> {
    let done = false;
    const over = (): void => void (done = true);
    promise.then(over, over);
    await settle();
    while (!done) await this.step();
    return promise;
  }

  /** Whether the host's current process has logged this message. */
  noted(host: Host, message: string): boolean {
    return this.messages.get(host)?.has(message) ?? false;
  }

  private async step(): Promise<void> {
    this.steps++;
    this.timeline.step();
    await settle();
    this.observer?.stepped();
  }

  /** A process starts, with an empty log. */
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

  reported(host: Host, word: MemberMessage): void {
    this.options.listener?.reported(host, word);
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
    this.options.listener?.noted(host, text);
    this.print(host, text);
  }

  /** For --verbose. */
  print(host: Host | undefined, text: string): void {
    if (this.verbose)
      console.log(`${this.timeline.now.toFixed(1).padStart(9)} ${(host?.name ?? "").padEnd(3)} ${text}`);
  }

  /** Whether members should send full telemetry. */
  get watched(): boolean {
    return this.options.listener !== undefined;
  }
}
