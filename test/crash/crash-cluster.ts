/** A cluster whose members crash and restart, round after round, while clients write to it. */
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { StatusError } from "../../core/base/proto/errors.ts";
import { MaintenanceService } from "../../core/base/proto/gen/etcdserverpb.ts";
import { seededRandom } from "../../core/base/platform/random.ts";
import { waitUntil } from "../deadline.ts";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { memberHashes } from "../peers/harness/member-hashes.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { checkDatabase } from "./database-check.ts";
import { Ledger, PREFIX } from "./ledger.ts";
import { Load } from "./load.ts";
import type { CrashTrigger } from "./crash-disk.ts";
import type { Plan } from "./plan.ts";
import type { CrashProgram } from "./program.ts";

/** Low thresholds, so that a second of load triggers operations that are otherwise rare. */
const flags = ["--snapshot-count=30", "--snapshot-catchup-entries=10", "--max-wals=2", "--max-snapshots=2"];
/**
 * Acknowledged writes after which every crash point under load has been reached. A member that survives them is killed.
 */
const ENOUGH = 120;
/** Acknowledged writes after which the leader's log no longer has the entries that a stopped member needs. */
const LEFT_BEHIND = 80;
/** The timeout of every wait; long enough for a busy machine. */
const PATIENCE_MS = 240_000;
/**
 * A kill loses nothing that the file system has accepted, so most clusters run on a RAM disk. Some use a real disk,
 * because its latency changes the order of events.
 */
const MEMORY = "/dev/shm";

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

export class CrashCluster {
  readonly ledger = new Ledger();
  private load!: Load;

  private constructor(
    private readonly program: CrashProgram,
    readonly cluster: ClusterProcesses,
  ) {}

  /**
   * Starts the cluster for the first round's plan: a member with a crash point in its first start crashes during
   * bootstrap.
   */
  static async begin(program: CrashProgram, seed: number, plan: Plan): Promise<CrashCluster> {
    const life = new CrashCluster(
      program,
      await ClusterProcesses.create(false, seed % 4 === 0 || !existsSync(MEMORY) ? undefined : MEMORY),
    );
    try {
      for (let at = 0; at < plan.members; at++) await life.cluster.add(`m${at + 1}`, { real: program.path });
      const { members } = life.cluster;
      const isBirth = plan.at?.occasion === "birth";
      if (isBirth) life.destine(members[plan.victim]!, plan.at);
      await Promise.all(members.map((member) => life.start(member)));
      life.load = new Load(
        members.map(({ clientUrl }) => clientUrl),
        life.ledger,
        seededRandom(seed),
      );
      if (!isBirth) await Promise.all(members.map((member) => member.ready(PATIENCE_MS)));
      return life;
    } catch (error) {
      await life.end();
      throw error;
    }
  }

  get size(): number {
    return this.cluster.members.length;
  }

  /**
   * @returns whether the member reached the planned crash point
   * @throws Error if an invariant is violated
   */
  async round(plan: Plan): Promise<boolean> {
    const { members } = this.cluster;
    const { at, random } = plan;
    const victim = members[plan.victim]!;
    this.load.hurry = true;
    this.load.begin();
    let reached = true;
    try {
      if (at === undefined) await pause(30 + random.below(300));
      else reached = await this.comesTo(victim, at);
      this.load.hurry = false;
      const others = members.filter((member) => member !== victim).slice(0, plan.others);
      const dead = [victim, ...others];
      await Promise.all(dead.map((member) => this.kill(member)));
      if (at?.occasion !== "birth")
        for (const member of dead) await checkDatabase(join(member.dataDir, "member/snap/db"));
      await pause(random.below(100));
      await Promise.all(dead.map((member) => this.start(member)));
      await Promise.all(members.map((member) => this.comesBack(member)));
      this.program.learnFrom(members[0]!.pid);
    } finally {
      await this.load.rest();
    }
    await this.validate();
    return reached;
  }

  /** Stops the cluster. @param keep keep its files for debugging */
  async end(keep = false): Promise<void> {
    this.load?.close();
    if (!keep) return this.cluster.end();
    const { members, directory } = this.cluster;
    await Promise.all(members.map((member) => member.stop()));
    for (const { plan, output } of members) writeFileSync(join(directory, `${plan.name}.log`), output);
  }

  private start(member: MemberProcess): Promise<void> {
    return member.start(this.cluster.initialCluster, "new", flags);
  }

  /** Waits until the member serves clients. @throws Error with the cause if it exits instead */
  private async comesBack(member: MemberProcess): Promise<void> {
    await member.ready(PATIENCE_MS).catch(async () => {
      const { code, signal } = await member.stop();
      throw new Error(`${member.plan.name} does not come back (${code ?? signal}): ${lastLines(member)}`);
    });
  }

  /** Kills the member, and checks that it had not exited for another reason. */
  private async kill(member: MemberProcess): Promise<void> {
    const { code, signal } = await member.stop("SIGKILL");
    if (signal !== "SIGKILL")
      throw new Error(`${member.plan.name} ended by itself, with ${code ?? signal}: ${lastLines(member)}`);
  }

  private destine({ dataDir }: MemberProcess, { point, nth, moment }: CrashTrigger): void {
    writeFileSync(`${dataDir}.death`, JSON.stringify({ point, nth, moment }));
  }

  /** Triggers the operation that leads to the member's crash point. @returns whether it crashed there */
  private async comesTo(victim: MemberProcess, at: NonNullable<Plan["at"]>): Promise<boolean> {
    switch (at.occasion) {
      case "birth":
        await this.until(victim, () => isReady(victim));
        break;
      case "load":
        await this.warn(victim, at);
        await this.writes(ENOUGH, victim);
        break;
      case "defragmentation":
        await this.writes(LEFT_BEHIND, victim);
        await this.warn(victim, at);
        // its exit is reported shortly after its connections close
        if (!(await defragment(victim))) await Promise.race([victim.ended(), pause(1000)]);
        break;
      case "start":
      case "catching up":
        await this.kill(victim);
        if (at.occasion === "catching up") await this.writes(LEFT_BEHIND);
        this.destine(victim, at);
        await this.start(victim);
        await this.until(victim, () => isReady(victim));
        break;
    }
    return !victim.running;
  }

  /** Sends the crash point to a running member. */
  private async warn(victim: MemberProcess, death: CrashTrigger): Promise<void> {
    this.destine(victim, death);
    process.kill(victim.pid, "SIGHUP");
    await this.until(victim, () => !existsSync(`${victim.dataDir}.death`));
  }

  /** Waits until `count` writes are acknowledged, or until `member` exits. */
  private writes(count: number, member?: MemberProcess): Promise<void> {
    const enough = this.ledger.acknowledged + count;
    return this.until(member, () => this.ledger.acknowledged >= enough);
  }

  private async until(member: MemberProcess | undefined, done: () => boolean): Promise<void> {
    await waitUntil(
      () => member?.running === false || done(),
      () =>
        `${member === undefined ? "two members" : member.plan.name} did not come so far in ${PATIENCE_MS / 1000} s (${this.ledger.acknowledged} writes)`,
      { timeoutMs: PATIENCE_MS, intervalMs: 10 },
    );
  }

  /** Checks that all members have identical data, including every acknowledged write. No writes may be in flight. */
  private async validate(): Promise<void> {
    const { members } = this.cluster;
    const clients = members.map(({ clientUrl }) => new Client(connect(clientUrl)));
    try {
      // wait until each member has applied all committed entries
      await Promise.all(
        clients.map((client) => client.range({ key: Buffer.from(PREFIX) }, { timeoutMs: PATIENCE_MS })),
      );
      const hashes = await memberHashes(members, { timeoutMs: PATIENCE_MS });
      if (new Set(hashes).size !== 1)
        throw new Error(`members differ (revision, compacted, hash): ${hashes.join(", ")}`);
      if (this.ledger.compacted > 0 && Number(hashes[0]!.split(" ")[1]) < this.ledger.compacted)
        throw new Error(`compacted at ${this.ledger.compacted}, and now ${hashes[0]}`);
      for (const [at, client] of clients.entries()) {
        const { kvs } = await client.range({
          key: Buffer.from(PREFIX),
          rangeEnd: Buffer.from(`${PREFIX.slice(0, -1)}0`),
          serializable: true,
        });
        const { leases } = await client.leaseLeases();
        const wrong = this.ledger.validatePairs(kvs) || this.ledger.validateLeases(leases.map(({ ID }) => ID));
        if (wrong !== "") throw new Error(`m${at + 1}: ${wrong}`);
      }
    } finally {
      for (const client of clients) client.close();
    }
  }
}

/** @returns whether defragmentation completed: the member may crash during it */
async function defragment({ clientUrl }: MemberProcess): Promise<boolean> {
  const client = new Client(connect(clientUrl));
  try {
    await client.call(MaintenanceService.Defragment, {}, { timeoutMs: PATIENCE_MS });
    return true;
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    return false;
  } finally {
    client.close();
  }
}

const isReady = ({ lastOutput }: MemberProcess): boolean => lastOutput.includes("ready to serve client requests");

const lastLines = ({ lastOutput }: MemberProcess): string => lastOutput.trim().split("\n").slice(-3).join("\n");
