/** Which platform runs etcd, as far as logs and their paths show it. No platform is better than a wrong one. */
import { type DetectedPlatform, type Platform, PLATFORMS } from "../../../contract/diagnosis/platforms.ts";
import type { Facts } from "./facts.ts";
import { withoutPayload } from "./redaction.ts";

/** Bitnami's chart needs both of its signs. "other" is a product for which no platform's commands are right. */
type Subject = Platform | Hint;
type Hint = "bitnami-image" | "headless-service" | "k3s-or-rke2" | "openshift-3" | "microk8s" | "dqlite" | "other";

export interface Sign {
  readonly of: Subject;
  /** No unbounded repetition, because the input is untrusted. */
  readonly pattern: RegExp;
  /** completes "detected from ..." */
  readonly from: string;
}

const sign = (of: Subject, pattern: RegExp, from: string): Sign => ({ of, pattern, from });
const path = (of: Subject, text: string): Sign => sign(of, new RegExp(`${text}(?![\\w-])`), `the path ${text}`);
const service = (of: Subject, name: string, unit: string): Sign =>
  sign(of, new RegExp(String.raw`(?:^| )${name}\[\d|\b${unit}\.service|Starting ${name} v\d`), `the log of ${name}`);
const command = (of: Subject, words: string): Sign =>
  sign(of, new RegExp(String.raw`(?:^|bin/|[$#] |sudo )${of} (?:-- )?(?:${words})\b`), `the command ${of}`);

const SIGNS: readonly Sign[] = [
  path("k3s", "/var/lib/rancher/k3s"),
  service("k3s", "k3s", "k3s"),
  path("rke2", "/var/lib/rancher/rke2"),
  service("rke2", "rke2", "rke2-server"),
  sign("k3s", /\d\+k3s\d|\/v1-k3s\/|\/etc\/rancher\/k3s\/|\bk3s-agent\.service/, "a version, path or unit of K3s"),
  sign(
    "rke2",
    /\d\+rke2r\d|\/v1-rke2\/|\/etc\/rancher\/rke2\/|\brke2-agent\.service/,
    "a version, path or unit of RKE2",
  ),
  sign(
    "k3s-or-rke2",
    /reconcile with temporary etcd|etcd cluster join failed|not a member of the etcd cluster|to etcd cluster \[|encrypted with different token|newer than datastore|critical configuration value|token CA hash/,
    "",
  ),
  // Both are built with K3s's forks of etcd and containerd.
  sign("k3s-or-rke2", /\d\.\d{1,3}-k3s\d|k3s-io\/(?:etcd|containerd)|starting kubernetes: preparing server/, ""),
  sign("k3s", /starting kubernetes: .{0,200}(?:raft_start\(\)|dqlite)/, "an error of K3s's dqlite"),
  sign("dqlite", /\braft_start\(\)|\b(?:k8s|go)-dqlite|\bdqlite (?:leader|node)/, ""),
  sign("microk8s", /snap[./]microk8s\b|\bmicrok8s\.daemon-|(?:^|[$#] |sudo )microk8s[. ][a-z]/, ""),
  path("k0s", "/var/lib/k0s"),
  service("k0s", "k0s", "k0scontroller"),
  sign("k0s", /^(?:time="|[A-Z]{4}\[)[\d: -]{19}["\]].{1,4000} component=(?:etcd|kube-apiserver)\b/, "the log of k0s"),
  command("k3s", "server|agent"),
  command("rke2", "server|agent"),
  command("k0s", "controller|install controller"),
  path("rke1", "/var/lib/rancher/etcd"),
  sign("rke1", /\/etc\/kubernetes\/ssl\/kube-etcd-/, "the path /etc/kubernetes/ssl/kube-etcd-*"),
  sign("kops", /etcd-manager-(?:main|events)/, "the name etcd-manager"),
  path("talos", "/system/secrets/etcd"),
  sign("talos", /\[talos\] /, "the log of Talos"),
  sign(
    "talos",
    /waiting for (?:etcd members to be|apid to be ready|all k8s nodes to report)/,
    "the health check of Talos",
  ),
  sign("talos", /\{"component": "controller-runtime", "controller": "|ghcr\.io\/siderolabs\//, "the log of Talos"),
  sign("talos", /^EVENTS {3}\[[A-Z]/, "the output of talosctl"),
  sign(
    "talos",
    /^(?:\S{0,80}[$#>❯] )?talosctl |^NODE {2,64}(?:SERVICE {2,64}STATE|MEMBER {2,64}[A-Z]|ID {2,64}HOSTNAME)/,
    "the output of talosctl",
  ),
  sign("openshift", /\/etc\/kubernetes\/static-pod-(?:certs|resources)\//, "the path /etc/kubernetes/static-pod-*"),
  sign("openshift", /\bopenshift-etcd\b/, "the namespace openshift-etcd"),
  sign("openshift", /target=\{name="|dataDir has been destroyed/, "the output of discover-etcd-initial-cluster"),
  sign(
    "bitnami-image",
    /\/bitnami\/etcd\b|bitnami(?:legacy)?\/etcd:|\/bitnami\/scripts\/etcd\/|Starting etcd setup|Bitnami etcd container/,
    "",
  ),
  // The image's script has a time before these. The script of older charts has none.
  sign(
    "bitnami",
    /^==> (?:Detected data from previous deployments|Disaster recovery is disabled)/,
    "the start script of Bitnami's chart",
  ),
  sign("headless-service", /-headless\.[\w-]{1,63}\.svc\b/, ""),
  sign(
    "compose",
    /^(?:[\w.-]{0,64}etcd[\w.-]{0,64} {1,40}\| |[\w.-]{3,128} {1,40}\| (?:\{"level".{1,80}"caller":"(?:etcd|embed|raft)|[\d-]{10} [\d:.]{15} [A-Z] \| ))/,
    "the prefixes of `docker compose logs`",
  ),
  sign(
    "systemd",
    /systemd\[1\]: (?:etcd\.service|(?:Start(?:ed|ing)|Failed to start) [Ee]tcd\b)|^\S{1,3} etcd\.service - /,
    "the unit etcd.service",
  ),
  path("kubeadm", "/etc/kubernetes/pki/etcd"),
  sign(
    "kubeadm",
    /^\[(?:check-etcd|wait-control-plane|kubelet-check)\] |\[ERROR (?:Port|DirAvailable)-|error execution phase [a-z]|^k8s\.io\/kubernetes\/cmd\/kubeadm\//,
    "the output of kubeadm",
  ),
  sign(
    "kubeadm",
    /kube-system[_/]etcd-|(?<![\w-])etcd-[\w.-]{1,253}_kube-system[_(]/,
    "the static pod kube-system/etcd-*",
  ),
  sign("kubeadm", /\/etc\/kubernetes\/bootstrap-kubelet\.conf|\b10-kubeadm\.conf/, "the kubelet's files of kubeadm"),
  sign("openshift-3", /\bopenshift v3\.\d|\/etc\/origin\/(?:master|node)\/|[_/]master-(?:etcd|api|controllers)-/, ""),
  sign("other", /\/var\/lib\/minikube\/|\/var\/snap\/|\/etc\/ssl\/etcd\/ssl\//, ""),
];

const ANY_SIGN = new RegExp(SIGNS.map(({ pattern }) => pattern.source).join("|"));
/** Later starts of etcd show in the member's facts. */
const LINES_MAX = 1000;
const LENGTH_MAX = 4096;

/** Collects the signs in the first lines of a file. */
export class SignReader {
  readonly signs = new Set<Sign>();
  private lines = 0;

  add(line: string): void {
    if (this.lines++ >= LINES_MAX) return;
    const text = line.slice(0, LENGTH_MAX).replace(/\x1b\[[\d;]{0,32}m/g, "");
    // A user's key can have any name.
    if (ANY_SIGN.test(text)) for (const found of signsIn(withoutPayload(text))) this.signs.add(found);
  }
}

function signsIn(text: string): Sign[] {
  return SIGNS.filter(({ pattern }) => pattern.test(text));
}

interface Source {
  readonly file: string;
  readonly facts: Facts;
  readonly signs: ReadonlySet<Sign>;
}

export function detectPlatform(logs: readonly Source[]): DetectedPlatform | undefined {
  const seen = new Set(logs.flatMap(signsOf));
  const found = SIGNS.filter((one) => seen.has(one));
  const has = (subject: Subject): boolean => found.some(({ of }) => of === subject);
  // The platform `openshift` is OpenShift 4.
  if (has("openshift-3")) return undefined;
  const candidates = new Map<Platform, string>();
  if (has("bitnami-image") && has("headless-service"))
    candidates.set("bitnami", "Bitnami's image and a headless service");
  for (const { of, from } of found) if (isPlatform(of) && !candidates.has(of)) candidates.set(of, from);
  // Others have such a static pod too, and an external etcd under systemd has kubeadm's certificates.
  const isAnother = (["other", "microk8s", "bitnami-image", "k3s-or-rke2"] as const).some(has);
  if ((candidates.size > 1 && !candidates.has("bitnami")) || isAnother) candidates.delete("kubeadm");
  const [only] = candidates;
  return only === undefined || candidates.size > 1 ? undefined : { id: only[0], from: only[1] };
}

/** What the input shows of a product whose commands are not those of its platform, or of an unknown platform. */
export type Product = "microk8s" | "dqlite" | "openshift-3" | "k3s-or-rke2";

export const UNSUPPORTED: Readonly<Partial<Record<Product, string>>> = {
  microk8s: "MicroK8s is not supported.",
  dqlite: "dqlite is not supported.",
};

export function productOf(logs: readonly Source[], platform: Platform | undefined): Product | undefined {
  const seen = new Set(logs.flatMap(signsOf).map(({ of }) => of));
  if (platform !== undefined) return platform === "k3s" && seen.has("dqlite") ? "dqlite" : undefined;
  return (["microk8s", "dqlite", "openshift-3", "k3s-or-rke2"] as const).find((product) => seen.has(product));
}

/** For logs without a platform: the sentence that asks for one, if etcd's own tools are probably the wrong ones. */
export function platformQuestion(logs: readonly Source[]): string | undefined {
  const has = (subject: Subject): boolean => logs.flatMap(signsOf).some(({ of }) => of === subject);
  if (has("openshift-3"))
    return "This comes from OpenShift 3, for which we have no steps. Follow its documentation where the next steps name a command or a path.";
  if (has("k3s-or-rke2"))
    return "This comes from K3s or RKE2, which manage etcd themselves. Diagnose it again with --platform k3s or --platform rke2, and follow those steps instead.";
  return has("bitnami-image")
    ? "This comes from Bitnami's image. If its Helm chart runs it, diagnose it again with --platform bitnami, and follow those steps instead."
    : undefined;
}

const isPlatform = (subject: Subject): subject is Platform => PLATFORMS.some((one) => one === subject);

function signsOf({ file, facts, signs }: Source): Sign[] {
  const { dataDirectory, serverCertificate, peerCertificate, peerUrls, distribution } = facts;
  const program = distribution === undefined ? "" : `${distribution}[1]`;
  const texts = [file, dataDirectory, serverCertificate, peerCertificate, peerUrls, program];
  return [...signs, ...texts.flatMap((text) => signsIn(text ?? ""))];
}
