/** What a box in the picture says about its program. Pure. */
import { LEADS } from "../../../core/contract/control-plane/components.ts";
import type { Endpoint } from "../../../core/contract/control-plane/endpoint.ts";
import type { LabState } from "../../../core/contract/state.ts";
import type { ActiveFault } from "../../../core/contract/faults/state.ts";
import type { ClusterStatus } from "../../derive/cluster-status.ts";
import { marksOf } from "../../derive/fault-marks.ts";
import { memberLabel, roleOf } from "../../derive/member-display.ts";
import { healthOf } from "../../derive/member-health.ts";
import { directFaultsOf } from "../../derive/zones.ts";
import { pictureText } from "../../text/control-plane.ts";
import { isElection, leaseOf, remainingMs } from "./leases.ts";
import { isUnused, waitsForEtcd } from "./topology.ts";

export interface ProgramStatus {
  /** "idle": a standby, or a program whose health is not observed. */
  readonly tone: "good" | "warn" | "bad" | "idle";
  readonly state: string;
  readonly leads: boolean;
  /** The faults that `state` does not name. */
  readonly faults: string;
}

const t = pictureText.states;
/** The state names a pause, the links show a cut, and the host's frame says that it is off. */
const SHOWN_ELSEWHERE: readonly ActiveFault["kind"][] = ["paused", "cut", "powered-off"];

const VRRP_TONES: Readonly<Record<string, ProgramStatus["tone"]>> = { MASTER: "good", BACKUP: "idle" };

function etcdStatus(state: LabState, cluster: ClusterStatus | null, host: string): ProgramStatus {
  const member = state.members.find((one) => one.host === host);
  if (member === undefined) return { tone: "idle", state: "", leads: false, faults: "" };
  const { tone, problem } = healthOf(member, cluster);
  const isOwn = (fault: ActiveFault): boolean =>
    (fault.host === host || fault.to === host) && fault.part === undefined && !SHOWN_ELSEWHERE.includes(fault.kind);
  const kinds = new Map(
    directFaultsOf(state.faults)
      .filter(isOwn)
      .map((fault) => [fault.kind, fault]),
  );
  return {
    tone: tone === "faint" ? "idle" : tone,
    state: memberLabel(member),
    leads: roleOf(member) === "leader",
    faults: [problem, marksOf([...kinds.values()])].filter((words) => words !== "").join(", "),
  };
}

/** @returns undefined for a component that takes part in no election */
function isLeader({ controlPlane, services }: LabState, endpoint: Endpoint, now: number): boolean | undefined {
  const { host, name } = endpoint;
  if (name !== "kube-scheduler" && name !== "kube-controller-manager") return undefined;
  const service = services.find((one) => one.host === host && one.name === name);
  // An older recording has no Leases.
  if (controlPlane === undefined) return service?.detail === LEADS;
  const elections = controlPlane.leases.filter(isElection);
  const own = leaseOf(elections, endpoint);
  // After a restart, the Lease still names the earlier process of this host.
  if (own !== undefined) return remainingMs(own, now) > 0 && (service === undefined || service.detail === LEADS);
  return elections.some((lease) => lease.name === name) ? false : undefined;
}

export function statusOf(
  state: LabState,
  cluster: ClusterStatus | null,
  endpoint: Endpoint,
  now: number,
): ProgramStatus {
  const { host, name } = endpoint;
  if (name === "client") return { tone: "idle", state: t.clients, leads: false, faults: "" };
  if (name === "etcd") return etcdStatus(state, cluster, host);
  const own = state.services.find((one) => one.host === host && one.name === name);
  // An embedded component shares the process of its API server, and so its state.
  const part = own === undefined ? "kube-apiserver" : name;
  const service = own ?? state.services.find((one) => one.host === host && one.name === part);
  const faults = state.faults.filter((fault) => fault.host === host && (fault.part === name || fault.part === part));
  const leads = isLeader(state, endpoint, now);
  const status = (tone: ProgramStatus["tone"], words: string, named?: ActiveFault): ProgramStatus => ({
    tone,
    state: words,
    leads: leads === true,
    faults: marksOf(faults.filter((fault) => fault !== named && fault.part === name)),
  });
  if (service !== undefined && isUnused(state, service)) return status("idle", t.unused);
  if (service === undefined || service.active === "inactive") return status("bad", t.stopped);
  if (service.active === "failed") return status("bad", t.failed);
  const paused = faults.find(({ kind }) => kind === "component-paused");
  if (paused !== undefined) return status("warn", t.paused, paused);
  const isolated = faults.find(({ kind }) => kind === "component-isolated");
  if (isolated !== undefined) return status("warn", t.isolated, isolated);
  if (service.active === "activating") return status("warn", t.starting);
  // VRRP's own names, as in keepalived's log
  if (name === "keepalived") return status(VRRP_TONES[service.detail] ?? "warn", service.detail);
  if (name === "kube-apiserver" && waitsForEtcd(state, cluster, endpoint)) return status("warn", t.noEtcd);
  if (own?.staleCaches === true) return status("warn", t.staleCaches);
  const lease = leaseOf(state.controlPlane?.leases ?? [], endpoint);
  if (name === "kubelet" && lease !== undefined && remainingMs(lease, now) === 0) return status("warn", t.noLease);
  if (leads !== false) return status("good", leads === true ? t.leader : t.running);
  // A holder that cannot renew its Lease is no standby: it is about to exit.
  return lease === undefined || (own !== undefined && own.detail !== LEADS)
    ? status("idle", t.standby)
    : status("warn", t.noLease);
}
