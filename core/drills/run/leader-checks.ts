/** Performs a drill's `stable-leader` and `failover` checks: a working leader stays, and a failed leader is replaced. */
import type { MemberStatus } from "../checks/cluster-inspector.ts";
import { statuses } from "../checks/queries.ts";
import { bad, good, seconds, type Verdict } from "../checks/verdict.ts";
import { Deadline } from "./deadline.ts";
import type { CheckOutcome } from "./score.ts";
import { pause } from "./waiting.ts";
import { ZoneCheck } from "./zone-check.ts";

const POLL_MS = 250;
/** A busy computer can cause an election by itself, but rarely in every one of these periods. */
const PERIODS = 3;
/** A split vote costs up to two election timeouts, and can happen several times in a row. */
const ELECTION_MS = 120_000;

type Leader = MemberStatus & { readonly host: string };

abstract class LeaderCheck extends ZoneCheck {
  /** @returns undefined if the time runs out, or the drill is closed */
  protected async awaitValue<T>(limitMs: number, observe: () => Promise<T | undefined>): Promise<T | undefined> {
    const { clock, isClosed } = this.options;
    for (const deadline = new Deadline(clock, limitMs); !isClosed(); await pause(clock, POLL_MS)) {
      const value = await observe();
      if (value !== undefined || deadline.hasPassed()) return value;
    }
    return undefined;
  }

  /** Waits until all members that respond follow one leader. @throws Error if they never do */
  protected async awaitLeader(): Promise<Leader> {
    const { inspector } = this.options;
    const leader = await this.awaitValue(ELECTION_MS, async () => {
      const all = await statuses(inspector.hosts, inspector);
      return all.find(({ id, term }) => all.every((one) => one.leader === id && one.term === term));
    });
    if (leader === undefined) throw new Error("the members do not agree on a leader");
    return leader;
  }
}

export class StableLeaderCheck extends LeaderCheck {
  /** Watching the term would delay the start, so a stable leader always counts as a goal of the task. */
  override atStart(): CheckOutcome {
    return this.outcome(bad("not checked at the start"));
  }

  protected get action(): string {
    return `watching the term for ${this.spec.args.text("for")}`;
  }

  protected async perform(): Promise<Verdict> {
    const { args } = this.spec;
    const { clock, isClosed } = this.options;
    const first = await this.awaitLeader();
    let last = first;
    for (let period = 0; period < PERIODS; period++) {
      const { term } = last;
      const end = clock.monotonic() + args.ms("for");
      while (clock.monotonic() < end && !isClosed()) await pause(clock, POLL_MS);
      last = await this.awaitLeader();
      if (last.term === term) return good(`${last.host} stayed the leader of term ${term} for ${args.text("for")}`);
    }
    return bad(
      `the term rose from ${first.term} to ${last.term}, with an election in each of ${PERIODS} periods of ${args.text("for")}`,
    );
  }
}

export class FailoverCheck extends LeaderCheck {
  protected get action(): string {
    return "powering off the leader's zone";
  }

  protected async perform(): Promise<Verdict> {
    const { inspector, zones } = this.options;
    const { voters } = await this.observeCluster();
    const leader = await this.awaitLeader();
    const zone = inspector.zones().find(({ hosts }) => hosts.includes(leader.host));
    if (zone === undefined) throw new Error(`the leader, ${leader.host}, is in no zone`);
    const remaining = voters.filter((host) => !zone.hosts.includes(host));
    this.show(`${zone.name} is powered off: waiting for a new leader`);
    const powerOn = await zones.powerOff(zone);
    const verdict = await this.awaitFailover(leader, remaining).finally(powerOn);
    if (!verdict.passed) return verdict;
    this.show(`${zone.name} is powered on again: waiting for its members`);
    const failure = await this.awaitRecovery(voters);
    return failure === undefined ? verdict : bad(`after ${zone.name} was powered on again, ${failure}`);
  }

  /** Only the start has a strict limit: the settings decide it, whereas chance decides how many votes are split. */
  private async awaitFailover(leader: Leader, hosts: readonly string[]): Promise<Verdict> {
    const { args } = this.spec;
    const { inspector, clock, acceptsWrite } = this.options;
    const startedAt = clock.monotonic();
    const noticed = await this.awaitValue(args.ms("starts-within"), async () =>
      (await statuses(hosts, inspector)).find((one) => one.leader !== leader.id),
    );
    const loss = `the leader, ${leader.host}, was powered off`;
    if (noticed === undefined)
      return bad(`no member started an election within ${args.text("starts-within")} after ${loss}`);
    const accepting = await this.awaitValue(ELECTION_MS, async () =>
      (await Promise.all(hosts.map(acceptsWrite))).find(Boolean),
    );
    return accepting === undefined
      ? bad(`no write was acknowledged after ${loss}`)
      : good(`writes resumed ${seconds(clock.monotonic() - startedAt)} after ${loss}`);
  }
}
