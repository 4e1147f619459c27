/** Tests the `stable-leader` and `failover` checks, with a model of three members in simulated time. */
import { describe, expect, it } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import type { ClusterInspector, MemberStatus } from "../checks/cluster-inspector.ts";
import type { LabControl, ZoneControl } from "../checks/grader.ts";
import { readDrill } from "../format/read-drill.ts";
import { DRILL, files } from "../testing/samples.ts";
import { FinalCheck, type FinalCheckOptions } from "./final-check.ts";

const HOSTS = ["m1", "m2", "m3"];
const IN_ZONES = DRILL.replace("vars:", "zones: {m1: [m1], m2: [m2], m3: [m3]}\nvars:");
const GOOD = "- {id: good, name: Good, members: {learners: 0}}\n";
const STABLE = "stable-leader: {for: 12s, checks: [good]}";
const FAILOVER = "failover: {starts-within: 25s, checks: [good]}";

interface Model {
  /** The times at which the term rises. */
  readonly elections?: readonly number[];
  /** When the others notice that m1 is powered off, and when they have elected m2. */
  readonly noticedAt?: number;
  readonly electedAt?: number;
}

async function perform(yaml: string, model: Model): Promise<string> {
  const { elections = [], noticedAt = Infinity, electedAt = Infinity } = model;
  const checks = `${GOOD}- {id: final, name: Final, ${yaml}}\n`;
  const drill = readDrill(files({ "drill.md": IN_ZONES, "checks.yaml": checks }), 1).drill!;
  let [now, isOff] = [0, false];
  const leader = (): string => (!isOff || now < noticedAt ? "m1" : now < electedAt ? "0" : "m2");
  const term = (): number => 2 + elections.filter((at) => at <= now).length;
  const inspector: Partial<ClusterInspector> = {
    hosts: HOSTS,
    zones: () => HOSTS.map((name) => ({ name, hosts: [name] })),
    serves: async () => true,
    status: async (id) => (isOff && id === "m1" ? undefined : ({ id, leader: leader(), term: term() } as MemberStatus)),
    members: async () => HOSTS.map((id) => ({ id, name: id, learner: false, peerUrls: [] })),
  };
  const options: FinalCheckOptions = {
    drill,
    inspector: inspector as ClusterInspector,
    clock: {
      ...nodeClock,
      monotonic: () => now,
      after: (_ms, then) => {
        // Large steps, because a deadline that has passed measures the computer's load at each one.
        now += now < 60_000 ? 1000 : 100_000;
        return nodeClock.after(0, then);
      },
    },
    underWay: async () => [],
    isClosed: () => false,
    onChange: () => undefined,
    lab: {
      acceptsWrite: async () => leader() === "m2",
      zones: {
        powerOff: async ({ name }) => {
          isOff = name === "m1";
          return () => void (isOff = false);
        },
      } as ZoneControl,
    } as Partial<LabControl> as LabControl,
  };
  const { passed, reason } = await new FinalCheck(drill.finalChecks[0]!, options).run([], false, 0);
  expect(isOff).toBe(false);
  return `${passed ? "passed" : "failed"}: ${reason}`;
}

describe("stable-leader", () => {
  it("passes if the term stays, even if that takes a second period", async () => {
    expect(await perform(STABLE, {})).toBe("passed: m1 stayed the leader of term 2 for 12s");
    expect(await perform(STABLE, { elections: [5000] })).toBe("passed: m1 stayed the leader of term 3 for 12s");
  });

  it("fails if the cluster keeps electing, even if the same member wins", async () => {
    expect(await perform(STABLE, { elections: [5000, 15_000, 25_000, 35_000] })).toBe(
      "failed: the term rose from 2 to 6, with an election in each of 3 periods of 12s",
    );
  });
});

describe("failover", () => {
  it("passes if the election starts in time, even if split votes prolong it", async () => {
    expect(await perform(FAILOVER, { noticedAt: 20_000, electedAt: 50_000 })).toBe(
      "passed: writes resumed 50.0 s after the leader, m1, was powered off",
    );
  });

  it("fails if no member notices the loss", async () => {
    expect(await perform(FAILOVER, {})).toBe(
      "failed: no member started an election within 25s after the leader, m1, was powered off",
    );
  });

  it("fails if the election never ends", async () => {
    expect(await perform(FAILOVER, { noticedAt: 5000 })).toBe(
      "failed: no write was acknowledged after the leader, m1, was powered off",
    );
  });
});
