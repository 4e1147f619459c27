/** The step that fetches a control plane's logs, on the platforms whose hosts `diagnose` cannot examine. */
import { quote } from "../../../base/text/shell-quote.ts";
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import type { Platform } from "../../../contract/diagnosis/platforms.ts";
import { LOCATIONS, POD_LOGS, sentences, step, talosctl } from "../../procedures/index.ts";
import type { Program } from "../logs/programs.ts";

interface LogSource {
  readonly program: Program;
  readonly file: string;
  /** It runs on the operator's computer, and prints the log. */
  readonly command: (host: string | undefined) => string;
}

function onHost(program: Program, file: string, command: string, user = "root"): LogSource {
  const remote = user === "root" ? command : `sudo sh -c "${command}"`;
  return { program, file, command: (host) => `ssh ${quote(`${user}@${host ?? "HOST"}`)} ${quote(remote)}` };
}

const kubelet = (user?: string): LogSource => onHost("kubelet", "kubelet.log", "journalctl -u kubelet -n 5000", user);
const pods = (program: Program, start: string): LogSource =>
  onHost(program, `${program}.tar`, `cd ${POD_LOGS} && tar -cf - ${start}*`, LOCATIONS.openshift.user);
const file = (program: Program, name: string): LogSource => onHost(program, name, `tail -n 5000 /var/log/${name}`);
const container = (program: Program, name: string): LogSource =>
  onHost(program, `${name}.log`, `docker logs --tail 5000 ${name} 2>&1`);
const service = (program: Program, name: string): LogSource => ({
  program,
  file: `${name}.log`,
  command: (host) => talosctl(quote(host ?? "NODE"), `logs ${name}`),
});

const SOURCES: Readonly<Partial<Record<Platform, readonly LogSource[]>>> = {
  // https://docs.siderolabs.com/talos/v1.14/configure-your-talos-cluster/images-container-runtime/static-pods
  talos: [service("kubelet", "kubelet"), service("etcd", "etcd"), service("runtime", "cri")],
  openshift: [kubelet("core"), pods("api-server", "openshift-kube-apiserver_"), pods("etcd", LOCATIONS.openshift.pod)],
  // rancher/rancher-docs, docs/troubleshooting/kubernetes-components
  rke1: [container("kubelet", "kubelet"), container("api-server", "kube-apiserver"), container("etcd", "etcd")],
  // kubernetes/kops, docs/operations/troubleshoot.md
  kops: [kubelet(), file("api-server", "kube-apiserver.log"), file("etcd", "etcd.log")],
};

/** On Talos, the API server's log can be named only after a look at the containers. */
const TALOS_CONTAINERS = step(
  "See which containers of the control plane run. `talosctl logs --kubernetes ID` prints the log of a container.",
  talosctl("NODE", "containers --kubernetes"),
);

/** @param given whose logs the input has @returns undefined if it has all, or the platform has no control plane */
export function fetchLogs(platform: Platform, given: ReadonlySet<Program>, host?: string): FixStep | undefined {
  const sources = SOURCES[platform]?.filter(({ program }) => !given.has(program)) ?? [];
  const more = platform === "talos" ? TALOS_CONTAINERS : undefined;
  if (sources.length === 0) return more;
  const text = sentences(
    `Fetch ${sources.length === 1 ? "this log" : "these logs"} from ${host ?? "the control-plane host that fails"}, and diagnose ${sources.length === 1 ? "it" : "them"}.`,
    sources.some(({ file }) => file.endsWith(".tar"))
      ? "If tar finds no directory, the kubelet has not started that pod."
      : "",
    more?.text ?? "",
  );
  const fetches = sources.map(({ file, command }) => `${command(host)} > ${file}`);
  const diagnosis = `quorum-lab diagnose ${sources.map(({ file }) => file).join(" ")}`;
  return step(text, [...fetches, diagnosis, ...(more ? [more.command] : [])].join("\n"));
}
