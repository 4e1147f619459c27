/**
 * What scenes are written with: hosts to hurt, clients that write and watch all the while, time to let pass; and the judges, who look
 * at everything, to the end. Quantities that a scene leaves to the seed are drawn with `some`.
 */
import type { Event } from "../../core/base/proto/gen/mvccpb.ts";
import { Client, type Load } from "./clients/client.ts";
import { History } from "./clients/history.ts";
import { type Backup, Operator } from "./clients/operator.ts";
import { Watcher } from "./clients/watcher.ts";
import { Elections } from "./checkers/elections.ts";
import { Ledger, textOf } from "./checkers/ledger.ts";
import { checkHistory } from "./checkers/linearizable.ts";
import { lackOf } from "./checkers/progress.ts";
import { Violation } from "./checkers/violation.ts";
import type { StoredCluster } from "./stored/stored.ts";
import { checkWatcher } from "./checkers/watches.ts";
import type { Host } from "./world/host.ts";
import { World, type WorldOptions } from "./world/world.ts";

/** Simulated time that a mended cluster may take to serve again, everywhere the same. */
const MENDED_WITHIN_MS = 30_000;

export class Stage {
  readonly world: World;
  history = new History();
  ledger = new Ledger();
  readonly load: Load = { everyMs: 25, avoided: new Set(), patienceMs: 4000 };
  readonly operator: Operator;
  /** after so long a wait for chores their hosts' disks become fast; undefined: never */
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

  /** @param others who is not meant */
  any(...others: readonly (Host | undefined)[]): Host {
    return this.one(this.hosts.filter((host) => !others.includes(host)));
  }

  follower(...others: readonly (Host | undefined)[]): Host {
    return this.any(this.leader, ...others);
  }

  one<T>(among: readonly T[]): T {
    return among[this.world.random.below(among.length)] as T;
  }

  /** A whole number that the seed chooses, both ends included. */
  some(least: number, most: number): number {
    return least + this.world.random.below(most - least + 1);
  }

  chance(probability: number): boolean {
    return this.world.random.float() < probability;
  }

  /** A new cluster with clients and watchers. */
  async begin(members = 3, settings: Host["settings"] = {}): Promise<void> {
    const { world } = this;
    world.founders = Array.from({ length: members }, (_, at) => `m${at + 1}`);
    for (const name of world.founders) Object.assign(world.addHost(name), { settings }).start();
    await this.whenFounded();
    this.serve();
  }

  /** What an earlier release has stored is opened, with clients and watchers that go on from there. */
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
   * Everything is lost but a snapshot. Each host gets a member of a new cluster from it, and clients go on from there. What was before is
   * judged first: nobody can be promised to keep what came after the snapshot.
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
        "a snapshot holds what its member had",
        `revision ${revision}, and its member had ${least} when it was asked`,
      );
    world.note(undefined, `restored from revision ${revision}${bump === 0 ? "" : `, which is ${revision + bump} now`}`);
    this.ledger.goOnFrom(revision + bump, lost.heldAt(revision));
    for (const host of this.hosts) host.start();
    await this.whenFounded();
    this.serve();
  }

  /**
   * All members die as they are, and one goes on alone with --force-new-cluster. It may lack the last writes, but holds what the cluster
   * once held.
   * @param deaths so often it dies in its first moments, and is started so again
   */
  async forceNewCluster(survivor: Host, deaths: number): Promise<void> {
    const { world, history } = this;
    this.quiet();
    const lost = this.loseAll();
    checkHistory(history, lost);
    for (const host of this.hosts.filter((one) => one !== survivor)) world.retire(host);
    // what it applies again belongs to the old cluster
    this.ledger = lost;
    this.heal();
    survivor.settings = { ...survivor.settings, forceNewCluster: true };
    for (let left = deaths; left > 0; left--) {
      survivor.start();
      await this.pass(this.some(0, 20 * survivor.syncMs));
      survivor.stop(this.one(["kill", "crash"]));
      // each such start drops what is not known to be committed
      this.elections = new Elections();
    }
    survivor.start();
    await this.until(
      `${survivor.name} leads alone`,
      () => survivor.leads && survivor.state!.cluster.members().length === 1,
      15_000,
    );
    const revision = survivor.member!.revision();
    world.note(undefined, `goes on from revision ${revision} of ${lost.last}`);
    this.ledger = new Ledger();
    this.ledger.goOnFrom(revision, lost.heldAt(revision));
    this.serve();
  }

  /** Ends a member in order, for a start with --force-new-cluster. */
  async shutDownToForce(host: Host): Promise<void> {
    const member = host.member!;
    await this.world.settled(host.shutDown());
    this.elections.mayDropBehind(member.appliedIndex());
  }

  /** All members die, and the judges begin anew. @returns what was written until then */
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

  /** Lets time pass, in which clients do what they do. */
  async pass(ms: number): Promise<void> {
    await this.world.runFor(ms);
    this.check();
  }

  /** @throws Violation when it has not happened in time */
  async until(what: string, happened: () => boolean, withinMs: number): Promise<void> {
    const done = await this.world.until(() => this.broken !== undefined || happened(), withinMs);
    this.check();
    if (!done) throw new Violation("progress", `${what}: not within ${withinMs / 1000} s`);
  }

  /** Waits for something that may also not come about. */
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

  /** Nothing goes to or from these hosts. */
  isolate(...hosts: readonly Host[]): void {
    const apart = new Set(hosts);
    this.world.note(undefined, `cut off ${hosts.map(({ name }) => name).join()}`);
    for (const one of this.hosts) {
      for (const other of this.hosts)
        if (apart.has(one) !== apart.has(other)) this.world.network.cut(one.name, other.name);
    }
  }

  heal(): void {
    this.world.note(undefined, "links are whole");
    this.world.network.heal();
  }

  /** Mends everything, and judges. @throws Violation */
  async finish(): Promise<void> {
    const { world, load } = this;
    world.note(undefined, "everything is mended");
    this.heal();
    world.network.latencyMs = 1;
    load.avoided.clear();
    for (const host of this.hosts) {
      host.recover();
      host.start();
    }
    const mendedAt = world.timeline.now;
    const answered = this.history.answered;
    await this.until("clients are served again", () => this.history.answered > answered + 5, MENDED_WITHIN_MS);
    this.quiet();
    let lack = "";
    const done = async (): Promise<boolean> => {
      lack = await lackOf(world, this.ledger, this.history, this.watchers);
      return lack === "";
    };
    while (!(await done())) {
      if (world.timeline.now > mendedAt + 2 * MENDED_WITHIN_MS)
        throw new Violation(
          "progress",
          `${((world.timeline.now - mendedAt) / 1000).toFixed(0)} s after everything was mended ${lack}`,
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
    if (!host.mayEnd) throw new Violation("no healthy member ends", `${host.name}: ${why}`);
  }

  /** Observers are called from within members: what they find is thrown to the scene. */
  private guarded(look: () => void): void {
    try {
      look();
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      this.broken ??= error;
    }
  }

  /** Something went wrong where no scene can catch it. */
  break(violation: Violation): void {
    this.broken ??= violation;
  }

  private check(): void {
    if (this.broken !== undefined) throw this.broken;
  }
}
