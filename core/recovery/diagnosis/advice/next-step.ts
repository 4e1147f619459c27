/** The step that a report without a cause ends with. It changes nothing, and never fetches what the input has. */
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import type { Platform } from "../../../contract/diagnosis/platforms.ts";
import { argument } from "../../findings/index.ts";
import {
  configFile,
  dbDirectory,
  defaultDataDir,
  directoriesOf,
  evidenceStep,
  LOCATIONS,
  MANIFESTS,
  type Need as EtcdNeed,
  proceduresFor,
  PRODUCTS,
  sentences,
  step,
  talosctl,
} from "../../procedures/index.ts";
import type { Program } from "../logs/programs.ts";
import { isServer, usesKubeadm } from "./common.ts";
import { fetchLogs, FOR_KUBEADM, hasLog } from "./component-logs.ts";
import { adminKubeconfig, checkCertificates, checkKubeletCertificate } from "./control-plane.ts";

/** What the input has. */
interface Given {
  readonly platform: Platform | undefined;
  /** whose lines it has from `host` */
  readonly programs: ReadonlySet<Program>;
  /** It is too short to be a whole log. */
  readonly isExcerpt: boolean;
  readonly hasDirectory: boolean;
  /** where the evidence is */
  readonly host: string | undefined;
  readonly unit: string | undefined;
}

/** @returns undefined if the input has that evidence, or the platform has no way to get it */
type Fetcher = (given: Given) => FixStep | undefined;

const WITHOUT_KUBERNETES: readonly (Platform | undefined)[] = [undefined, "systemd", "bitnami", "compose"];

const showsKubernetes = ({ platform, programs }: Given): boolean =>
  !WITHOUT_KUBERNETES.includes(platform) || [...programs].some((program) => program !== "etcd");

const logsOf =
  (...wanted: Program[]): Fetcher =>
  (given) =>
    showsKubernetes(given) ? fetchLogs(wanted, given.programs, given.platform, given.host) : undefined;

const ofEtcd =
  (need: EtcdNeed): Fetcher =>
  ({ platform, host }) =>
    evidenceStep(need, platform, host);

const onShell =
  (text: string, command: string): Fetcher =>
  (given) =>
    proceduresFor(given).hasShell ? step(text, command) : undefined;

const withKubeadm =
  (text: string, command: string): Fetcher =>
  ({ platform }) =>
    usesKubeadm(platform) ? step(sentences(text, platform === undefined ? FOR_KUBEADM : ""), command) : undefined;

/** K3s and k0s log every component to one journal, so a few of its lines say little about etcd. */
const wholeJournal: Fetcher = ({ platform, isExcerpt, host }) => {
  if (!isExcerpt || (platform !== "k3s" && platform !== "k0s")) return undefined;
  const { text, command } = fetchLogs(["etcd"], new Set(), platform, host)!;
  return step(`The input is only an excerpt of the journal. ${text}`, command);
};

const etcdLog: Fetcher = (given) => {
  const { platform, programs, host } = given;
  if (hasLog("etcd", programs, platform)) return wholeJournal(given);
  // If the kubelet has not started etcd's pod, only the kubelet's log says why.
  const isPod = platform === "rke2" || (platform === undefined && showsKubernetes(given));
  return isPod ? logsOf("rke2", "etcd", "kubelet")(given) : evidenceStep("etcd-log", platform, host);
};

/** Without a platform, the command would be the one that fetched the input. */
const peerLogs: Fetcher = ({ platform }) => {
  if (platform === undefined) return undefined;
  const { text, command } = evidenceStep("etcd-log", platform, "OTHER_HOST");
  const each = "Do that for each of the other members. If there is none, diagnose this member's data directory.";
  return step(sentences(text, each), command);
};

/** openshift/openshift-ansible, roles/openshift_control_plane/files/scripts/docker/master-logs */
export const OPENSHIFT_3_LOGS = step(
  "This comes from OpenShift 3, for which we have no procedures. On a master of 3.10 or 3.11, save the logs of etcd and the API server as root. Then run `quorum-lab diagnose` on both files.",
  "/usr/local/bin/master-logs etcd etcd > etcd.log 2>&1\n/usr/local/bin/master-logs api api > api-server.log 2>&1",
);

const containers: Fetcher = (given) =>
  given.platform === "talos"
    ? step(
        "See which containers of the control plane run. `talosctl logs --kubernetes ID` prints the log of a container.",
        talosctl("NODE", "containers --kubernetes"),
      )
    : withKubeadm(
        "On a control-plane host, see which containers run. If all do, check the load balancer and the address in the error.",
        "crictl ps -a",
      )(given);

/** On Talos, the API server's log can be named only after a look at the containers. */
const controlPlaneLogs: Fetcher = (given) => {
  const logs = logsOf("rke2", "kubelet", "api-server", "etcd")(given);
  if (logs === undefined || given.platform !== "talos") return logs;
  const { text, command } = containers(given)!;
  return step(`${logs.text} ${text}`, `${logs.command}\n${command}`);
};

const CORRECT = "Correct what the error names.";

const serverSettings: Fetcher = ({ platform }) => {
  if (platform === "k0s") return step(`${CORRECT} This shows the flags of k0s.`, `systemctl cat ${LOCATIONS.k0s.unit}`);
  if (!isServer(platform)) return undefined;
  const command = `systemctl cat ${PRODUCTS[platform].unit}; cat ${configFile(platform)}`;
  return step(`${CORRECT} This shows the server's settings, which can include its token.`, command);
};

const FETCHERS = {
  "etcd-log": etcdLog,
  "peer-logs": peerLogs,
  members: ofEtcd("members"),
  alarms: ofEtcd("alarms"),
  "disk-latency": (given) => (proceduresFor(given).diskLatency ? ofEtcd("disk-latency") : etcdLog)(given),
  "data-directory": (given) =>
    given.hasDirectory
      ? undefined
      : step(
          "Find out whether the member's files are damaged: diagnose its data directory, or a copy of it.",
          `quorum-lab diagnose ${directoriesOf(given).join(" ")}`,
        ),
  "kernel-log": onShell(
    "On the member's host, see whether the kernel killed etcd, or reports errors of the disk.",
    "dmesg -T | grep -iE 'out of memory|killed process|i/o error'",
  ),
  ports: (given) =>
    onShell(
      `On ${given.host ?? "the member's host"}, see whether etcd listens. If it does, open the TCP ports 2379 and 2380 in that host's firewall and in the network. Otherwise diagnose its log.`,
      "ss -ltn '( sport = :2379 or sport = :2380 )'",
    )(given),
  "control-plane-logs": controlPlaneLogs,
  "pod-logs": (given) => (given.platform === "talos" ? containers(given) : logsOf("api-server", "etcd")(given)),
  "kubelet-log": logsOf("kubelet"),
  "runtime-log": logsOf("runtime"),
  "server-log": logsOf("k3s", "rke2", "k0s"),
  containers,
  "server-settings": serverSettings,
  "kubelet-settings": withKubeadm(
    `${CORRECT} This shows the kubelet's flags and its configuration. Then run \`systemctl restart kubelet\`.`,
    "systemctl cat kubelet; cat /var/lib/kubelet/kubeadm-flags.env /var/lib/kubelet/config.yaml",
  ),
  manifests: withKubeadm(
    `${CORRECT} This shows the flags of the static pods. A file in a flag must also be in one of the pod's volumes.`,
    `grep -e '- --' -e 'mountPath:' ${MANIFESTS}/kube-*.yaml`,
  ),
  "runtime-status": withKubeadm(
    `${CORRECT} containerd's settings are in /etc/containerd/config.toml, and its own databases in /var/lib/containerd.`,
    "systemctl status containerd --no-pager; df -h /var/lib/containerd",
  ),
  "unit-log": (given) =>
    onShell(
      "The input lacks the unit's own error. On that host, read the lines before its exit.",
      `journalctl -u ${argument(given.unit ?? "UNIT")} -n 200`,
    )(given),
  "unit-settings": (given) =>
    onShell(`${CORRECT} This shows the unit's settings.`, `systemctl cat ${argument(given.unit ?? "UNIT")}`)(given),
  // https://github.com/k3s-io/k3s/issues/2623 and https://github.com/k3s-io/k3s/issues/755
  "sqlite-files": ({ platform = "k3s" }) =>
    step(
      'Look at the database and its disk. "locked" means that writes wait too long for the disk. "malformed" means that the file is damaged: keep a copy of this directory, and restore it from a backup.',
      platform === "k3s" ? `ls -lh ${dbDirectory(defaultDataDir(platform))}; df -h ${defaultDataDir(platform)}` : "",
    ),
  "own-error": () => step(`${CORRECT} Then run the command again.`),
  kubeconfig: ({ platform }) => adminKubeconfig(platform),
  certificates: ({ platform }) => checkCertificates(platform),
  "kubelet-certificate": ({ platform }) => (usesKubeadm(platform) ? checkKubeletCertificate : undefined),
  "join-token": withKubeadm(
    "On a control-plane host, see whether the token exists and has not expired. If it is valid, check that the new node reaches the address in the error.",
    "kubeadm token list",
  ),
  // rancher/rke2-docs, docs/security/token.md
  "join-address": ({ platform }) =>
    step(
      "On this node, see whether the server answers. SERVER_URL is the node's `server` setting, for which an address of 127.0.0.1 in the error stands. If no certificate is printed, check the firewall and the load balancer, and diagnose that server's log.",
      platform === undefined || isServer(platform) ? "curl -k SERVER_URL/cacerts" : "",
    ),
  "disk-space": (given) =>
    onShell(
      "On that host, see which file system has no blocks or inodes left.",
      `df -h; df -i${isServer(given.platform) ? `; du -sh ${defaultDataDir(given.platform)}/*` : ""}`,
    )(given),
  "network-pods": () =>
    step("See whether the pods of a network add-on exist and run on that node.", "kubectl get pods -A -o wide"),
} satisfies Record<string, Fetcher>;

export type Need = keyof typeof FETCHERS;

/** @param needs the most useful comes first. The members' health is always left to ask for. */
export function nextStep(needs: readonly Need[], given: Given): FixStep {
  for (const need of needs) {
    const found: FixStep | undefined = FETCHERS[need](given);
    if (found !== undefined) return found;
  }
  return evidenceStep("members", given.platform);
}
