/** What the status bar may claim about a lab, without the words. Pure. */
import { isFailing } from "../../core/contract/control-plane/workloads.ts";
import type { LabState } from "../../core/contract/state.ts";
import { type ClusterStatus, clusterStatusOf } from "./cluster-status.ts";
import { hasControlPlane, runsKubernetes } from "./control-plane.ts";
import { isLive } from "./member-display.ts";
import { withUnlisted } from "./work.ts";

/** The user's pods: system namespaces and static pods are left out. A count is null if etcd's objects are not known. */
export interface PodFacts {
  /** They run on a host now, whatever etcd says. */
  readonly running: number;
  /** etcd says that they run, but their hosts do not run them. */
  readonly gone: number | null;
  /** the nodes of those pods */
  readonly goneFrom: readonly string[];
  /** They cannot be scheduled, or their containers fail. */
  readonly stuck: number | null;
  /** the replicas of the workloads, and the other pods that have not finished */
  readonly wanted: number | null;
}

export interface ObservedFacts {
  /** Whether a read with root's kubeconfig succeeds on `kubectlHost`; null without Kubernetes. */
  readonly kubectl: "works" | "fails" | "unknown" | null;
  /** the first host that is on and has that kubeconfig; "" if `kubectl` is not known */
  readonly kubectlHost: string;
  /** null without Kubernetes, and while the hosts' pods are not observed */
  readonly pods: PodFacts | null;
  /** Whether a majority of etcd's voters follows a leader, as a linearizable read requires. */
  readonly quorum: "yes" | "no" | "unknown";
  /** of the running members, such as NOSPACE */
  readonly alarms: readonly string[];
  readonly etcd: ClusterStatus;
}

const isOff = ({ faults }: LabState, host: string): boolean =>
  faults.some((fault) => fault.kind === "powered-off" && fault.host === host);

function hasWatchingKubelet(state: LabState, host: string): boolean {
  const { connections = [], embedded = [] } = state.controlPlane ?? {};
  const watching = connections.flatMap(({ from, watches }) => (watches > 0 ? from : []));
  return !isOff(state, host) && [...watching, ...embedded].some((one) => one.host === host && one.name === "kubelet");
}

function podFactsOf(state: LabState): PodFacts | null {
  const { stored: listed, running: onHosts } = state.controlPlane ?? {};
  if (onHosts === undefined || listed === undefined || listed === null) return null;
  const { stored, running } = withUnlisted({ stored: listed, running: onHosts });
  // Without nodes, the lab has not been able to read etcd yet.
  if (stored.nodes.length === 0 || stored.isPartial === true)
    return { running: running.length, gone: null, goneFrom: [], stuck: null, wanted: null };
  const uids = new Set(running.map(({ uid }) => uid));
  const synced = new Set(
    stored.nodes.flatMap(({ name, host, ready }) => (ready && hasWatchingKubelet(state, host) ? name : [])),
  );
  const unfinished = stored.pods.filter(({ phase }) => phase !== "Succeeded" && phase !== "Failed");
  const absent = unfinished.filter(({ uid }) => !uids.has(uid));
  // On a node that works, the host and etcd differ only for the moment in which a pod starts or stops.
  const gone = absent.filter(({ runs, node }) => runs && !synced.has(node));
  const stuck = absent.filter((pod) => !pod.runs && (pod.node === "" ? pod.reason !== "" : isFailing(pod)));
  // A Job's count is of completions, so its pods are counted instead.
  const scaled = stored.workloads.filter(({ kind }) => kind !== "Job");
  const owners = new Set(scaled.map(({ uid }) => uid));
  const replicas = scaled.reduce((sum, { owner, desired }) => sum + (owners.has(owner) ? 0 : desired), 0);
  return {
    running: running.length,
    gone: gone.length,
    goneFrom: [...new Set(gone.map(({ node }) => node))].sort(),
    stuck: stuck.length,
    wanted: replicas + unfinished.filter(({ owner, terminating }) => !owners.has(owner) && terminating !== true).length,
  };
}

function quorumOf({ members, mail }: LabState, etcd: ClusterStatus): ObservedFacts["quorum"] {
  if (etcd.members === 0) return "unknown";
  const silent = members.filter((one) => !isLive(one) && (one.process === "starting" || one.process === "running"));
  if (etcd.running.length + silent.length < etcd.majority) return "no";
  // Held messages may or may not be delivered. A majority of one needs no messages.
  if (mail.stepping && etcd.majority > 1) return "unknown";
  if (etcd.leader !== null) return "yes";
  // A new cluster is in term 1 until its first election.
  return etcd.term <= 1 ? "unknown" : "no";
}

export function factsOf(state: LabState): ObservedFacts {
  const etcd = clusterStatusOf(state);
  const quorum = quorumOf(state, etcd);
  const hasKubernetes = hasControlPlane(state) && runsKubernetes(state);
  const probed = state.controlPlane?.kubectl ?? null;
  // The members report at once, but the last request may be a few seconds old.
  const isOutdated = probed?.works === true && (quorum === "no" || isOff(state, probed.host));
  const kubectl = !hasKubernetes || isOutdated ? null : probed;
  return {
    kubectl: !hasKubernetes ? null : kubectl === null ? "unknown" : kubectl.works ? "works" : "fails",
    kubectlHost: kubectl?.host ?? "",
    pods: hasKubernetes ? podFactsOf(state) : null,
    quorum,
    alarms: [...new Set(state.members.filter(isLive).flatMap(({ raft }) => raft!.alarms))],
    etcd,
  };
}
