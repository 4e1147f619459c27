/**
 * The API that scenarios use: hosts to inject faults into, clients that write and watch throughout, and simulated time.
 * It also runs the checkers. A scenario draws its random quantities with `some`.
 */
import type { Event } from "../../core/base/proto/gen/mvccpb.ts";
import { Client, type Load } from "./clients/client.ts";
import { History } from "./clients/history.ts";
import { type Backup, Operator } from "./clients/operator.ts";
import { Watcher } from "./clients/watcher.ts";
import { Elections } from "./checkers/elections.ts";
import { Ledger, textOf } from "./checkers/ledger.ts";
import { checkHistory } from "./checkers/linearizable.ts";
import { pendingConvergence } from "./checkers/progress.ts";
import { Violation } from "./checkers/violation.ts";
import type { StoredCluster } from "./stored/stored.ts";
import { checkWatcher } from "./checkers/watches.ts";
import type { Host } from "./world/host.ts";
import { World, type WorldOptions } from "./world/world.ts";

/** Simulated time within which a healed cluster must serve requests again. */
const RECOVERY_LIMIT_MS = 30_000;

export class Simulation {
  readonly world: World;
  history = new History();
  ledger = new Ledger();
  readonly load: Load = { everyMs: 25, avoided: new Set(), timeoutMs: 4000 };
  readonly operator: Operator;
  /** after waiting this long for maintenance requests, their hosts' disks become fast again; undefined: never */
  reliefAfterMs: number | undefined;
  private elections = new Elections();
  private clients: Client[] = [];
  private watchers: Watcher[] = [];
  private broken: Violation | undefined;

  constructor(seed: number, options: WorldOptions = {}) {
    this.world = new World(seed, options);
    this.operator = new Operator(this.world, (happened, withinMs) => this.perhaps(happened, withinMs));
    this.world.observer = {
      applied: (host, revision, events) => this.guarded(() => this.applied(host, revision, events)),
      ended: (host, why) => this.guarded(() => this.ended(host, why)),
      stepped: () => this.guarded(() => this.elections.look(this.world.hosts)),
    };
  }

  get hosts(): readonly Host[] {
    return this.world.hosts;
  }

  get leader(): Host | undefined {
    return this.hosts.filter(({ leads }) => leads).sort((a, b) => b.member!.term() - a.member!.term())[0];
  }

  /** @param others hosts to exclude */
  any(...others: readonly (Host | undefined)[]): Host {
    return this.one(this.hosts.filter((host) => !others.includes(host)));
  }

  follower(...others: readonly (Host | undefined)[]): Host {
    return this.any(this.leader, ...others);
  }

  one<T>(among: readonly T[]): T {
    return among[this.world.random.below(among.length)] as T;
  }

  /** A random integer, including both bounds. */
  some(least: number, most: number): number {
    return least + this.world.random.below(most - least + 1);
  }

  chance(probability: number): boolean {
    return this.world.random.float() < probability;
  }

  /** Starts a new cluster with clients and watchers. */
  async begin(members = 3, settings: Host["settings"] = {}): Promise<void> {
    const { world } = this;
    world.founders = Array.from({ length: members }, (_, at) => `m${at + 1}`);
    for (const name of world.founders) Object.assign(world.addHost(name), { settings }).start();
    await this.whenFounded();
    this.serve();
  }

  /** Starts a cluster from the data that an earlier release stored, with clients and watchers. */
  async reopen({ revision, disks }: StoredCluster): Promise<void> {
    const { world, ledger } = this;
    world.founders = Object.keys(disks);
    ledger.goOnFrom(revision, []);
    for (const [name, files] of Object.entries(disks)) {
      const host = world.addHost(name);
      for (const [path, { size, bytes }] of Object.entries(files))
        host.disk.plant(`/data/${path}`, Buffer.from(bytes, "base64"), size);
      host.start();
    }
    await this.whenFounded();
    const { store } = this.leader!.state!;
    const everything = Buffer.from([0]);
    const { kvs } = store.range(everything, everything, { limit: 0, revision, countOnly: false });
    ledger.goOnFrom(
      revision,
      kvs.map(({ key, value, lease }) => ({ key: key.toString(), value: value.toString(), lease })),
    );
    this.serve();
  }

  /**
   * Loses all data and restores a new cluster from a snapshot. The history so far is checked first, because writes
   * after the snapshot are legitimately lost.
   */
  async restore({ file, least }: Backup, bump = 0): Promise<void> {
    await this.finish();
    const { world } = this;
    const lost = this.loseAll();
    const revision = await this.operator.restore(file, bump, (changes) =>
      this.chance(0.3) ? this.some(1, changes) : undefined,
    );
    if (revision < least || revision > lost.last)
      throw new Violation(
        "a snapshot contains its member's revisions",
        `it is at revision ${revision}, but its member was at ${least} when it was requested`,
      );
    world.note(undefined, `restored from revision ${revision}${bump === 0 ? "" : `, bumped to ${revision + bump}`}`);
    this.ledger.goOnFrom(revision + bump, lost.heldAt(revision));
    for (const host of this.hosts) host.start();
    await this.whenFounded();
    this.serve();
  }

  /**
   * Stops all members abruptly, and restarts one with --force-new-cluster. It may lack the last writes, but must hold a
   * state that the cluster once had.
   * @param deaths how often it fails right after starting, and is started with the flag again
   */
  async forceNewCluster(survivor: Host, deaths: number): Promise<void> {
    const { world, history } = this;
    this.quiet();
    const lost = this.loseAll();
    checkHistory(history, lost);
    for (const host of this.hosts.filter((one) => one !== survivor)) world.retire(host);
    // the entries that it replays belong to the old cluster
    this.ledger = lost;
    this.heal();
    survivor.settings = { ...survivor.settings, forceNewCluster: true };
    for (let left = deaths; left > 0; left--) {
      survivor.start();
      await this.pass(this.some(0, 20 * survivor.syncMs));
      survivor.stop(this.one(["kill", "crash"]));
      // each such start drops the entries that are not known to be committed
      this.elections = new Elections();
    }
    survivor.start();
    await this.until(
      `${survivor.name} leads alone`,
      () => survivor.leads && survivor.state!.cluster.members().length === 1,
      15_000,
    );
    const revision = survivor.member!.revision();
    world.note(undefined, `continues from revision ${revision} of ${lost.last}`);
    this.ledger = new Ledger();
    this.ledger.goOnFrom(revision, lost.heldAt(revision));
    this.serve();
  }

  /** Shuts a member down gracefully before a start with --force-new-cluster. */
  async shutDownToForce(host: Host): Promise<void> {
    const member = host.member!;
    await this.world.settled(host.shutDown());
    this.elections.mayDropBehind(member.appliedIndex());
  }

  /** Stops all members abruptly and resets the checkers. @returns the ledger up to that point */
  private loseAll(): Ledger {
    const { ledger } = this;
    for (const watcher of this.watchers) watcher.stop();
    for (const host of this.hosts) host.stop(this.one(["kill", "crash"]));
    [this.history, this.ledger, this.elections, this.clients, this.watchers] = [
      new History(),
      new Ledger(),
      new Elections(),
      [],
      [],
    ];
    return ledger;
  }

  private whenFounded(): Promise<void> {
    return this.until(
      "a new cluster has a leader",
      () => this.leader !== undefined && this.hosts.every(({ member }) => member?.clusterVersion() !== undefined),
      15_000,
    );
  }

  private serve(): void {
    const { world } = this;
    for (let at = 1; at <= 4; at++) this.clients.push(new Client(`c${at}`, world, this.history, this.load));
    for (let at = 1; at <= 2; at++) this.watchers.push(new Watcher(`w${at}`, world, this.ledger.first));
    for (const one of [...this.clients, ...this.watchers]) one.start();
  }

  /** Advances simulated time while the clients run. */
  async pass(ms: number): Promise<void> {
    await this.world.runFor(ms);
    this.check();
  }

  /** @throws Violation if the condition does not hold in time */
  async until(what: string, happened: () => boolean, withinMs: number): Promise<void> {
    const done = await this.world.until(() => this.broken !== undefined || happened(), withinMs);
    this.check();
    if (!done) throw new Violation("progress", `${what}: not within ${withinMs / 1000} s`);
  }

  /** Waits for a condition that may never hold. */
  async perhaps(happened: () => boolean, withinMs: number): Promise<boolean> {
    const done = await this.world.until(() => this.broken !== undefined || happened(), withinMs);
    this.check();
    return done;
  }

  /** names of the clients that write */
  get users(): readonly string[] {
    return this.clients.map(({ name }) => name);
  }

  quiet(): void {
    for (const client of this.clients) client.stop();
  }

  busy(): void {
    for (const client of this.clients) client.start();
  }

  /** Partitions these hosts from all others. */
  isolate(...hosts: readonly Host[]): void {
    const apart = new Set(hosts);
    this.world.note(undefined, `partitioned ${hosts.map(({ name }) => name).join()}`);
    for (const one of this.hosts) {
      for (const other of this.hosts)
        if (apart.has(one) !== apart.has(other)) this.world.network.cut(one.name, other.name);
    }
  }

  heal(): void {
    this.world.note(undefined, "links are healed");
    this.world.network.heal();
  }

  /** Heals all faults and runs the final checks. @throws Violation */
  async finish(): Promise<void> {
    const { world, load } = this;
    world.note(undefined, "all faults are healed");
    this.heal();
    world.network.latencyMs = 1;
    load.avoided.clear();
    for (const host of this.hosts) {
      host.recover();
      host.start();
    }
    const healedAt = world.timeline.now;
    const answered = this.history.answered;
    await this.until("clients are served again", () => this.history.answered > answered + 5, RECOVERY_LIMIT_MS);
    this.quiet();
    let lack = "";
    const done = async (): Promise<boolean> => {
      lack = await pendingConvergence(world, this.ledger, this.history, this.watchers);
      return lack === "";
    };
    while (!(await done())) {
      if (world.timeline.now > healedAt + 2 * RECOVERY_LIMIT_MS)
        throw new Violation(
          "progress",
          `${((world.timeline.now - healedAt) / 1000).toFixed(0)} s after all faults were healed, ${lack}`,
        );
      await this.pass(250);
    }
    checkHistory(this.history, this.ledger);
    for (const watcher of this.watchers) checkWatcher(watcher, this.ledger);
  }

  private applied(host: Host, revision: number, events: readonly Event[]): void {
    if (this.world.verbose) this.world.print(host, `revision ${revision}: ${textOf(events)}`);
    if (host.trusted) this.ledger.applied(host.name, this.world.timeline.now, revision, events);
  }

  private ended(host: Host, why: string): void {
    if (!host.mayEnd) throw new Violation("no healthy member exits", `${host.name}: ${why}`);
  }

  /** Observers are called from inside members, so a violation is stored here and thrown later, in the scenario. */
  private guarded(look: () => void): void {
    try {
      look();
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      this.broken ??= error;
    }
  }

  /** Reports a violation from code that the scenario does not await. */
  break(violation: Violation): void {
    this.broken ??= violation;
  }

  private check(): void {
    if (this.broken !== undefined) throw this.broken;
  }
}
