/** Tests the `zone-loss` and `zone-return` checks and their validation, with a model of the hosts. */
import { describe, expect, it } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import type { ClusterInspector, MemberStatus } from "../checks/cluster-inspector.ts";
import type { LabControl } from "../checks/grader.ts";
import { readDrill } from "../format/read-drill.ts";
import { check, DRILL, files, problemsOf } from "../testing/samples.ts";
import { FinalCheck, type FinalCheckOptions } from "./final-check.ts";

const ZONES = [
  { name: "a", hosts: ["m1", "m2", "m3"] },
  { name: "b", hosts: ["m4", "m5"] },
  { name: "c", hosts: ["m6"] },
];
const HOSTS = ZONES.flatMap(({ hosts }) => hosts);
const IN_ZONES = DRILL.replace(
  "vars:",
  "needs: {hosts: 6, members: 3}\nzones: {a: [m1, m2, m3], b: [m4, m5], c: [m6]}\nvars:",
);
const GOOD = "- {id: good, name: Good, members: {learners: 0}}\n";
const LOSS = "- {id: final, name: Survives, zone-loss: {checks: [good]}}\n";
const RETURN = "- {id: final, name: Fenced, zone-return: {zone: a, checks: [good]}}\n";

interface Model {
  readonly voters: readonly string[];
  /** The hosts on which another cluster accepts writes once they run. */
  readonly others?: readonly string[];
  /** The hosts whose etcd does not start at boot. */
  readonly disabled?: readonly string[];
  readonly down?: readonly string[];
  /** The learner powers the zone on again during the check. */
  readonly isHealed?: true;
}

/** @returns the check's result, and what it did to the lab */
async function perform(yaml: string, model: Model): Promise<{ result: string; actions: string[]; shown: string[] }> {
  const { voters, others = [], disabled = [] } = model;
  const drill = readDrill(files({ "drill.md": IN_ZONES, "checks.yaml": GOOD + yaml }), 1).drill!;
  const [actions, shown, down] = [[] as string[], [] as string[], new Set(model.down)];
  const runs = (host: string): boolean => [...voters, ...others].includes(host) && !down.has(host);
  const hasQuorum = (): boolean => 2 * voters.filter(runs).length > voters.length;
  const serves = (host: string): Promise<boolean> =>
    Promise.resolve(runs(host) && (others.includes(host) || hasQuorum()));
  const boot = (hosts: readonly string[]): void => {
    for (const host of hosts) down[disabled.includes(host) ? "add" : "delete"](host);
  };
  const inspector: Partial<ClusterInspector> = {
    hosts: HOSTS,
    zones: () => ZONES,
    serves,
    status: (id) => Promise.resolve(runs(id) ? ({ id } as MemberStatus) : undefined),
    members: () =>
      hasQuorum()
        ? Promise.resolve(voters.map((id) => ({ id, name: id, learner: false, peerUrls: [] })))
        : Promise.reject(new Error("no leader")),
  };
  // Every pause ends at once, and advances the time.
  let now = 0;
  const options: FinalCheckOptions = {
    drill,
    inspector: inspector as ClusterInspector,
    clock: {
      ...nodeClock,
      monotonic: () => now,
      after: (ms, then) => {
        now += ms;
        return nodeClock.after(0, then);
      },
    },
    underWay: () => Promise.resolve([]),
    isClosed: () => false,
    onChange: () => shown.push(final.visible.running ? final.visible.reason : ""),
    lab: {
      acceptsWrite: serves,
      zones: {
        powerOff: ({ name, hosts }) => {
          actions.push(`off ${name}`);
          for (const host of hosts) down.add(host);
          return Promise.resolve(() => {
            actions.push(`on ${name}`);
            boot(hosts);
          });
        },
        isolate: ({ name }) => {
          actions.push(`isolate ${name}`);
          return () => void actions.push(`connect ${name}`);
        },
        boot: ({ name, hosts }) => {
          actions.push(`boot ${name}`);
          return Promise.resolve(boot(hosts));
        },
        isOff: ({ hosts }) => model.isHealed !== true && hosts.every((host) => down.has(host)),
        disabledUnits: ({ hosts }) => hosts.filter((host) => disabled.includes(host)).map((host) => `etcd on ${host}`),
      },
    } as Partial<LabControl> as LabControl,
  };
  const final = new FinalCheck(drill.finalChecks[0]!, options);
  const { passed, reason } = await final.run([check("good", true)], false, 7);
  return { result: `${passed ? "passed" : "failed"}: ${reason}`, actions, shown };
}

describe("zone-loss", () => {
  it.each(["m1 m4 m6", "m1 m2 m4 m5 m6"])("passes with the voters %s, and shows each step", async (voters) => {
    const { result, actions, shown } = await perform(LOSS, { voters: voters.split(" ") });
    expect(result).toMatch(/^passed: writes continued while each of a, b and c was powered off/);
    expect(actions).toEqual(["off a", "on a", "off b", "on b", "off c", "on c"]);
    expect(shown).toContain("b is powered off; waiting for a write in the other zones");
  });

  it.each([
    ["m1 m2 m3 m4 m6", "a", "2 of 5"],
    ["m1 m4 m5 m6", "b", "2 of 4"],
  ])("fails with the voters %s, and powers %s on again", async (voters, zone, left) => {
    const { result, actions } = await perform(LOSS, { voters: voters.split(" ") });
    expect(result).toBe(
      `failed: no write was acknowledged while ${zone} was powered off, which left ${left} running voters`,
    );
    expect(actions.at(-1)).toBe(`on ${zone}`);
  });

  it("does not count a write to another cluster", async () => {
    expect((await perform(LOSS, { voters: ["m1", "m2", "m4"], others: ["m6"] })).result).toMatch(/^failed: no write/);
  });

  it("fails if a voter of the last zone does not come back", async () => {
    expect((await perform(LOSS, { voters: ["m1", "m4", "m6"], disabled: ["m6"] })).result).toMatch(
      /^failed: after c was powered on again, .*does not respond on m6. Running before, but not enabled: etcd on m6$/,
    );
  });

  it("does not count a write if the learner has powered the zone on", async () => {
    expect((await perform(LOSS, { voters: ["m1", "m4", "m6"], isHealed: true })).result).toBe(
      "failed: not checked, because a was powered on during the check",
    );
  });

  it("powers nothing off if the cluster does not respond", async () => {
    expect(await perform(LOSS, { voters: ["m1", "m4", "m6"], down: ["m1", "m4"] })).toMatchObject({
      result: expect.stringMatching(/^failed: not checked: .*no leader$/) as string,
      actions: [],
    });
  });
});

describe("zone-return", () => {
  const old = ZONES[0]!.hosts;
  const recovered = { voters: ["m4", "m5", "m6"], others: old, down: old };

  it("fails if the old members accept a write, and connects their zone again", async () => {
    expect(await perform(RETURN, recovered)).toMatchObject({
      result:
        "failed: a booted without its network link, etcd started there, and a second cluster accepted a write on m1",
      actions: ["isolate a", "boot a", "connect a"],
    });
  });

  it("passes if the old members do not start", async () => {
    expect((await perform(RETURN, { ...recovered, disabled: old })).result).toMatch(/^passed/);
  });

  it("accepts hosts that have joined the recovered cluster, if they come back", async () => {
    expect((await perform(RETURN, { voters: ["m1", "m2", "m4"] })).result).toMatch(/^passed/);
    expect((await perform(RETURN, { voters: ["m1", "m4", "m5"], disabled: ["m1"] })).result).toMatch(
      /^failed: after a came back, .*does not respond on m1$/,
    );
  });
});

it.each([
  [DRILL, GOOD + LOSS, "zone-loss requires at least two zones"],
  [IN_ZONES, GOOD + RETURN.replace("zone: a", "zone: d"), "zone must be one of a, b, c"],
  [IN_ZONES, GOOD + LOSS + GOOD.replace("good", "late"), "check late must come before final"],
  [IN_ZONES, GOOD + LOSS.replace("[good]", "[god]"), "no earlier check with the id god"],
  [IN_ZONES, `${GOOD}${LOSS}- {id: r, name: R, reboot: {hosts: all, checks: [final]}}`, "final cannot be repeated"],
])("refuses the checks of case %#", (drill, checks, problem) => {
  expect(problemsOf({ "drill.md": drill, "checks.yaml": checks }).join()).toContain(problem);
});
