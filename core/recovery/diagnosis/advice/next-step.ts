/** The step that a report without a cause ends with. It changes nothing, and usually examines the host. */
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import type { Platform } from "../../../contract/diagnosis/platforms.ts";
import {
  defaultDataDir,
  directoriesOf,
  evidenceStep,
  examineStep,
  proceduresFor,
  sentences,
  step,
} from "../../procedures/index.ts";
import { hasDamagedDatabase } from "../logs/exit-verdict.ts";
import type { Exit } from "../logs/exits.ts";
import type { Observation } from "../logs/observation.ts";
import type { Product } from "../logs/platform.ts";
import type { Meaning } from "../logs/problems.ts";
import type { Program } from "../logs/programs.ts";
import { isServer, usesKubeadm } from "./common.ts";
import { fetchLogs } from "./component-logs.ts";
import { adminKubeconfig } from "./control-plane.ts";
import { productStep } from "./products.ts";

/** What the input has. */
export interface Given {
  readonly platform: Platform | undefined;
  readonly product: Product | undefined;
  /** whose lines it has */
  readonly programs: ReadonlySet<Program>;
  readonly hasDirectory: boolean;
}

const isExamined = (platform: Platform | undefined): boolean => proceduresFor({ platform }).log === undefined;

const CORRECT = "Correct what the error names.";
const OWN_ERROR = step(`${CORRECT} Then run the command again.`);
/** The user's own command failed, and the cluster may be healthy. */
const OWN_ERRORS: readonly (Meaning | undefined)[] = [
  "etcdctl-conflict",
  "authentication-refused",
  "api-not-found",
  "request-too-large",
  "preflight-failed",
  "other-program-crashed",
];

/** @returns undefined if the input has that evidence, or the platform has no way to get it */
type Fetcher = (given: Given, host: string | undefined) => FixStep | undefined;

const members: Fetcher = ({ platform }) => evidenceStep("members", platform);
const alarms: Fetcher = ({ platform }) => evidenceStep("alarms", platform);
const latency: Fetcher = ({ platform }, host) =>
  proceduresFor({ platform }).diskLatency && evidenceStep("disk-latency", platform, host);

const directory: Fetcher = (given) =>
  given.hasDirectory
    ? undefined
    : step(
        "Find out whether the member's files are damaged: diagnose its data directory, or a copy of it.",
        `quorum-lab diagnose ${directoriesOf(given).join(" ")}`,
      );

const peers: Fetcher = ({ platform }) => {
  if (isExamined(platform)) return examineStep(undefined, "the host of each of the other members");
  const { text, command } = evidenceStep("etcd-log", platform, "OTHER_HOST");
  const each = "Do that for each of the other members. If there is none, diagnose this member's data directory.";
  return step(sentences(text, each), command);
};

/** For the symptoms that an examination of one host cannot explain. */
const FETCHERS: Readonly<Partial<Record<Meaning, Fetcher>>> = {
  "member-exists": members,
  "reconfiguration-refused": members,
  "learner-behind": members,
  "unknown-peer": members,
  "endpoint-leads": members,
  "cluster-check-failed": members,
  "members-down": members,
  "database-large": alarms,
  "database-fragmented": alarms,
  "frequent-elections": latency,
  "large-response": latency,
  "slow-request": latency,
  "fatal-error": directory,
  "data-directory-not-empty": directory,
  "no-quorum": peers,
  "cluster-not-responding": peers,
  "disaster-recovery-off": peers,
  "kubeconfig-missing": ({ platform }) => adminKubeconfig(platform),
  "join-failed-at-server": ({ platform }) =>
    usesKubeadm(platform)
      ? step(
          "On a control-plane host, see whether the token exists and has not expired. If it is valid, check that the new node reaches the address in the error.",
          "kubeadm token list",
        )
      : undefined,
  "pod-network-not-ready": () =>
    step("See whether the pods of a network add-on exist and run on that node.", "kubectl get pods -A -o wide"),
};

/** What to look for, if the symptom shows that. */
const CHECKS: Readonly<Partial<Record<Meaning, string>>> = {
  "api-server-without-etcd":
    "Check the API server's --etcd-servers, that its names resolve, and that etcd answers there.",
  "connection-refused": "Check that etcd runs, and that the client has the right address, as in --etcd-servers.",
  "connection-timeout": "If etcd listens, open the TCP ports 2379 and 2380 in its host's firewall and in the network.",
  "api-server-unreachable": "Compare the answer of the load balancer's address with that of each API server behind it.",
  "api-server-untrusted": "If the control plane works, replace the client's kubeconfig.",
  "api-server-unauthorized": "If no certificate has expired, the client has an old copy of its kubeconfig.",
  "stopped-by-signal":
    "If nobody stopped etcd on purpose, look for failed probes in the kubelet's log, and compare the cgroup drivers of the kubelet and the runtime (SystemdCgroup).",
  "lease-lost": "If the API server and etcd run, suspect a slow disk.",
  "server-not-ready": "That server becomes ready only when a majority of the servers run etcd.",
  "server-unreachable":
    "Check the address in this node's `server` setting, the firewall, the load balancer, and that server.",
  // https://github.com/k3s-io/k3s/issues/2623 and https://github.com/k3s-io/k3s/issues/755
  "sqlite-error":
    '"locked" means that writes wait too long for the disk. "malformed" means that the file is damaged: keep a copy of server/db, and restore it from a backup.',
};

/** k3s-io/docs, docs/faq.md, and rancher/rke2-docs, docs/reference/logging.md */
function checkAfter(exit: Exit, { platform, product }: Given): string {
  const servers = isServer(platform) ? [platform] : product === "k3s-or-rke2" ? (["k3s", "rke2"] as const) : [];
  const paths = (end: string): string =>
    servers.map((server) => `${defaultDataDir(server)}/agent/containerd${end}`).join(" or ");
  if (hasDamagedDatabase(exit))
    return `containerd's databases are in ${paths("") || "its root directory, by default /var/lib/containerd"}. They have no data of etcd.`;
  if (exit.program === "runtime" && servers.length > 0)
    return `containerd's errors are in ${paths("/containerd.log")}.`;
  return exit.hasReason ? CORRECT : "";
}

/** @param isSymptom otherwise only an alarm, which etcd may not log, is left to ask a member for */
function hostStep({ platform, product, programs }: Given, host: string | undefined, isSymptom: boolean): FixStep {
  if (product === "k3s-or-rke2" && host === undefined) return productStep(product);
  if (isExamined(platform)) return examineStep(host, "a host of etcd or of the control plane");
  const need = !programs.has("etcd") ? "etcd-log" : isSymptom ? "members" : "alarms";
  return fetchLogs(platform!, programs, host) ?? evidenceStep(need, platform, host);
}

export function nextStep(observation: Observation | undefined, given: Given): FixStep {
  const { about, exit, host } = observation ?? {};
  const { product, programs } = given;
  if (product === "microk8s" || product === "dqlite") return productStep(product, exit?.unit);
  if (product === "openshift-3") return programs.has("etcd") ? members(given, host)! : productStep(product);
  if (OWN_ERRORS.includes(about) || (exit?.program === "kubectl" && exit.hasReason)) return OWN_ERROR;
  // The commands of K3s and RKE2 differ, and the examination finds out which of them it is.
  const special = product === undefined && about !== undefined ? FETCHERS[about]?.(given, host) : undefined;
  if (special !== undefined) return special;
  const { text, command } = hostStep(given, host, about !== undefined);
  return step(sentences(exit ? checkAfter(exit, given) : ((about && CHECKS[about]) ?? ""), text), command);
}
