/** What people paste when a control plane is down. The samples are rewritten from public reports. */
import { expect, it } from "vitest";
import type { DiagnosisReport } from "../../../contract/diagnosis/report.ts";
import type { Platform } from "../../../contract/diagnosis/platforms.ts";
import { diagnose } from "../diagnose.ts";
import { at, causesOf, idsOf, ready, reportOf, sample, start, zap } from "../testing/logs.ts";
import { diagnosisText } from "../text.ts";

it.each<[string, string, Platform | undefined, RegExp]>([
  ["second-member-wrong-address", "no-quorum", undefined, /two voting members.*never started.*--force-new-cluster/s],
  ["k0s-address", "address-changed", "k0s", /spec\.storage\.etcd\.peerAddress/],
  ["file-descriptors", "file-descriptors-exhausted", "systemd", /limit = 1024.*by client.*LimitNOFILE/s],
  ["v2-wal", "v2-data", undefined, /do not read\s+the WAL.*etcd 3\.5.*--snapshot-count=1.*upgrade again/s],
  ["rke2-token", "token-mismatch", "rke2", /not in etcd.*Do not delete.*rke2\/server\/token.*on every server/s],
  ["undecryptable-secrets", "secrets-undecryptable", "k3s", /not in etcd.*Do not delete the Secrets.*KMS/s],
  ["kubelet-client-certificate", "kubelet-certificate-expired", "kubeadm", /not in etcd.*kubeadm kubeconfig user/s],
  ["talos-vip", "advertised-address-unknown", "talos", /has 192\.0\.2\.9\..*advertisedSubnets/s],
  ["namespace-stuck", "api-service-unavailable", undefined, /not in etcd.*get apiservices.*run stuck-namespace/s],
  ["rke2-newer-than-datastore", "bootstrap-files-newer", "rke2", /cred\/passwd newer.*agent-token.*cp -a .*mv FILE/s],
  ["rke2-same-peer-url", "peer-url-taken", "rke2", /\(srv-3-5e6f7a8b\).*member list.*kubectl delete node srv-3\n/s],
  ["apiserver-expired-in-journal", "certificate-expired", undefined, /is after 2031-03-02/],
])("%s shows %s", async (name, id, platform, text) => {
  const report = await reportOf(sample(name));
  expect([idsOf(report), report.platform?.id]).toEqual([[id], platform]);
  expect(diagnosisText(report)).toMatch(text);
});

it("names the host that has no route, and not the client's first endpoint", async () => {
  const { verdict, next } = await reportOf(sample("kubespray-no-route"));
  expect(verdict).toMatch(/^etcd cannot be reached at 192\.0\.2\.13:2379\./);
  expect(next!.text).toMatch(/2379 and 2380 .*firewall.* Examine 192\.0\.2\.13:/);
});

it("does not take a member that asks two peers for one of two", async () => {
  const lines = sample("second-member-wrong-address").split("\n");
  const report = await reportOf(...lines, lines[3]!.replace("c47a02e19d6b3358", "d47a02e19d6b3358"));
  expect([idsOf(report), report.verdict]).toEqual([["no-quorum"], expect.not.stringContaining("two")]);
});

const journal = (program: string, text: string, second = 0): string =>
  `Mar  5 ${at(second).slice(11, 19)} cp1 ${program}[7]: ${text}`;
const klog = (file: string, text: string, level = "E"): string =>
  `${level}0305 10:00:00.000000       1 ${file}.go:1] ${text}`;
const kubelet = (text: string, second = 0): string => journal("kubelet", klog("server", text), second);
const kubeletExit = (error: string, second = 0): string => kubelet(`"command failed" err="${error}"`, second);
const server = (name: string, level: string, text: string): string =>
  journal(name, `time="${at(0)}" level=${level} msg="${text}"`);
const failed = (unit: string): string => journal("systemd", `${unit}.service: Failed with result 'exit-code'.`);
const EXPIRED = "x509: certificate has expired or is not yet valid: current time 2031-01-01T00:00:00Z is after 2030";
const REJECTED = klog("authentication", `"Unable to authenticate the request" err="${EXPIRED}"`);
const REFUSED = 'Get "https://192.0.2.1:6443/api/v1/nodes": dial tcp 192.0.2.1:6443: connect: connection refused';
const SWAP = kubeletExit("failed to run Kubelet: running with swap on is not supported, please disable swap");
const STARTED = journal("kubelet", klog("server", '"Started kubelet"', "I"), 20);
const RUNTIME_DOWN = kubelet('"Skipping pod synchronization" err="container runtime is down"');
const watched = (error: string): string =>
  kubelet(`"Unable to process watch event" err="/a/etcd.yaml: couldn't parse as pod(${error}), please check"`);
const NO_SOCKET = "validate service connection: validate CRI v1 runtime API for endpoint";
const adding = (listed: string): string =>
  server("k3s", "info", `Adding https://192.0.2.3:2380 to etcd cluster [a-1=https://192.0.2.1:2380 ${listed}]`);

it.each<[string[], string[]]>([
  [[`Unable to connect to the server: ${EXPIRED}`], ["api-certificate-expired"]],
  [[`Unable to connect to the server: ${EXPIRED.replace("after", "before")}`], ["certificate-not-yet-valid"]],
  [["admin.conf   Mar 07, 2030 15:03 UTC   <invalid>   ca   no"], ["api-certificate-expired"]],
  [[REJECTED], ["client-certificate-expired"]],
  [[REJECTED, klog("run", '"command failed" err="open /a/ca.pem: no such file"'), klog("hooks", "a")], []],
  [[klog("dispatcher", `failed calling webhook "a": Post "https://a.svc:8443/a": ${EXPIRED}`)], []],
  [['Error from server (InternalError): failed calling webhook "a": no endpoints'], ["webhook-unavailable"]],
  [[klog("controller", "stale GroupVersion discovery: metrics.k8s.io/v1beta1")], []],
  [[SWAP], ["swap-enabled"]],
  [[SWAP, STARTED], []],
  [[SWAP, kubeletExit("unknown flag: --a", 20)], []],
  [[kubeletExit(`failed to run Kubelet: ${NO_SOCKET}`)], ["runtime-unavailable"]],
  [[`ERRO[0000] ${NO_SOCKET} "unix:///var/run/dockershim.sock"`], []],
  [[kubelet('"Could not process manifest file" path="/a/kube-apiserver.yaml"')], ["manifest-invalid"]],
  [[kubelet('"Could not process manifest file" path="/a/kube-apiserver.yaml.bak"')], []],
  [[kubelet('Failed to pull image \\"registry.k8s.io/pause:3.10\\"')], ["control-plane-image-unavailable"]],
  [[kubelet('Failed to pull image \\"shop/web:1\\"')], []],
  [[server("k3s", "error", "token CA hash does not match the Cluster CA certificate hash")], ["join-token-rejected"]],
  [[server("k3s", "fatal", "critical configuration value mismatch between servers")], ["server-settings-differ"]],
  [[server("rke2", "info", "server is not ready: Node password rejected, duplicate")], ["node-password-rejected"]],
  [[sample("rke2-token"), journal("rke2", ready(9))], ["token-mismatch"]],
  [[adding("b-2=https://192.0.2.3:2380")], ["peer-url-taken"]],
  [[adding("b-2=https://192.0.2.33:2380")], []],
  [[sample("talos-vip"), "waiting for etcd members to be control plane nodes: OK"], []],
  [[zap(0, "failed to open WAL", { level: "fatal", error: "too many open files" })], ["file-descriptors-exhausted"]],
  [[RUNTIME_DOWN], ["runtime-unavailable"]],
  [[RUNTIME_DOWN, kubelet("later", 90)], []],
  [["Cannot connect to the Docker daemon at unix:///var/run/docker.sock."], []],
  [[watched("yaml: line 3: did not find expected key")], ["manifest-invalid"]],
  [[watched("yaml: line 3: did not find expected key"), kubelet("later", 180)], []],
  [[watched("Object 'Kind' is missing in 'null'")], []],
  [[journal("kernel", "Out of memory: Killed process 7 (java)")], ["host-out-of-memory"]],
  [[journal("kernel", "Out of memory: Killed process 7 (etcd)")], ["out-of-memory"]],
  [[journal("kernel", "Memory cgroup out of memory: Killed process 7 (java)")], []],
  [
    [klog("run", '"command failed" err="tls: private key does not match public key"')],
    ["component-certificate-unreadable"],
  ],
  [["Error: tls: failed to find any PEM data in certificate input"], []],
  [[kubelet("inotify_init: too many open files")], []],
])("finds a cause only where the output shows it: %#", async (lines, causes) => {
  expect(await causesOf(...lines)).toEqual(causes);
});

const EXAMINES = /^quorum-lab diagnose --script /;

it.each<[string[], RegExp, RegExp]>([
  [
    ["The connection to the server 192.0.2.1:6443 was refused - did you specify the right host or port?"],
    /^The API server does not listen/,
    EXAMINES,
  ],
  [
    ["The connection to the server localhost:8080 was refused - did you specify the right host or port?"],
    /^kubectl has no kubeconfig/,
    /admin\.conf/,
  ],
  [["Unable to connect to the server: net/http: TLS handshake timeout"], /^The API server does not answer/, EXAMINES],
  [["Unable to connect to the server: x509: certificate signed by unknown authority"], /^A client rejects/, EXAMINES],
  [["error: You must be logged in to the server (Unauthorized)"], /^The API server rejects/, EXAMINES],
  [["error execution phase wait-control-plane: couldn't initialize a Kubernetes cluster"], /^kubeadm waited/, EXAMINES],
  [
    ["error execution phase preflight: couldn't validate the identity of the API Server"],
    /^kubeadm cannot join/,
    /token list/,
  ],
  [["my control plane is down"], /^No cause found/, EXAMINES],
  [[kubelet(REFUSED)], /^The API server does not listen/, EXAMINES],
  [
    [kubelet("restarting failed container=kube-apiserver pod=a")],
    /^The kubelet keeps restarting a component/,
    EXAMINES,
  ],
  [["1a2b   a31e   20 seconds ago   Exited   kube-apiserver   41   0a1b"], /^The kubelet keeps restarting a/, EXAMINES],
  [
    [kubelet('"Failed to create sandbox for pod" pod="kube-system/etcd-cp1"')],
    /^The container runtime cannot/,
    EXAMINES,
  ],
  [[kubelet("Adding debug handlers")], /^No cause found\. The kubelet wrote this text/, EXAMINES],
  [[kubeletExit("unknown flag: --a"), failed("kubelet")], /^The kubelet ended .* not etcd's: .*--a/, EXAMINES],
  [
    [kubelet("invalid kernel flag"), failed("kubelet")],
    /^The kubelet has failed: .* last line is: .*kernel flag/,
    EXAMINES,
  ],
  [["● kubelet.service - kubelet", "Active: activating (auto-restart)"], /^The kubelet has failed/, EXAMINES],
  [[journal("kube-apiserver", "Error: unknown flag: --a")], /^The API server ended .* not etcd's/, EXAMINES],
  [[journal("containerd", "containerd: failed to load TOML")], /^The container runtime ended/, EXAMINES],
  [[klog("leaderelection", "leaderelection lost", "F")], /^A component lost its leader election/, EXAMINES],
  [[server("k3s", "fatal", "leaderelection lost for k3s")], /^A component lost/, EXAMINES],
  [[server("k3s", "fatal", "failed to find memory cgroup")], /^K3s ended .* not etcd's: .*cgroup/, EXAMINES],
  [
    [server("k3s", "fatal", "starting kubernetes: failed to get CA certs: EOF")],
    /^K3s or RKE2 does not reach/,
    EXAMINES,
  ],
  [[server("rke2", "info", "Pod for kube-apiserver not synced")], /^K3s or RKE2 waits/, EXAMINES],
  [[failed("haproxy")], /^haproxy has failed/, EXAMINES],
  [[journal("kube-apiserver", "Error: bad"), failed("kube-apiserver")], /^The API server ended/, EXAMINES],
  [
    [server("k3s", "fatal", "starting kubernetes: database disk image is malformed")],
    /^The datastore is SQLite/,
    EXAMINES,
  ],
  [
    ["kube-system   kube-apiserver-cp1   0/1   Running   14 (12s ago)   13m"],
    /^The kubelet keeps restarting/,
    EXAMINES,
  ],
  [["Job for rke2-server.service failed because the control process exited"], /^RKE2 has failed/, EXAMINES],
  [['[talos] task startAllServices (1/1): service "kubelet" to be "up"'], /^Talos waits/, /talosctl \S+ logs kubelet/],
  [[start(0, "m1", { "data-dir": "/var/lib/rancher/rke2/server/db/etcd" }), ready(1)], /^No cause found/, EXAMINES],
])("names the component and the next command: %#", async (lines, verdict, command) => {
  expect(await reportOf(...lines)).toMatchObject({
    causes: [],
    verdict: expect.stringMatching(verdict),
    next: { command: expect.stringMatching(command) },
  });
});

it("reads the log of etcd inside that of k0s", async () => {
  const inner = zap(0, "discovery failed", { level: "fatal", error: "walpb: crc mismatch" });
  const line = `time="2026-03-05 10:00:00" level=info msg=${JSON.stringify(inner)} component=etcd stream=stderr`;
  expect(await reportOf(line)).toMatchObject({ causes: [{ id: "wal-corrupt" }], platform: { id: "k0s" } });
});

it("calls a fatal line earlier if its program ran again", async () => {
  const after = (...lines: string[]): Promise<DiagnosisReport> => reportOf(kubeletExit("unknown flag: --a"), ...lines);
  expect(await after(STARTED)).toMatchObject({
    verdict: expect.stringMatching(/^No cause found/),
    symptoms: [{ id: "fatal-line", summary: expect.stringMatching(/^Earlier/) }],
  });
  const serves = klog("secure_serving", "Serving securely on [::]:6443", "I");
  for (const other of [journal("etcd", ready(20), 20), journal("kube-apiserver", serves, 20)])
    expect((await after(other)).verdict).toMatch(/^The kubelet ended/);
});

it("names both places in which Talos keeps its encryption keys", async () => {
  const report = await diagnose([{ name: "log", text: sample("undecryptable-secrets") }], { platform: "talos" });
  expect(diagnosisText(report)).toMatch(/KubeEtcdEncryptionConfig.*secretboxEncryptionSecret/s);
});
