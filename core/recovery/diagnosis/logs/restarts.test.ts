import { expect, it } from "vitest";
import type { DiagnosisReport } from "../../../contract/diagnosis/report.ts";
import { diagnose } from "../diagnose.ts";
import { failure, idsOf, PEER, ready, reportOf, sample, start, zap } from "../testing/logs.ts";

const OWN = "a1a1a1a1a1a1a1a1";
const ids = (id = OWN): object => ({ "local-member-id": id, "cluster-id": "c1c1c1c1c1c1c1c1" });
const resumed = (second: number, index = 900, id = OWN): string =>
  zap(second, "restarting local member", { ...ids(id), "commit-index": index });
const empty = (second: number, id = OWN): string => zap(second, "starting local member", ids(id));
const founds = (second: number): string[] => [
  start(second),
  empty(second),
  zap(second, "a1 became follower at term 1"),
];
const leads = (second: number): string[] => [zap(second, "a1 became leader at term 2"), ready(second)];
const forces = (second: number): string[] => [
  start(second),
  zap(second, "forcing restart member", ids()),
  ready(second + 1),
];
const rejects = (second: number): string =>
  zap(second, "rejected Raft message from removed member", { "removed-member-id": PEER });
const SERVED = [start(0), resumed(0), ready(1)];
const RESTORED = [
  start(30),
  resumed(30, 1),
  zap(30, "newRaft a1 [peers: [a1], term: 1, commit: 1, applied: 1, lastindex: 1"),
  ready(31),
];

it.each<[string, string[], string[]]>([
  ["a first start", [...founds(0), ...leads(1)], []],
  ["an empty restart", [...SERVED, ...founds(10), ...leads(11)], ["member-data-lost"]],
  ["an empty member that waits for peers", [...SERVED, ...founds(10)], ["member-data-lost"]],
  [
    "a later start of the empty member",
    [...SERVED, ...founds(10), ...leads(11), start(20), resumed(20), ready(21)],
    ["member-data-lost"],
  ],
  [
    "an empty restart after damage",
    [start(0), failure(1, "walpb: crc mismatch"), ...founds(10), ...leads(11)],
    ["member-data-lost"],
  ],
  ["a restore after the loss", [...SERVED, ...founds(10), ...leads(11), ...RESTORED], []],
  [
    "a member that joins after member add",
    [...SERVED, start(10), empty(10), zap(11, "a1 elected leader b2 at term 2"), ready(11)],
    [],
  ],
  [
    "an empty member that finds the old cluster",
    [...SERVED, ...founds(10), zap(11, "a1 elected leader b2 at term 6"), ready(11)],
    [],
  ],
  ["a second attempt to form a cluster", [start(0), resumed(0, 3), ...founds(10), ...leads(11)], []],
  [
    "a new cluster in place of a package's default",
    [start(0), resumed(0, 20, "8e9e05c52164694d"), ready(1), ...founds(10), ...leads(11)],
    [],
  ],
  ["a new cluster that has run for days", [...SERVED, ...founds(10), ...leads(11), zap(200_000, "saved snapshot")], []],
  ["a forced recovery", [...SERVED, ...forces(10)], []],
  ["a forced recovery and a normal start", [...forces(10), start(20), resumed(20), ready(21)], []],
  ["a forced start that succeeds at the second attempt", [...forces(10).slice(0, 2), ...forces(20)], []],
  ["two recoveries", [...forces(10), start(20), resumed(20), ready(21), ...forces(30)], []],
  ["the flag at each start", [...forces(10), ...forces(20)], ["cluster-forced"]],
  [
    "the temporary etcd of K3s",
    [...forces(10), ...forces(20)].map((line) => `Mar  5 10:00:00 cp1 k3s[7]: ${line}`),
    [],
  ],
  ["a forced member whose old peer runs", [...forces(10), rejects(12)], ["cluster-forced"]],
  [
    "a forced member whose peer was added again",
    [...forces(10), rejects(12), zap(60, "peer became active", { "peer-id": "c3c3c3c3c3c3c3c3" })],
    [],
  ],
])("%s", async (_, lines, causes) => {
  expect(idsOf(await reportOf(...lines))).toEqual(causes);
});

const ofFiles = (files: Record<string, string>): Promise<DiagnosisReport> =>
  diagnose(Object.entries(files).map(([name, text]) => ({ name, text })));
const withPeer = (own: string[], ...lines: string[]): Promise<DiagnosisReport> =>
  ofFiles({ a: own.join("\n"), b: [start(0, "m2"), resumed(0, 900, PEER), ...lines].join("\n") });

it("takes a forced start for a split only if another member went on in the old cluster", async () => {
  const waits = (second: number): string => zap(second, "failed to publish local member");
  expect(idsOf(await withPeer(forces(10), waits(20)))).toEqual(["cluster-forced"]);
  expect(idsOf(await withPeer(forces(10), waits(5)))).not.toContain("cluster-forced");
  expect(idsOf(await withPeer(forces(10), start(20, "m2"), empty(20, "c3c3c3c3c3c3c3c3"), ready(21)))).toEqual([]);
});

it("sees the earlier life of a cluster in another member's log", async () => {
  expect(idsOf(await withPeer([...founds(600), ...leads(601)], ready(1)))).toEqual(["member-data-lost"]);
  expect(idsOf(await withPeer([...founds(2), ...leads(3)], ready(1)))).toEqual([]);
});

const [BEFORE, AFTER, JOINS] = ["before-loss", "after-loss", "cannot-join"].map((name) =>
  sample(`kubeadm/etcd-${name}`),
) as [string, string, string];

it("reports a total loss on kubeadm, and joins nobody to the empty cluster", async () => {
  const report = await ofFiles({ "cp2/etcd/3.log": JOINS, "cp1/etcd/1.log": AFTER, "cp1/etcd/0.log": BEFORE });
  expect(report).toMatchObject({
    verdict: expect.stringContaining("now serves a new, empty cluster"),
    causes: [{ id: "member-data-lost", members: ["cp1"], dataAtRisk: "yes" }],
  });
  const { avoid, fix } = report.causes[0]!;
  expect(avoid.join()).not.toMatch(/restore/i);
  expect(fix.map(({ command }) => command).join()).not.toContain("member add cp2");
  expect(
    fix.some(({ when, command }) => when === "If no member has the data" && command.includes("snapshot restore")),
  ).toBe(true);
});

it("joins a container's logs without IDs, but not those of different containers", async () => {
  const older = zap(0, "slow fdatasync");
  for (const name of ["etcd/0.log", "etcd/1.log.20260305-100000.gz"])
    expect(idsOf(await ofFiles({ [name]: older, "etcd/1.log": AFTER }))).toEqual(["member-data-lost"]);
  expect(idsOf(await ofFiles({ "other/0.log": older, "etcd/1.log": AFTER }))).toEqual(["slow-disk"]);
});

it("reports a first start only as a symptom, which says what it means for an older cluster", async () => {
  const { verdict, symptoms } = await reportOf(AFTER);
  expect(verdict).toMatch(/^No cause found/);
  expect(symptoms.find(({ id }) => id === "new-cluster")!.summary).toBe(
    "etcd began a new cluster at 2027-01-01 21:15:00 UTC, as it does at its first start. If the cluster is older, the member has lost its data.",
  );
});

it("asks whether a cluster of one has the data before it advises joining", async () => {
  const [cause] = (await reportOf(JOINS)).causes;
  expect(cause!.avoid.join()).not.toMatch(/restore/i);
  expect(cause!.fix.filter(({ when }) => when === undefined)).toEqual([
    { text: expect.stringContaining("has your data"), command: "" },
  ]);
});
