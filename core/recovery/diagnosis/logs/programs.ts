/** Which program wrote a record. */
import type { LogRecord } from "./reading/records.ts";

/** Each name can begin a sentence. "kubernetes" is any other text about a cluster. */
export const PROGRAM_NAMES = {
  etcd: "etcd",
  kubelet: "The kubelet",
  "api-server": "The API server",
  "controller-manager": "The controller manager",
  scheduler: "The scheduler",
  runtime: "The container runtime",
  k3s: "K3s",
  rke2: "RKE2",
  k0s: "k0s",
  kubeadm: "kubeadm",
  kubectl: "kubectl",
  kubernetes: "A program",
} as const;

export type Program = keyof typeof PROGRAM_NAMES;

export const isProgram = (name: string): name is Program => Object.hasOwn(PROGRAM_NAMES, name);

/** The names of units, and of processes in a journal. */
const NAMES: readonly (readonly [Program, RegExp])[] = [
  ["etcd", /^etcd\d?$/],
  ["kubelet", /^kubelet$|daemon-kubelet$/],
  ["api-server", /^kube-apiserver$|daemon-apiserver$/],
  ["controller-manager", /^kube-controller/],
  ["scheduler", /^kube-scheduler$/],
  ["runtime", /^(?:containerd|crio|dockerd?|cri-dockerd?)$/],
  ["k3s", /^k3s(?:-agent)?$/],
  ["rke2", /^rke2(?:-server|-agent)?$/],
  ["k0s", /^k0s(?:controller|worker)?$/],
];

/** klog names the source file of each line. */
const klog = (files: string): string => String.raw`^[IWEF]\d{4} [\d:.]{15} {1,8}\d{1,8} (?:${files})\.go:`;
const anyOf = (...patterns: string[]): RegExp => new RegExp(patterns.join("|"));

/** The first that matches decides. No unbounded repetition, because the input is untrusted. */
const TEXTS: readonly (readonly [Program, RegExp])[] = [
  [
    "etcd",
    anyOf(
      String.raw`^\{"level".{1,120}"caller": ?"(?:etcd(?:server|main|http)|embed|raft|mvcc|wal|snap|membership|osutil|v3rpc|backend)`,
      String.raw`^[\d-]{10} [\d:.]{8,15} [A-Z] \| |^raft\d{4}/`,
    ),
  ],
  ["rke2", /^(?:time="|[A-Z]{4}\[).{0,200}(?:[ /-]rke2\b|:9345\b|Pod for \S{1,32} (?:not|is) synced)/],
  ["k3s", /^(?:time="|[A-Z]{4}\[).{0,200}(?:[ /-]k3s\b|:6444\b)/],
  [
    "kubeadm",
    /^\[(?:init|preflight|certs|kubelet-\w{1,8}|wait-control-plane|upgrade\S{0,16}|ERROR \S{1,80})\]|error execution phase /,
  ],
  [
    "kubectl",
    anyOf(
      "^(?:The connection to the server|Unable to connect to the server|Error from server|error: You must be logged in)",
      klog("memcache"),
    ),
  ],
  [
    "kubelet",
    anyOf(
      klog(String.raw`kubelet\w{0,20}|pod_workers|kuberuntime_\w{1,16}|eviction_manager|status_manager|bootstrap`),
      'failed to run Kubelet|failed to (?:load|validate|construct) kubelet |Kubelet version|\\] "?Started kubelet',
    ),
  ],
  [
    "api-server",
    anyOf(
      klog(String.raw`cacher|authentication|instance|storage_\w{1,16}|available_controller|genericapiserver|hooks`),
      String.raw`external host was not specified|grpc: addrConn\.createTransport .{0,200}:23\d\d\b`,
      String.raw`error creating storage factory|Serving securely on \S{0,64}:1?644[34]$`,
    ),
  ],
  [
    "controller-manager",
    anyOf(klog("controllermanager"), 'kube-system/kube-controller-manager[:" ]', "securely on .{0,64}:10257$"),
  ],
  ["scheduler", /kube-system\/kube-scheduler[:" ]|securely on .{0,64}:10259$/],
  ["runtime", /^\S{0,64}github\.com\/(?:containerd\/containerd|cri-o\/)|msg="starting containerd"|^containerd: /],
  ["kubernetes", /kube|k8s|control.plane|:6443\b|^[IWEF]\d{4} /i],
];
const SEARCHED_LENGTH_MAX = 512;

export function programNamed(name: string): Program | undefined {
  return NAMES.find(([, pattern]) => pattern.test(name))?.[0];
}

export function programOf({ program, text }: LogRecord): Program | undefined {
  const start = text.slice(0, SEARCHED_LENGTH_MAX);
  return programNamed(program) ?? TEXTS.find(([, pattern]) => pattern.test(start))?.[0];
}
