/** Whether a lab has a Kubernetes control plane, and its problems for the status bar. */
import { LEADS, type ComponentName } from "../../core/contract/control-plane/components.ts";
import { isComponent, type ComponentView } from "../../core/contract/members/state.ts";
import type { LabState } from "../../core/contract/state.ts";
import { headlineText as t, type ProblemText } from "../text/headline.ts";
import { sidesOf } from "./partition.ts";
import { virtualIpsOf } from "./virtual-ips.ts";

export interface ControlPlaneProblem {
  readonly title: string;
  /** What follows from it; "" if the title says enough. */
  readonly effect: string;
  readonly tone: "warn" | "bad";
}

/** An etcd cluster that has a leader. */
interface WorkingEtcd {
  readonly leader: string;
  /** The hosts whose members follow the leader, and the leader's host. */
  readonly serving: readonly string[];
}

/** The control plane stops in a different way without each of these. The worst comes first. */
const NEEDED = ["kube-apiserver", "haproxy", "kube-controller-manager", "kube-scheduler"] as const;
const ELECTED = ["kube-controller-manager", "kube-scheduler"] as const;
const STATIC_PODS = ["kube-apiserver", ...ELECTED] as const;

/** The API server's unit is installed on every host, so its service alone does not make a Kubernetes lab. */
export const hasControlPlane = ({ controlPlane, services }: LabState): boolean =>
  controlPlane !== undefined || services.some(({ name, pod }) => name === "kube-apiserver" && pod === true);

/** A host with one of these static pods should have all of them, so a pod whose manifest was removed counts as down. */
function withAbsent(parts: readonly ComponentView[]): ComponentView[] {
  const hosts = new Set(
    parts.filter(({ name, pod }) => pod === true && name.startsWith("kube-")).map(({ host }) => host),
  );
  const absent = [...hosts].flatMap((host) =>
    STATIC_PODS.filter((name) => !parts.some((part) => part.host === host && part.name === name)).map(
      (name): ComponentView => ({
        host,
        name,
        active: "inactive",
        detail: "",
        pod: true,
      }),
    ),
  );
  return [...parts, ...absent];
}

/** Unlike `hasControlPlane`, false again once the user has ended an experiment with the API server's unit. */
export const runsKubernetes = ({ services, controlPlane }: LabState): boolean =>
  services.some(({ name, active, pod, stoppedAt }) =>
    // A kubelet that has joined outlasts the API servers' manifests.
    name === "kubelet"
      ? active === "active" && controlPlane !== undefined
      : name === "kube-apiserver" && (pod === true || active !== "inactive" || stoppedAt !== undefined),
  );

/** Leaves out units that are installed, but were never used: as in production, a kubelet fails until its host joins. */
export function componentsInUse({ services, timeline, controlPlane }: LabState): ComponentView[] {
  const parts = withAbsent(services.filter(isComponent));
  return parts.filter(({ host, name, active, pod, stoppedAt }) => {
    if (pod === true || active === "active" || stoppedAt !== undefined) return true;
    const holdsLease = controlPlane?.leases.some(({ holderAt }) => holderAt?.host === host) === true;
    if (name === "kubelet") return holdsLease || parts.some((part) => part.host === host && part.pod === true);
    if (name !== "kube-apiserver" || active !== "inactive" || holdsLease) return true;
    return timeline.some((event) => event.what === "part-down" && event.host === host && event.peer === name);
  });
}

/** The nodes whose kubelets have not renewed their Leases. A kubelet writes the time of its own clock. */
function silentNodes({ controlPlane, faults }: LabState, now: number): string[] {
  const renewalOf = (node: string, written: number): number => {
    const skew = faults.find(({ kind, host }) => kind === "clock-skew" && host === node);
    // The Lease may be from before the clock was changed.
    return skew === undefined ? written : Math.max(written - skew.amount, skew.since);
  };
  return (controlPlane?.leases ?? [])
    .filter(({ namespace }) => namespace === "kube-node-lease")
    .filter(({ name, renewedAt, durationMs }) => renewalOf(name, renewedAt) + durationMs <= now)
    .map(({ name }) => name);
}

/** Whether the API server has connections only to members that do not follow the leader. */
export function lacksEtcd(
  { controlPlane }: LabState,
  host: string,
  { serving }: Pick<WorkingEtcd, "serving">,
): boolean {
  const own =
    controlPlane?.connections.filter(({ from }) => from.host === host && from.name === "kube-apiserver") ?? [];
  return own.length > 0 && !own.some(({ to }) => serving.includes(to.host));
}

/**
 * The worst problem comes first: what stops the whole cluster, then what affects some hosts, then a missing standby.
 * @param now wall ms
 */
export function controlPlaneProblems(state: LabState, etcd: WorkingEtcd, now: number): ControlPlaneProblem[] {
  const { faults, members, controlPlane } = state;
  const problems: ControlPlaneProblem[] = [];
  const add = (tone: ControlPlaneProblem["tone"], [title, effect = ""]: ProblemText): void => {
    if (!problems.some((known) => known.title === title)) problems.push({ title, effect, tone });
  };
  const parts = componentsInUse(state);
  const hindering = faults.filter(({ kind }) => kind === "component-paused" || kind === "component-isolated");
  const faultsOf = (name: ComponentName): typeof hindering => hindering.filter(({ part }) => part === name);
  const hosts = (name: ComponentName, runs: boolean): string[] =>
    parts.filter((part) => part.name === name && (part.active === "active") === runs).map(({ host }) => host);
  const working = (name: ComponentName): string[] =>
    hosts(name, true).filter((host) => !faultsOf(name).some((fault) => fault.host === host));
  const off = faults.filter(({ kind }) => kind === "powered-off").map(({ host }) => host);
  /** Only what no earlier problem has named. */
  const addDown = (name: ComponentName): void => {
    // A reopened lab can pause a component before it is ready.
    const named = [...off, ...faultsOf(name).flatMap(({ kind, host }) => (kind === "component-paused" ? host : []))];
    const down = hosts(name, false).filter((host) => !named.includes(host));
    if (down.length > 0 && (name === "kubelet" || hosts(name, true).length > 0)) add("warn", [t.down(name, down)]);
  };

  for (const name of NEEDED) {
    if (parts.some((part) => part.name === name) && working(name).length === 0) {
      const fault = faultsOf(name).at(-1);
      add("bad", [fault === undefined ? t.noneRuns(name) : t.fault(fault.text), t.without[name]]);
    }
  }
  const virtualIps = virtualIpsOf(state);
  // keepalived may only be installed so far.
  if (
    virtualIps.length === 0 &&
    controlPlane?.kubectl?.works === false &&
    parts.some(({ name }) => name === "keepalived")
  )
    add("bad", [t.noVirtualIp]);
  for (const { owners } of hosts("haproxy", true).length > 0 ? virtualIps : [])
    if (owners.length === 1 && hosts("haproxy", false).includes(owners[0]!) && !off.includes(owners[0]!))
      add("bad", [t.ownerLacksBalancer(owners[0]!)]);
  const withoutEtcd = working("kube-apiserver").filter((host) => lacksEtcd(state, host, etcd));
  const answering = working("kube-apiserver").filter((host) => !withoutEtcd.includes(host));
  if (withoutEtcd.length > 0 && answering.length === 0) add("bad", [t.lacksEtcd(withoutEtcd)]);
  const cutOff = sidesOf(
    members.map(({ host }) => host),
    faults,
  ).flatMap((side) => (side.includes(etcd.leader) ? [] : side));
  if (cutOff.length > 0) add("warn", t.partition(cutOff));
  for (const { address, owners } of virtualIps) if (owners.length > 1) add("warn", [t.contested(address, owners)]);
  if (off.length > 0) add("warn", t.poweredOff(off));
  addDown("kube-apiserver");
  for (const { text } of faultsOf("kube-apiserver")) add("warn", [t.fault(text)]);
  if (withoutEtcd.length > 0) add("warn", [t.lacksEtcd(withoutEtcd)]);
  const silent = silentNodes(state, now);
  if (silent.length > 0) add("warn", t.leaseExpired(silent));
  for (const { text } of hindering.toReversed()) add("warn", [t.fault(text)]);
  // Without a known holder, the component may have no leader election, or be a real program that reports none.
  const leaderless = ELECTED.filter(
    (name) =>
      hosts(name, true).length > 0 &&
      controlPlane?.leases.some(({ holderAt }) => holderAt?.name === name) &&
      !parts.some((part) => part.name === name && part.detail === LEADS),
  );
  if (leaderless.length > 0) add("warn", t.leaderless(leaderless));
  const stale = parts.filter(({ staleCaches }) => staleCaches === true).map(({ host }) => host);
  if (stale.length > 0) add("warn", t.staleCaches(stale));
  for (const name of ["kubelet", "haproxy", "keepalived", ...ELECTED] as const) addDown(name);
  if (faults.some(({ kind }) => kind === "controller-steps")) add("warn", t.stepMode);
  return problems;
}
