import { expect, it } from "vitest";
import type { DiagnosisReport } from "../../../contract/diagnosis/report.ts";
import { evidenceStep } from "../../procedures/index.ts";
import { diagnose } from "../diagnose.ts";
import { causesOf, examines, failure, idsOf, PEER, ready, reportOf, start, zap } from "../testing/logs.ts";
import { diagnosisText } from "../text.ts";

const CRC = "walpb: crc mismatch";
const probe = (second: number, error = "connection refused"): string =>
  zap(second, "prober detected unhealthy status", { "remote-peer-id": PEER, error });
const active = (second: number, id = PEER): string => zap(second, "peer became active", { "peer-id": id });
const publish = (second: number): string => zap(second, "failed to publish local member to cluster through raft");
const election = (second: number): string => zap(second, "a1 is starting a new election at term 2");
const elected = (second: number): string => zap(second, "raft.node: a1 elected leader a1 at term 3");
const alarm = (second: number, verb: string, name = "NOSPACE"): string => zap(second, `alarm ${verb}`, { alarm: name });
const signal = (second: number): string => zap(second, "received signal; shutting down");
const compaction = (second: number): string => zap(second, "finished scheduled compaction");
const KUBEADM = zap(0, "starting with client TLS", { "tls-info": "cert = /etc/kubernetes/pki/etcd/server.crt, key" });

it.each<[string, string[], string[]]>([
  ["a failure before a good start", [start(0), failure(1, CRC), start(2), ready(3)], []],
  ["a failure after a good start", [start(0), ready(1), start(2), failure(3, CRC)], ["wal-corrupt"]],
  ["a restart loop that is cut off", [start(0), failure(1, CRC), start(2)], ["wal-corrupt"]],
  [
    "two different failures",
    [start(0), failure(1, CRC), start(2), failure(3, "member count is unequal")],
    ["member-not-added"],
  ],
  ["an unknown failure after a known one", [start(0), failure(1, CRC), start(2), failure(3, "new")], []],
  ["a peer that returned", [probe(0), active(9)], []],
  ["a late report of the prober", [active(0), probe(2)], []],
  ["another peer that returned", [probe(0), active(9, "c3c3c3c3c3c3c3c3")], ["peer-unreachable"]],
  ["absent peers", [probe(0), publish(1)], ["no-quorum"]],
  [
    "peers with an expired certificate",
    [probe(0, "x509: certificate has expired"), publish(1)],
    ["certificate-expired"],
  ],
  [
    "a bad client without a quorum",
    [zap(0, "rejected connection", { error: "tls: bad certificate" }), publish(1)],
    ["no-quorum", "certificate-rejected"],
  ],
  ["elections that found a leader", [election(0), election(1), election(2), elected(3), election(4)], []],
  ["elections because of the disk", [zap(0, "slow fdatasync"), election(1), election(2), election(3)], ["slow-disk"]],
  ["a slow fsync a day ago", [zap(0, "slow fdatasync"), compaction(86_400)], []],
  [
    "an alarm after a restart and defragmentation",
    [alarm(0, "raised"), start(1), ready(2), zap(3, "finished defragment")],
    ["nospace"],
  ],
  ["a disarmed alarm", [alarm(0, "raised"), alarm(1, "disarmed")], []],
  ["another alarm that was disarmed", [alarm(0, "raised", "CORRUPT"), alarm(1, "disarmed")], ["data-inconsistent"]],
  ["an orderly stop", [start(0), ready(1), signal(60)], []],
  ["a static pod that is stopped at once", [KUBEADM, ready(1), signal(60)], ["stopped-by-signal"]],
  ["a static pod that is stopped after a day", [KUBEADM, ready(1), signal(86_400)], []],
])("%s, in either order", async (_, lines, causes) => {
  expect(await causesOf(...lines)).toEqual(causes);
  expect(await causesOf(...lines.toReversed())).toEqual(causes);
});

it.each([
  [[start(0), ready(1)], "etcd started and served clients"],
  [[start(0), ready(1), start(2)], "ends before etcd served clients"],
  [[start(0), ready(1), signal(2)], "stopped it with a signal"],
  [
    [ready(0), "Mar  5 10:00:09 cp1 systemd[1]: etcd.service: Main process exited, status=1"],
    "No cause was recognized",
  ],
  [[ready(0), "panic: something new"], "not recognized: panic: something new"],
  [[compaction(0)], "does not show that etcd is healthy"],
  [[zap(0, "apply request took too long")], "Requests were slow"],
  [["Dear diary"], "No line of the text is a known message"],
])("without a cause, says only what it saw: %#", async (lines, verdict) => {
  expect(await reportOf(...lines)).toMatchObject({ causes: [], verdict: expect.stringContaining(verdict) });
});

it("joins one member's files by their times, and lists what is over", async () => {
  const [older, newer] = [
    [start(0), failure(1, CRC)],
    [start(2), ready(3)],
  ].map((lines, index) => ({ name: `${index}.log`, text: lines.join("\n") }));
  expect(await diagnose([newer!, older!])).toMatchObject({
    causes: [],
    symptoms: [{ id: "wal-corrupt", summary: expect.stringMatching(/^Earlier/) }],
  });
  const peer = { name: "m2.log", text: [start(2, "m2"), ready(3), probe(9)].join("\n") };
  expect(idsOf(await diagnose([peer, older!]))).toEqual(["wal-corrupt"]);
});

it("does not take an older file at the end of the input for a recovery", async () => {
  expect(await causesOf(start(900), failure(901, CRC), start(0), ready(1))).toEqual(["wal-corrupt"]);
});

it("takes a member for the only one only after it has served alone", async () => {
  const voters = zap(0, "a1 switched to configuration voters=(161)");
  const riskOf = async (...lines: string[]): Promise<string> =>
    (await reportOf(voters, ...lines, failure(9, CRC))).causes[0]!.dataAtRisk;
  expect([await riskOf(ready(1)), await riskOf(), await riskOf(active(1), ready(2))]).toEqual([
    "yes",
    "unknown",
    "unknown",
  ]);
});

it.each([
  ["certificate-rejected", "tls: bad certificate"],
  ["certificate-expired", "tls: expired certificate"],
  ["certificate-not-yet-valid", "is not yet valid: current time 1970 is before 2026"],
  ["certificate-name-mismatch", "x509: certificate is valid for a, not b"],
  ["tls-mismatch", "tls: oversized record"],
  ["cluster-id-mismatch", "request cluster ID mismatch"],
  ["removed-peer", "rejected Raft message from removed member"],
  ["learner-stuck", "too many learner members"],
  ["peer-unreachable", "prober detected unhealthy status"],
  ["slow-disk", "slow fdatasync"],
  ["leader-overloaded", "server is likely overloaded"],
  ["clock-drift", "prober found high clock drift"],
])("on a serving member, %s is a cause only if it recurs", async (id, text) => {
  const warnings = (...seconds: number[]): string[] => seconds.map((second) => zap(second, text));
  for (const lines of [
    [ready(0), ...warnings(1)],
    [...warnings(1), compaction(9)],
    [ready(0), ...warnings(1, 1, 1, 1)],
    [ready(0), ...warnings(1, 10_000, 20_000)],
  ])
    expect(await reportOf(...lines)).toMatchObject({
      causes: [],
      symptoms: [{ id, summary: expect.stringMatching(/^Too rare/) }],
    });
  expect(await causesOf(ready(0), ...warnings(1, 6, 11), compaction(12))).toEqual([id]);
  expect(await causesOf(ready(0), ...warnings(1, 1, 1, 9000, 9000, 9000, 9000))).toEqual([id]);
});

it("takes one line for a cause if it is an alarm, or the member is not seen to serve", async () => {
  const rejected = zap(2, "rejected connection", { error: "tls: bad certificate" });
  for (const lines of [[rejected], [ready(0), start(1), rejected], [ready(0), rejected, election(3)]])
    expect(await causesOf(...lines)).toEqual(["certificate-rejected"]);
  expect(await causesOf(ready(0), alarm(1, "raised"), compaction(2))).toEqual(["nospace"]);
});

it("quotes an error of Bitnami's scripts, unless etcd went on or says more", async () => {
  const error = "10:00:00.10 \x1b[38;5;1mERROR\x1b[0m ==> Something new";
  expect((await reportOf(`etcd ${error}`, "etcd \x1b[3")).verdict).toMatch(/not recognized: .*Something new$/);
  for (const lines of [[`redis ${error}`], [`etcd ${error}`, start(1), ready(2)]])
    expect((await reportOf(...lines)).verdict).not.toContain("Something new");
  expect(await causesOf(publish(0), "etcd 10:00:01.10 ERROR ==> Unhealthy endpoint!")).toEqual(["no-quorum"]);
});

it("names a removed peer, except during its removal or after its replacement", async () => {
  const rejected = zap(60, "rejected Raft message from removed member", { "removed-member-id": PEER });
  const removal = (second: number): string => zap(second, "removed remote peer", { "removed-remote-peer-id": PEER });
  expect((await reportOf(removal(0), rejected)).causes).toMatchObject([{ id: "removed-peer", members: [PEER] }]);
  const canceled = zap(61, "failed to publish local member", { error: "request canceled" });
  expect(await causesOf(rejected, canceled)).toEqual(["removed-peer"]);
  expect(await causesOf(removal(59), rejected)).toEqual([]);
  expect(await causesOf(rejected, active(70, "c3c3c3c3c3c3c3c3"))).toEqual([]);
});

it("suspects the member that does not recognize several peers", async () => {
  const unknown = (id: string): string =>
    zap(0, "failed to find remote peer in cluster", { "remote-peer-id-from": id });
  const both = [unknown(PEER), unknown("c3c3c3c3c3c3c3c3")];
  expect((await reportOf(...both)).notes[0]).toContain("does not recognize 2 different peers");
  for (const lines of [
    [unknown(PEER), unknown(PEER)],
    [...both, active(1)],
  ])
    expect((await reportOf(...lines)).notes.join()).not.toContain("does not recognize");
});

it("does not repeat evidence as a symptom", async () => {
  const lines = [zap(0, "failed to get cluster response"), failure(1, "cannot fetch cluster info from peer urls")];
  expect(await reportOf(...lines)).toMatchObject({ causes: [{ evidence: [{ line: 2 }, { line: 1 }] }], symptoms: [] });
});

it("asks for the data directory first, and prints alternatives as lists of their own", async () => {
  const report = await reportOf(failure(0, CRC));
  expect(diagnosisText(report)).toMatch(/\nWith a quorum\n.*\n\n--alternatives [^\n]*"Without a quorum"\n/s);
  expect(diagnosisText(report, true)).toMatch(
    /\nFix\n {2}1\. Before you change .*\n\nWith a quorum\n {2}3\. .*\n\nWithout a quorum\n {2}3\. .*4\. Keep every member/s,
  );
});

it("says what to collect only if the log decides nothing", async () => {
  for (const line of ["-- No entries --", "web: cannot listen", election(0), start(0)])
    expect((await reportOf(line)).next!.command).toBe(examines());
  expect(await reportOf(failure(0, CRC))).not.toHaveProperty("next");
});

it("asks for the alarms of releases that do not log them", async () => {
  const serving = (version: string): Promise<DiagnosisReport> =>
    reportOf(start(0, "m1", { "etcd-version": version }), ready(1));
  expect((await serving("3.6.17")).notes).toEqual([expect.stringContaining("etcdctl alarm list")]);
  expect((await reportOf(`kv-1  | ${ready(1)}`)).next).toEqual(evidenceStep("alarms", "compose"));
  expect((await serving("3.5.37")).notes).toEqual([]);
});

it("ends a NOSPACE alarm of etcd 3.6 if the refusals stop soon after a defragmentation", async () => {
  const refusal = (second: number): string => zap(second, "failed to apply request", { error: "etcdserver: no space" });
  const before = [start(0, "m1", { "etcd-version": "3.6.17" }), ready(1), refusal(10), zap(20, "finished defragment")];
  const later = [start(2000, "m1", { "etcd-version": "3.6.17" }), ready(2001)];
  expect(await causesOf(...before, refusal(25), ...later)).toEqual([]);
  expect(await causesOf(...before, refusal(25))).toEqual(["nospace"]);
  expect(await causesOf(...before, refusal(1500), ...later)).toEqual(["nospace"]);
});
