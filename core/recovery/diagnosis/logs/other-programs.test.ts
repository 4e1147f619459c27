/** What people have instead of etcd's own log. A symptom is given as the beginning of the verdict. */
import { expect, it } from "vitest";
import type { Platform } from "../../../contract/diagnosis/platforms.ts";
import { evidenceStep } from "../../procedures/index.ts";
import { diagnose } from "../diagnose.ts";
import { at, causesOf, examines, idsOf, ready, reportOf, sample, start, zap } from "../testing/logs.ts";

it.each<[string, string, Platform?]>([
  ["apiserver-sees-expired-certificate", "certificate-expired"],
  ["kubeadm-join-dead-member", "peer-unreachable", "kubeadm"],
  ["kubeadm-join-learner-not-in-sync", "learner-stuck", "kubeadm"],
  ["talos-services-learner", "learner-stuck", "talos"],
  ["describe-pod-oomkilled", "out-of-memory"],
  ["patroni-v2-api-off", "v2-api-disabled"],
  ["upgrade-3.6-v2-wal", "v2-data", "systemd"],
  ["peer-name-does-not-resolve", "peer-unreachable"],
  ["stack-without-panic-line", "database-corrupt"],
  ["expired-hidden-by-rejected", "certificate-expired"],
  ["rke2-restore", "database-behind-snapshot", "rke2"],
  ["k3s-nospace", "nospace", "k3s"],
  ["rke2-wrong-interface", "address-changed", "rke2"],
  ["bitnami-removed", "member-removed", "bitnami"],
  ["talos-nospace", "nospace", "talos"],
  ["openshift-data-dir-destroyed", "member-data-lost", "openshift"],
  ["rke2-slice-bounds-in-mvcc", "database-corrupt", "rke2"],
  ["alert-text", "slow-disk"],
  ["glued-lines", "learner-stuck", "k3s"],
  ["k3s-fatal-not-etcd", "token-mismatch", "k3s"],
])("%s shows %s", async (name, id, platform = undefined) => {
  const report = await reportOf(sample(name));
  expect([report.causes[0]?.id, report.platform?.id, report.next]).toEqual([id, platform, undefined]);
});

it.each<[string, RegExp, string?]>([
  [
    "patroni-all-endpoints-refuse",
    /^etcd does not listen at 192.0.2.41:2379 and 192.0.2.42:2379/,
    examines("192.0.2.41"),
  ],
  ["containerd-bolt-panic", /^The container runtime's own database is corrupt, and not etcd's: panic: assertion/],
  ["etcdctl-own-flag-conflict", /^etcdctl did not run.* ETCDCTL_ENDPOINTS/],
  ["sigterm-once", /^etcd did not crash: another program stopped it/],
  ["sustained-slow-requests", /^Requests were slow/, evidenceStep("disk-latency", "compose", "store-etcd").command],
  ["etcdctl-health-one-down", /^1 of 3 endpoints .*192.0.2.93:2379. The cluster has a quorum/, examines("192.0.2.93")],
  [
    "kubeadm/kubelet-crash-loop",
    /^The kubelet keeps restarting etcd.* \/var\/log\/pods\/kube-system_etcd-cp3_090a/,
    examines("cp3"),
  ],
  ["kubeadm/kubelet-no-quorum", /^Requests to the API server time out/, examines("cp2")],
  ["kubeadm/apiserver-election", /^A member had no leader/, examines()],
])("%s shows only a symptom", async (name, verdict, command = undefined) => {
  const report = await reportOf(sample(name));
  expect([report.causes, report.verdict, report.next!.command]).toEqual([
    [],
    expect.stringMatching(verdict),
    command ?? expect.anything(),
  ]);
});

const describePod = (name: string, container: string, ...lines: string[]): string[] => [
  `Name:   ${name}`,
  "Containers:",
  `  ${container}:`,
  ...lines,
];
const event = (text: string): string[] => describePod("etcd-cp1", "etcd", "Events:", `  ${text}`);
const patroni = (text: string): string => `2026-03-05 10:00:00,100 ${text}`;
const unlisted = (url: string, error: string): string =>
  patroni(`ERROR: Failed to get list of machines from ${url}: ${error}`);
const client = (second: number, error: string): string =>
  zap(second, "retrying of unary invoker failed", { caller: "v3/retry_interceptor.go:62", error });
const rke2 = (text: string): string => `Mar  5 10:00:00 cp1 rke2[8]: time="${at(0)}" level=info msg="${text}"`;
const NOT_LISTED = "Failed to test etcd connection: this server is a not a member of the etcd cluster";
const BEHIND = "etcdserver: can only promote a learner member which is in sync with leader";
const JOIN_FAILED = "error: error execution phase etcd-join: error creating local etcd static pod manifest file";
const AS_LEARNER = "[Running]: Health check failed: etcdserver: rpc not supported for learner (2m ago)";
const REFUSED = "MaxRetryError('[Errno 111] Connection refused')";

it.each<[string[], string[]]>([
  [[rke2(NOT_LISTED)], ["address-changed"]],
  [[rke2(NOT_LISTED), rke2("Connection to etcd is ready")], []],
  [[client(0, "etcdserver: no leader"), client(40, "etcdserver: no leader")], ["no-quorum"]],
  [[client(0, "etcdserver: no leader"), client(4000, "etcdserver: no leader")], []],
  [[`${JOIN_FAILED}: ${BEHIND}`], ["learner-stuck"]],
  [[`${JOIN_FAILED}: the etcd member 5f1c2b7a9e3d4c60 is not started`], ["learner-stuck"]],
  [[client(0, BEHIND), client(5, BEHIND)], []],
  [[client(0, BEHIND), client(70, BEHIND)], ["learner-stuck"]],
  [[client(0, BEHIND), client(70, BEHIND), "[etcd] The learner was promoted as a voting member: b2"], []],
  [describePod("web-0", "web", "    Reason:  OOMKilled"), []],
  [describePod("etcd-0", "etcd", "  metrics:", "    Reason:  OOMKilled"), []],
  [describePod("etcd-0", "etcd", "    Reason:  ImagePullBackOff"), ["image-unavailable"]],
  [describePod("web-0", "web", "Events:", "  Warning  FailedScheduling  4m"), []],
  [["  Warning  FailedScheduling  4m  default-scheduler  0/3 nodes are available"], ["pod-unschedulable"]],
  [["\t[ERROR Port-2379]: Port 2379 is in use"], ["address-in-use"]],
  [["\t[ERROR Port-6443]: Port 6443 is in use"], []],
  [
    [
      "[talos] retrying error: etcdserver: too many learner members in cluster",
      "[talos] service[etcd](Running): Started task etcd (PID 8)",
    ],
    [],
  ],
  [
    ["pkg/netutil: could not resolve host kv-0.kv:2380", "--initial-cluster must include kv-0=http://kv-0.kv:2380"],
    ["join-failed"],
  ],
  [["etcd cluster is unavailable or misconfigured; error #0: client: etcd member http://kv:2379 has no leader"], []],
  [["kv-etcd-1   0/1   OOMKilled   4   9m"], ["out-of-memory"]],
  [["etcd-operator-77b   0/1   OOMKilled   4   9m"], []],
  [event("Warning  FailedScheduling  4m  default-scheduler  0/3 nodes are available"), ["pod-unschedulable"]],
  [[...event("Warning  FailedScheduling  4m"), "  Normal  Started  1m  kubelet  Started container etcd"], []],
  [
    event("Normal  SandboxChanged  1m (x18 over 2h)  kubelet  Pod sandbox changed, it will be killed and re-created."),
    ["stopped-by-signal"],
  ],
  [event("Normal  SandboxChanged  1m  kubelet  Pod sandbox changed, it will be killed and re-created."), []],
  [["ID       etcd", `EVENTS   ${AS_LEARNER}`], ["learner-stuck"]],
  [["ID       etcd", "EVENTS   [Running]: Health check successful (1m ago)", `         ${AS_LEARNER}`], []],
  [["NODE        MEMBER             ALARM", "192.0.2.2   a1a1a1a1a1a1a1a1   NOSPACE"], ["nospace"]],
  [["192.0.2.1:2379 is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE "], ["nospace"]],
  [[unlisted("https://192.0.2.1:2379/v3", "SSLError('sslv3 alert bad certificate')")], ["certificate-rejected"]],
  [["[FIRING:1] etcdNoLeader (kube-etcd critical)"], ["no-quorum"]],
  [[sample("alert-text").replace("FIRING:1", "RESOLVED")], []],
  [["- alert: etcdNoLeader", "  summary: etcd cluster has no leader."], []],
  [["panic: page 12 already freed", "go.etcd.io/bbolt.(*freelist).free(0x1)", "github.com/shop/cart.Save(0x1)"], []],
  [
    ["panic: page 12 already freed", "go.etcd.io/etcd/server/v3/mvcc.f(0x1)", "github.com/shop/cart.Run(0x1)"],
    ["database-corrupt"],
  ],
  [[1, 2, 3].map((second) => zap(second, "failed to resolve URL Host")).concat(ready(4)), []],
])("finds a cause only where the output shows it: %#", async (lines, causes) => {
  expect(await causesOf(...lines)).toEqual(causes);
});

it.each<[string[], RegExp]>([
  [
    ["| 192.0.2.1:2379 |   true | 3ms |  |", "| 192.0.2.2:2379 |  false | 1s | context deadline exceeded |"],
    /^1 of 2 .* has a quorum/,
  ],
  [
    [
      "192.0.2.1:2379, a1a1a1a1a1a1a1a1, 3.4.23, 20 kB, true, false, 2, 4, 4,",
      "Failed to get the status of endpoint 192.0.2.2:2379 (context deadline exceeded)",
    ],
    /^1 of 2 .* does not show whether/,
  ],
  [
    ["192.0.2.1:2379 is unhealthy: failed to commit proposal: context deadline exceeded"],
    /^The endpoint failed .* down or has no quorum/,
  ],
  [["192.0.2.1:2379 is healthy: successfully committed proposal: took = 2ms"], /^No cause found. Every endpoint/],
  [["b2b2b2b2b2b2b2b2, unstarted, , http://192.0.2.2:2380, , false"], /^A member was added .* never started/],
  [
    [unlisted("http://192.0.2.1:2379/v3", "<Unknown error: '404 page not found', code: 2>")],
    /does not serve etcd's v3 API/,
  ],
  [
    [unlisted("http://192.0.2.1:2379/v2", "MaxRetryError(ConnectTimeoutError())")],
    /^etcd cannot be reached at 192.0.2.1:2379/,
  ],
  [
    [unlisted("http://192.0.2.1:2379/v3", REFUSED), patroni("INFO: no action. I am (db1), the leader with the lock")],
    /^No cause found/,
  ],
  [[client(0, "etcdserver: Peer URLs already exists")], /^The cluster already lists a member/],
  [[client(0, "etcdserver: user name is empty")], /^etcd has authentication enabled/],
  [["\t[ERROR DirAvailable--var-lib-etcd]: /var/lib/etcd is not empty"], /^kubeadm refuses .* Keep a copy/],
  [["==> Cluster not responding!!"], /^Bitnami's start script/],
  [
    ["192.0.2.1   b2b2b2b2b2b2b2b2   cp3   https://192.0.2.3:2380   https://192.0.2.3:2379   true"],
    /^A new member is still a learner/,
  ],
  [
    ["[talos] service[etcd](Waiting): Runner Containerd(etcd) exited without error, going to restart it"],
    /^etcd exited/,
  ],
  [
    [1, 2].map(
      (n) => `| https://192.0.2.${n}:2379 | a1a1a1a1a1a1a1a${n} | 3.4.13 | 6.4 MB | true | false | 4 | 180 | 180 | |`,
    ),
    /^Several endpoints .* leader/,
  ],
  [
    ["true", "false"].map(
      (leads, n) => `192.0.2.${n}:2379, a1a1a1a1a1a1a1a${n}, 3.4.13, 6.4 MB, ${leads}, false, 4, 180, 180,`,
    ),
    /^No cause found/,
  ],
  [["[+]etcd ok", "[-]etcd-override-0 failed: reason withheld"], /^The API server cannot use etcd/],
  [["[+]ping ok", "[-]etcd failed: reason withheld"], /^The API server cannot use etcd/],
  [["192.0.2.2   etcd   Preparing   ?   14m ago   Running pre state"], /^Talos has not started etcd/],
  [['etcd cluster "kube-etcd": insufficient members (0).'], /^An alert .* only their metrics/],
  [
    event("Warning  Unhealthy  5s  kubelet  Startup probe failed: HTTP probe failed with statuscode: 503"),
    /^etcd fails the kubelet's probes/,
  ],
  [[start(0), ready(1), zap(2, "apply request took too long")], /^No cause found/],
  [
    [sample("kubeadm/kubelet-crash-loop"), "Jan 01 23:00:00 cp3 kubelet[419]: I0101 23:00:00.1 419 a.go:1] later"],
    /^No cause found/,
  ],
])("says the symptom first, if it lasts: %#", async (lines, verdict) => {
  expect(await reportOf(...lines)).toMatchObject({ causes: [], verdict: expect.stringMatching(verdict) });
});

it("takes an election in an API server's previous log for the past", async () => {
  const report = await diagnose([
    { name: "kube-apiserver/1.log", text: sample("kubeadm/apiserver-refused") },
    { name: "kube-apiserver/0.log", text: sample("kubeadm/apiserver-election") },
  ]);
  expect([idsOf(report), report.verdict]).toEqual([
    [],
    expect.stringMatching(/^etcd does not listen at 127.0.0.1:2379/),
  ]);
  expect(report.symptoms.find(({ id }) => id === "no-leader")!.summary).toMatch(/^Earlier/);
});

it("names the member that does not answer, but not the host of a client", async () => {
  expect((await reportOf(sample("kubeadm-join-dead-member"))).causes[0]!.members).toEqual(["192.0.2.23:2379"]);
  const line =
    'Mar  5 10:00:00 worker1 kubelet[7]: E0305 10:00:00.1 7 a.go:1] "Failed" err="etcdserver: mvcc: database space exceeded"';
  expect(await reportOf(line)).toMatchObject({ causes: [{ id: "nospace", members: [] }], logs: [{ member: "" }] });
});

it.each([
  ["dial tcp 192.0.2.11:2383: connect: connection refused", "connection-refused"],
  ["error syncing endpoints with etc", "cluster-check-failed"],
])("recognizes %s", async (line, id) => {
  expect((await reportOf(line)).symptoms).toMatchObject([{ id }]);
});
