/** Where each platform keeps the logs of a control plane, and the step that fetches those that the input lacks. */
import { quote } from "../../../base/text/shell-quote.ts";
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import type { Platform } from "../../../contract/diagnosis/platforms.ts";
import { defaultDataDir, LOCATIONS, POD_LOGS, sentences, step, talosctl } from "../../procedures/index.ts";
import type { Program } from "../logs/programs.ts";

interface LogSource {
  /** whose lines it has */
  readonly programs: readonly Program[];
  readonly file: string;
  /** It runs on the operator's computer, and prints the log. */
  readonly command: (host: string | undefined) => string;
}

const COMPONENTS: readonly Program[] = ["api-server", "controller-manager", "scheduler"];

function onHost(programs: readonly Program[], file: string, command: string, user = "root"): LogSource {
  const remote = user === "root" ? command : `sudo sh -c "${command}"`;
  return { programs, file, command: (host) => `ssh ${quote(`${user}@${host ?? "HOST"}`)} ${quote(remote)}` };
}

const journal = (programs: readonly Program[], unit: string, user?: string): LogSource =>
  onHost(programs, `${unit}.log`, `journalctl -u ${unit} -n 5000`, user);
const pods = (programs: readonly Program[], start: string, user?: string): LogSource =>
  onHost(programs, `${programs[0]!}.tar`, `cd ${POD_LOGS} && tar -cf - ${start}*`, user);
const file = (program: Program, path: string): LogSource => onHost([program], `${program}.log`, `tail -n 5000 ${path}`);
const container = (program: Program, name: string): LogSource =>
  onHost([program], `${name}.log`, `docker logs --tail 5000 ${name} 2>&1`);
const service = (program: Program, name: string): LogSource => ({
  programs: [program],
  file: `${name}.log`,
  command: (host) => talosctl(quote(host ?? "NODE"), `logs ${name}`),
});

const KUBELET = journal(["kubelet"], "kubelet");
const CONTAINERD = journal(["runtime"], "containerd");
const STATIC_PODS = [pods(COMPONENTS, "kube-system_kube-"), pods(["etcd"], LOCATIONS.kubeadm.pod)];

/** A chart or a Compose file says nothing about a control plane. */
const SOURCES: Readonly<Record<Platform, readonly LogSource[]>> = {
  kubeadm: [KUBELET, ...STATIC_PODS, CONTAINERD],
  systemd: [KUBELET, STATIC_PODS[0]!, journal(["etcd"], LOCATIONS.systemd.unit), CONTAINERD],
  // k3s-io/docs, docs/faq.md
  k3s: [
    journal(["k3s", "etcd", "kubelet", ...COMPONENTS], LOCATIONS.k3s.unit),
    file("runtime", `${defaultDataDir("k3s")}/agent/containerd/containerd.log`),
  ],
  // rancher/rke2-docs, docs/reference/logging.md
  rke2: [
    journal(["rke2"], LOCATIONS.rke2.unit),
    file("kubelet", `${defaultDataDir("rke2")}/agent/logs/kubelet.log`),
    ...STATIC_PODS,
    file("runtime", `${defaultDataDir("rke2")}/agent/containerd/containerd.log`),
  ],
  k0s: [journal(["k0s", "etcd", "kubelet", "runtime", ...COMPONENTS], LOCATIONS.k0s.unit)],
  // https://docs.siderolabs.com/talos/v1.14/configure-your-talos-cluster/images-container-runtime/static-pods
  talos: [service("kubelet", "kubelet"), service("etcd", "etcd"), service("runtime", "cri")],
  openshift: [
    journal(["kubelet"], "kubelet", "core"),
    pods(COMPONENTS, "openshift-kube-apiserver_", "core"),
    pods(["etcd"], LOCATIONS.openshift.pod, "core"),
  ],
  // rancher/rancher-docs, docs/troubleshooting/kubernetes-components
  rke1: [container("kubelet", "kubelet"), container("api-server", "kube-apiserver"), container("etcd", "etcd")],
  // kubernetes/kops, docs/operations/troubleshoot.md
  kops: [KUBELET, file("api-server", "/var/log/kube-apiserver.log"), file("etcd", "/var/log/etcd.log")],
  bitnami: [],
  compose: [],
};

export const FOR_KUBEADM = "This is for kubeadm. For another platform, add --platform.";

const isAbout = ({ programs }: LogSource, some: Iterable<Program>): boolean =>
  [...some].some((program) => programs.includes(program));

/** Whether the input has the program's log, which on some platforms is part of another program's. */
export function hasLog(program: Program, given: ReadonlySet<Program>, platform: Platform | undefined): boolean {
  const sources = SOURCES[platform ?? "kubeadm"];
  return given.has(program) || sources.some((source) => isAbout(source, [program]) && isAbout(source, given));
}

/** @returns undefined if the input has all of these logs, or the platform has none */
export function fetchLogs(
  wanted: readonly Program[],
  given: ReadonlySet<Program>,
  platform: Platform | undefined,
  host: string | undefined,
): FixStep | undefined {
  // The pods of the other components are fetched for the API server's log, so only that log counts.
  const counted = [...given].filter((program) => program === "api-server" || !COMPONENTS.includes(program));
  const sources = SOURCES[platform ?? "kubeadm"].filter((one) => isAbout(one, wanted) && !isAbout(one, counted));
  if (sources.length === 0) return undefined;
  const text = sentences(
    `Fetch ${sources.length === 1 ? "this log" : "these logs"} from ${host ?? "the control-plane host that fails"}, and diagnose ${sources.length === 1 ? "it" : "them"}.`,
    sources.some(({ file }) => file.endsWith(".tar"))
      ? "If tar finds no directory, the kubelet has not started that pod."
      : "",
    platform === undefined ? FOR_KUBEADM : "",
  );
  const fetches = sources.map(({ file, command }) => `${command(host)} > ${file}`);
  return step(text, [...fetches, `quorum-lab diagnose ${sources.map(({ file }) => file).join(" ")}`].join("\n"));
}
