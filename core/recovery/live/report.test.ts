/** Each rule, and the verdict, on a healthy observation and on variations of it. */
import { describe, expect, it } from "vitest";
import { CertificateAuthority, newPrivateKey } from "../../base/tls/certificate-authority.ts";
import type { Finding } from "../../contract/backups/report.ts";
import type { Answer, ListedMember, Metrics, Observation, Status } from "./observation.ts";
import { type LiveReport, reportOf, RULE_IDS } from "./report.ts";
import { answer, failure, histogram, listed, memberList, metrics, NOW, observation } from "./testing/observations.ts";

const [MIB, DAY_MS] = [2 ** 20, 86_400_000];
const finding = (rule: string, seen: Observation): Finding => reportOf(seen).findings.find((one) => one.rule === rule)!;
const all = (status: Partial<Status> = {}, changes: Partial<Answer> = {}): Answer[] =>
  [1, 2, 3].map((n) => answer(n, status, changes));
/** Only the third member differs. */
const third = (status: Partial<Status>, changes: Partial<Answer> = {}): Observation =>
  observation([answer(1), answer(2), answer(3, status, changes)]);
const listing = (members: ListedMember[]): Observation => observation(all({}, { members }));
const measuring = (changes: Partial<Metrics>): Observation => third({}, { metrics: metrics(changes) });
const sized = (mib: number, inUseMib = mib): Partial<Status> => ({
  databaseBytes: mib * MIB,
  inUseBytes: inUseMib * MIB,
});
const at = (index: number): Partial<Status> => ({ committedIndex: index, appliedIndex: index });
const hashed = (hash: number, compactRevision = -1): Partial<Answer> => ({
  hash: { hash, revision: 9, compactRevision },
});
const hashing = (changes: Partial<Answer>): Observation =>
  observation([answer(1, {}, hashed(7)), answer(2, {}, hashed(7)), answer(3, {}, changes)]);
/** Each step is a revision, a committed index and an applied index. */
const moving = (...steps: [number, number, number][]): Partial<Answer> => ({
  positions: steps.map(([revision, committedIndex, appliedIndex]) => ({ revision, committedIndex, appliedIndex })),
});
const fsyncs = (count: number, slow: number): Metrics["walFsync"] => [
  [0.004, count - slow],
  [0.256, count - slow],
  [0.512, count],
  [Infinity, count],
];
const withoutMetrics = { metrics: { unavailable: "HTTP status 404" } };
const cutOff = { readError: "timed out" };

const ca = CertificateAuthority.make("ca", new Date(NOW), 3650);
function expiring(days: number, lifetimeDays = 365): Observation {
  const dates = { notBefore: new Date(NOW + (days - lifetimeDays) * DAY_MS), notAfter: new Date(NOW + days * DAY_MS) };
  const pem = ca.issue({ name: "m1", publicKey: newPrivateKey().publicKey, hosts: [], usages: [], ...dates });
  return observation(all(), { certificates: [{ source: "https://m1.test:2379", pem }] });
}

it("does not pass a release that is newer than the table of bugs", () => {
  const { findings } = reportOf(third({ version: "3.6.99" }));
  expect(findings.find(({ rule }) => rule === "version")?.status).toBe("not-checked");
});

it("passes every rule on a healthy cluster", () => {
  const { available, verdict, findings, members } = reportOf(expiring(31));
  expect(findings.map(({ rule, status }) => [rule, status])).toEqual(RULE_IDS.map((rule) => [rule, "passed"]));
  expect(verdict).toBe(
    "Healthy. 3 of 3 voting members are working; the cluster tolerates 1 more failure. " +
      "etcd can take minutes to notice a link that silently drops packets.",
  );
  expect([available, members.map(({ name }) => name)]).toEqual([true, ["m1", "m2", "m3"]]);
});

describe("a rule fires, with evidence, a threshold and a fix", () => {
  const withLearner = all({}, { members: [...memberList(3), listed(4, { isLearner: true })] });
  const learnerAt = (index: number): Answer =>
    answer(4, { isLearner: true, ...at(index) }, { members: undefined, readError: undefined });
  const unapplied = { appliedIndex: 94_999 };
  it.each<[string, Finding["status"], string, Observation]>([
    ["cluster-id", "error", "cluster c2: https://m3.test:2379", third({ clusterId: "c2" })],
    ["alarms", "error", "compact 90000 --physical", third({ alarms: [{ type: "NOSPACE", memberId: "a2" }] })],
    ["alarms", "error", "CORRUPT on m2", third({ alarms: [{ type: "CORRUPT", memberId: "a2" }] })],
    [
      "alarms",
      "error",
      "on a member that etcd could not identify",
      third({ alarms: [{ type: "CORRUPT", memberId: "0" }] }),
    ],
    ["data", "error", "m3: revision 89999 at applied index 100000", third({ revision: 89_999 })],
    ["data", "error", "member remove a3", third({ revision: 1_000_090_000 })],
    ["data", "error", "different revisions", third({}, moving([89_000, 99_100, 99_050], [89_010, 99_200, 99_150]))],
    ["data", "error", "different hashes", hashing(hashed(8))],
    ["data", "error", "Then restore all members", observation([1, 2, 3].map((n) => answer(n, { revision: n })))],
    ["peer-links", "warning", "m2 and m3 are not connected", measuring({ activePeers: ["a1"] })],
    [
      "elections",
      "warning",
      "m3 saw 4 leader changes in 10min",
      measuring({ leaderChanges: 5, startedAtMs: NOW - 600_000 }),
    ],
    ["elections", "info", "m3 saw 4 leader changes in 1 day", measuring({ leaderChanges: 5 })],
    ["metrics", "info", "--metrics-urls", third({}, withoutMetrics)],
    [
      "metrics",
      "warning",
      "http://a: timed out",
      observation(all(), { metricsFailures: [{ url: "http://a", cause: "timed out" }] }),
    ],
    ["wal-fsync", "warning", "203 of 367,535 fsyncs on m3", measuring({ walFsync: fsyncs(367_535, 203) })],
    ["wal-fsync", "warning", "30 of 9,000,000 fsyncs", measuring({ walFsync: fsyncs(9_000_000, 30) })],
    ["wal-fsync", "info", "20 of 9,000,000 fsyncs", measuring({ walFsync: fsyncs(9_000_000, 20) })],
    ["wal-fsync", "info", "9 of 1,000 fsyncs", measuring({ walFsync: fsyncs(1000, 9) })],
    [
      "version-skew",
      "warning",
      "Finish the downgrade to 3.5",
      observation([answer(1, { version: "3.5.37" }), answer(2, { downgradeTo: "3.5" })]),
    ],
    ["quorum", "error", "m3: answers, but a linearizable read failed: timed out", third({}, cutOff)],
    ["quorum", "warning", "m3: unreachable", observation([answer(1), answer(2)], { failures: [failure(3)] })],
    ["quorum", "warning", "a4: not started", listing([...memberList(3), listed(4, { name: "", clientUrls: [] })])],
    [
      "endpoints",
      "error",
      "https://m3.test:2379: a tls problem",
      observation([answer(1)], { failures: [failure(3, "tls")] }),
    ],
    ["leader", "error", "m3: no leader in term 2", third({ leaderId: "" })],
    ["leader", "error", "m3: leader m3 in term 1", third({ leaderId: "a3", term: 1 })],
    ["leader", "error", "No checked member has a leader", observation(all({ leaderId: "" }))],
    ["leader", "info", "changed during the check", third({}, { earlier: answer(3, { leaderId: "a2" }) })],
    ["lag", "warning", "m3: Raft index 94999, 5,001 behind", third(at(94_999))],
    ["lag", "error", "5,001 not applied", third(unapplied)],
    [
      "member-lists",
      "error",
      "m3: a1=https://m1.test:2380 a2=https://m2.test:2380\n",
      third({}, { members: memberList(2) }),
    ],
    ["members", "warning", "etcdctl member remove a4", listing([...memberList(3), listed(4, { name: "" })])],
    ["members", "warning", "an even number", listing(memberList(4))],
    ["members", "warning", "slows every write", listing(memberList(9))],
    ["members", "info", "m4 was not checked", observation(withLearner)],
    ["members", "info", "etcdctl member promote a4", observation([...withLearner, learnerAt(100_000)])],
    ["members", "info", "Wait until m4", observation([...withLearner, learnerAt(5)])],
    ["quota", "warning", "m3 has 1.8 GB, 83% of the quota of 2 GiB", third(sized(1700))],
    [
      "quota",
      "error",
      "96% of the quota of 100 MiB",
      third({ ...sized(96), quotaBytes: 0 }, { metrics: metrics({ quotaBytes: 100 * MIB }) }),
    ],
    [
      "quota",
      "warning",
      "assumed",
      third({ ...sized(4000), quotaBytes: 0 }, { metrics: { unavailable: "HTTP status 404" } }),
    ],
    [
      "fragmentation",
      "warning",
      "etcdctl defrag --command-timeout=10m --endpoints https://m3.test:2379",
      third(sized(200, 100)),
    ],
    ["version-skew", "info", "3.6.9: m3", third({ version: "3.6.9" })],
    ["version-skew", "warning", "different minor versions", third({ version: "3.7.4" })],
    ["version-skew", "error", "3.4.45: m3", third({ version: "3.4.45" })],
    [
      "version",
      "warning",
      "etcd 3.5.2 (m2)",
      observation([answer(1, { version: "3.4.45" }), answer(2, { version: "3.5.2" })]),
    ],
    ["wal-fsync", "info", "m3: 20 ms, of 1,000 samples in 1 day", measuring({ walFsync: histogram(0.02) })],
    ["wal-fsync", "warning", "since the process started", measuring({ walFsync: histogram(0.6) })],
    [
      "wal-fsync",
      "error",
      "m3: 8 s",
      measuring({
        walFsync: [
          [8, 900],
          [Infinity, 1000],
        ],
      }),
    ],
    ["backend-commit", "warning", "m3: 300 ms", measuring({ backendCommit: histogram(0.3) })],
    ["peer-latency", "warning", "m3 to m1: 200 ms", measuring({ peerRoundTrip: { a1: histogram(0.2) } })],
    ["certificates", "warning", "expires 2026-06-30: https://m1.test:2379", expiring(29)],
    ["certificates", "error", "expired 2026-05-31", expiring(-1)],
  ])("%s, %s: %j", (rule, status, text, seen) => {
    const { message, evidence, threshold, fix, ...rest } = finding(rule, seen);
    expect(rest.status).toBe(status);
    expect([message, ...evidence, fix].join("\n")).toContain(text);
    expect([evidence[0] ?? "", threshold, fix]).not.toContain("");
  });
});

describe("no false alarm", () => {
  const underLoad = [1, 2, 3].map((n) => answer(n, at(200_000 + n * 20_000), { earlier: answer(n, at(n * 20_000)) }));
  const lagging = { earlier: answer(3) };
  it.each<[string, Finding["status"], string, Observation]>([
    ["data", "not-checked", "a member that lags", third({ revision: 80_000, ...at(90_000) })],
    [
      "data",
      "not-checked",
      "a revision read before its index",
      third({}, moving([89_990, 100_000, 100_000], [90_000, 100_000, 100_000])),
    ],
    [
      "data",
      "not-checked",
      "a revision ahead of the applied index",
      third({}, moving([90_001, 100_001, 100_000], [90_001, 100_001, 100_000])),
    ],
    ["data", "not-checked", "hashes with different compactions", hashing(hashed(8, 5))],
    ["data", "not-checked", "a hash that timed out", hashing({ hash: { unavailable: "timed out" } })],
    ["data", "passed", "equal hashes under load", hashing({ ...hashed(7), ...moving([5, 9, 8], [6, 10, 9]) })],
    ["peer-links", "passed", "one member without metrics", third({}, withoutMetrics)],
    ["peer-links", "not-checked", "no metrics", observation(all({}, withoutMetrics))],
    ["elections", "passed", "a rolling restart", measuring({ leaderChanges: 4, startedAtMs: NOW - 60_000 })],
    ["elections", "passed", "a long life", measuring({ leaderChanges: 40, startedAtMs: NOW - 365 * DAY_MS })],
    ["lag", "passed", "members answer at different times under load", observation(underLoad)],
    ["lag", "passed", "a backlog in one sample only", third({ appliedIndex: 90_000 }, lagging)],
    ["lag", "passed", "at the threshold", third(at(95_000))],
    ["member-lists", "info", "a member is being added", third({}, { ...lagging, members: memberList(4) })],
    ["member-lists", "passed", "a learner gives no list", third({ isLearner: true }, { members: undefined })],
    ["member-lists", "passed", "another order", third({}, { members: memberList(3).reverse() })],
    ["quota", "passed", "a larger quota", third({ ...sized(4000), quotaBytes: 8192 * MIB })],
    ["quota", "passed", "a disabled quota", third({ ...sized(4000), quotaBytes: -1 })],
    ["fragmentation", "passed", "a small database", third(sized(99, 1))],
    [
      "wal-fsync",
      "not-checked",
      "too few samples",
      observation(all({}, { metrics: metrics({ walFsync: histogram(5, 99) }) })),
    ],
    [
      "backend-commit",
      "not-checked",
      "no metrics",
      observation(all({}, { metrics: { unavailable: "HTTP status 404" } })),
    ],
    ["peer-latency", "passed", "a removed member", measuring({ peerRoundTrip: { ff: histogram(3) } })],
    ["certificates", "passed", "a short-lived certificate", expiring(1, 2)],
    ["leader", "not-checked", "two clusters", third({ clusterId: "c2", leaderId: "a3" })],
    ["version", "not-checked", "an unknown version", observation(all({ version: "kine" }))],
  ])("%s, %s: %s", (rule, status, _, seen) => {
    expect(finding(rule, seen).status).toBe(status);
  });
});

describe("without a quorum", () => {
  const fixes = (seen: Observation): string =>
    reportOf(seen)
      .findings.map(({ fix }) => fix)
      .join("\n");

  it("no fix has a command that needs one", () => {
    const members = [listed(1), listed(2, { name: "", clientUrls: [] })];
    const seen = observation([answer(1, { alarms: [{ type: "NOSPACE", memberId: "a1" }] }, { ...cutOff, members })]);
    const [beforeReset, afterReset] = fixes(seen).split("Start the survivor.");
    expect(beforeReset).not.toContain("etcdctl");
    expect(afterReset).not.toMatch(/compact |alarm disarm|member remove/);
  });

  it("--force-new-cluster is for the member with the longest log", () => {
    const answers = [1, 2].map((n) => answer(n, at(n), { ...cutOff, members: memberList(5) }));
    expect(fixes(observation(answers, { failures: [3, 4, 5].map((n) => failure(n)) }))).toMatch(
      /m2 has the longest log.*--force-new-cluster/,
    );
  });

  it.each([
    ["members were not checked", observation([answer(1, {}, cutOff)], { failures: [failure(2)] })],
    ["a majority runs", observation(all({}, cutOff))],
  ])("--force-new-cluster is not advised if %s", (_, seen) => expect(fixes(seen)).not.toContain("force-new"));
});

describe("the platform", () => {
  const full = third({ alarms: [{ type: "NOSPACE", memberId: "a2" }] });
  const withCertificate = (source: string): Observation => ({
    ...full,
    certificates: [{ source, pem: expiring(100).certificates[0]!.pem }],
  });
  const alarmFix = ({ findings }: LiveReport): string => findings.find(({ rule }) => rule === "alarms")!.fix;

  it.each([
    ["/var/lib/rancher/k3s/server/tls/etcd/client.crt", "k3s"],
    ["/etc/kubernetes/pki/etcd/healthcheck-client.crt", "kubeadm"],
    ["/etc/kubernetes/pki/apiserver-etcd-client.crt", undefined],
    ["client.crt", undefined],
  ])("of %s is %s", (path, id) => expect(reportOf(withCertificate(path)).platform?.id).toBe(id));

  it("decides the commands, and can be chosen", () => {
    const seen = withCertificate("/var/lib/rancher/k3s/server/tls/etcd/client.crt");
    expect(alarmFix(reportOf(seen))).toContain("`systemctl restart k3s`");
    expect(alarmFix(reportOf(seen, "talos"))).toMatch(/^(?!.*etcdctl).*`talosctl --nodes=\S+ etcd alarm disarm`/);
  });
});

it.each([
  ["3.4.23", "etcdctl"],
  ["3.5.21", "etcdutl"],
])("a learner of etcd %s is defragmented with %s", (version, tool) => {
  const members = [...memberList(3), listed(4, { isLearner: true })];
  const status = { version, alarms: [{ type: "NOSPACE", memberId: "a1" }] };
  const free = { isLearner: true, databaseBytes: 1e9, inUseBytes: 1e6 };
  const learner = answer(4, { ...status, ...free }, { members: undefined, readError: undefined });
  const seen = observation([...all(status, { members }), learner]);
  for (const rule of ["alarms", "fragmentation"])
    expect(finding(rule, seen).fix).toContain(`${tool} defrag --data-dir DIRECTORY`);
});

describe("the verdict", () => {
  const ofFive = [1, 2, 3, 4].map((n) => answer(n, {}, { members: memberList(5) }));
  const learner = answer(4, { isLearner: true }, { members: undefined, readError: undefined });
  const partly =
    "There is a quorum, but only 1 of 3 voting members is known to be working; " +
    "the cluster tolerates at most 1 more failure.";
  it.each<[string, Observation, boolean, string]>([
    ["one member of three", observation([answer(1)]), true, `Healthy as far as checked. ${partly}`],
    ["one member through three endpoints", observation([answer(1), answer(1), answer(1)]), true, partly],
    ["four members of five", observation(ofFive), true, "tolerates at least 1 and at most 2 more failures."],
    [
      "members that refuse TLS may be healthy",
      observation([answer(1)], { failures: [failure(2, "tls"), failure(3, "auth")] }),
      true,
      partly,
    ],
    [
      "members that only this computer cannot reach",
      observation([answer(1)], { failures: [failure(2), failure(3)] }),
      true,
      "There is a quorum, but",
    ],
    [
      "a member down",
      observation([answer(1), answer(2)], { failures: [failure(3)] }),
      true,
      "Unhealthy. 1 of 3 endpoints could not be checked. " +
        "2 of 3 voting members are working; the cluster tolerates no further failure.",
    ],
    [
      "a lost quorum",
      observation([answer(1, {}, cutOff)], { failures: [failure(2), failure(3)] }),
      false,
      "Unavailable. No quorum",
    ],
    ["an isolated member", observation([answer(1, {}, cutOff)]), false, "the other 2 may still have one."],
    ["a missing link", measuring({ activePeers: ["a1"] }), true, "missing, the cluster tolerates no further failure."],
    [
      "a missing link that five members can do without",
      observation([
        ...ofFive,
        answer(5, {}, { members: memberList(5), metrics: metrics({ activePeers: ["a1", "a2", "a3"] }) }),
      ]),
      true,
      "tolerates 2 more failures.",
    ],
    [
      "no metrics",
      observation(all({}, withoutMetrics)),
      true,
      "Healthy as far as checked. 3 of 3 voting members are working; the links between them, which decide whether one " +
        "can fail, were not checked. Not checked: the metrics of m1 and m2 and m3, peer-links, elections",
    ],
    ["data that was not compared", third(at(100_001)), true, "1 more failure. Not checked: data."],
    [
      "a learner that was not contacted",
      listing([...memberList(3), listed(4, { isLearner: true })]),
      true,
      "Not checked: the learner m4.",
    ],
    ["a cluster of one", observation([answer(1, {}, { members: memberList(1) })]), true, "Healthy. 1 of 1"],
    ["warnings", third(sized(1700)), true, "Available, with 1 warning (quota). 3 of 3"],
    ["two clusters", third({ clusterId: "c2" }), true, "Unhealthy. The endpoints belong to 2 different clusters."],
    ["only a learner", observation([learner]), false, "Not checked. Only learners answered"],
    [
      "no answer",
      observation([], { failures: [failure(1)] }),
      false,
      "Not checked. https://m1.test:2379: a network problem",
    ],
  ])("%s", (_, seen, available, text) => {
    expect(reportOf(seen)).toMatchObject({ available, verdict: expect.stringContaining(text) as string });
  });
});
