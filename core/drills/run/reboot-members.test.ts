/** Tests what the `reboot` check requires of etcd's members, with a stub for the hosts. */
import { expect, it } from "vitest";
import type { Clock } from "../../base/platform/clock.ts";
import type { ClusterInspector } from "../checks/cluster-inspector.ts";
import type { LabControl, RunningMember } from "../checks/grader.ts";
import { readDrill } from "../format/read-drill.ts";
import { check, files } from "../testing/samples.ts";
import { FinalCheck } from "./final-check.ts";

const HOSTS = ["m1", "m2", "m3"];

interface Member {
  readonly host: string;
  readonly port?: number;
  readonly state?: "cut off" | "learner" | "refuses the client";
  /** What happens when its host boots. */
  readonly boot?: "stays down" | "gets new files" | "loses its writes" | "joins only with the others";
}

const cluster = (port: number, last: Partial<Member> = {}): Member[] =>
  HOSTS.map((host) => ({ host, port, ...(host === "m3" && last) }));

async function grade(members: readonly Member[], hosts = "all"): Promise<{ verdict: string; reboots: string[] }> {
  const checks = `- {id: good, name: Healthy, healthy: {hosts: all}}
- {id: reboot, name: Survives, reboot: {hosts: ${hosts}, checks: [good]}}`;
  const drill = readDrill(files({ "checks.yaml": checks }), 1).drill!;
  const reboots: string[] = [];
  const marked = new Set<number>();
  const running = ({ host, port = 2379, state, boot }: Member): RunningMember[] => {
    const lastBoot = reboots.findLast((one) => one.includes(host));
    const effect = lastBoot === undefined ? undefined : boot;
    const answer = <T>(value: T): Promise<T> =>
      state === "refuses the client" ? Promise.reject(new Error("bad certificate")) : Promise.resolve(value);
    const member: RunningMember = {
      host,
      port,
      hasJoined: !(effect === "joins only with the others" && lastBoot === host),
      data: effect === "gets new files" ? "new" : "old",
      status: () => answer({ cluster: `${port}`, hasLeader: state !== "cut off", isLearner: state === "learner" }),
      mark: () => answer(marked.add(port)),
      hasMarker: () => answer(marked.has(port) && effect !== "loses its writes"),
    };
    return effect === "stays down" ? [] : [member];
  };
  let ms = 0;
  const clock: Clock = {
    now: () => ms,
    monotonic: () => ms,
    after: (delayMs, fire) => {
      ms += delayMs;
      fire();
      return { cancel: () => undefined };
    },
  };
  const inspector: Partial<ClusterInspector> = { hosts: HOSTS, serves: () => Promise.resolve(true) };
  const { passed, reason } = await new FinalCheck(drill.finalChecks[0]!, {
    drill,
    inspector: inspector as ClusterInspector,
    clock,
    lab: {
      reboot: (some) => {
        reboots.push(some.join());
        return Promise.resolve([]);
      },
      members: () => members.flatMap(running),
    } as Partial<LabControl> as LabControl,
    underWay: () => Promise.resolve([]),
    isClosed: () => false,
    onChange: () => undefined,
  }).run([check("good", true)], false, 7);
  return { verdict: `${passed ? "passed" : "failed"}: ${reason}`, reboots };
}

it.each<[string, readonly Member[], string, readonly string[]]>([
  ["two clusters", [...cluster(2379), ...cluster(12379)], "all", ["m1,m2,m3", "m1", "m2", "m3"]],
  ["a single member", [{ host: "m1" }], "all", ["m1,m2,m3"]],
  ["a host that is off", cluster(2379).slice(0, 2), "all", ["m1,m2,m3", "m1", "m2"]],
  ["a learner", cluster(2379, { state: "learner" }), "all", ["m1,m2,m3", "m1", "m2", "m3"]],
  ["a removed member", cluster(2379, { state: "cut off", boot: "stays down" }), "all", ["m1,m2,m3", "m1", "m2"]],
  ["one listed host", cluster(2379), "[m2]", ["m2"]],
])("passes with %s, and reboots no host more often than necessary", async (_, members, hosts, expected) => {
  const { verdict, reboots } = await grade(members, hosts);
  expect(verdict).toMatch(/^passed: .*etcd kept its data/);
  expect(reboots).toEqual(expected);
});

it("does not require an etcd that the learner ran by hand, and says that its data was not checked", async () => {
  const { verdict } = await grade([...cluster(2379), { host: "m1", port: 3379, boot: "stays down" }]);
  expect(verdict).toMatch(/^passed: .*not checked: the data of etcd on m1 \(port 3379\)$/);
});

it.each<[Partial<Member>, string]>([
  [{ boot: "gets new files" }, "the hosts, etcd on m3 (port 12379) has lost its data: it started on a new data"],
  [{ boot: "gets new files", state: "refuses the client" }, "the hosts, etcd on m3 (port 12379) has lost its data"],
  [{ boot: "loses its writes" }, "the hosts, etcd on m3 (port 12379) has lost its data: a lease from before"],
  [{ boot: "stays down" }, "the hosts, etcd on m3 (port 12379) does not rejoin"],
  [{ boot: "joins only with the others" }, "only m3, etcd on m3 (port 12379) does not rejoin"],
])("fails if a member of a second cluster is %j", async (member, reason) => {
  const { verdict } = await grade([...cluster(2379), ...cluster(12379, member)]);
  expect(verdict).toContain(`failed: after a reboot of ${reason}`);
});

it("fails if the only rebooted member does not return to its cluster", async () => {
  expect((await grade(cluster(2379, { boot: "stays down" }), "[m3]")).verdict).toMatch(/^failed: .* does not rejoin/);
});
