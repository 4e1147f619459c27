/** Which programs and connections the picture of the control plane has. Pure. */
import { isComponent } from "../../../core/contract/components.ts";
import type { Endpoint } from "../../../core/contract/control-plane.ts";
import type { FaultKind, LabState, MemberView } from "../../../core/contract/state.ts";
import { clusterMembersOf } from "../../derive/cluster-status.ts";
import { hasNoEtcd } from "../../derive/member-display.ts";
import { hostGroupsOf } from "../../derive/zones.ts";

export type ProgramName = Endpoint["name"];

export interface HostColumn {
  readonly host: string;
  /** "" if the host is in no zone. */
  readonly zone: string;
  /** In reading order. */
  readonly programs: readonly ProgramName[];
}

export interface Link {
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly watches: number;
  /** "embedded": no connection, because `from` runs in the process of `to`. "cut": it carries nothing. */
  readonly kind: "open" | "embedded" | "cut";
}

const ORDER = ["kube-controller-manager", "kube-scheduler", "kubelet", "haproxy", "kube-apiserver", "etcd"] as const;

/** Clients come and go, so all of them share one box. */
export const CLIENTS: Endpoint = { host: "", name: "client" };

export const keyOf = ({ host, name }: Endpoint): string => (name === "client" ? "clients" : `${host}-${name}`);
export const isSame = (a: Endpoint | null, b: Endpoint): boolean => a !== null && keyOf(a) === keyOf(b);
export const linkKey = (from: Endpoint, to: Endpoint): string => `${keyOf(from)} ${keyOf(to)}`;

/** The hosts of a zone are adjacent. */
export function columnsOf(state: LabState): HostColumn[] {
  const { members, services, controlPlane } = state;
  const inCluster = clusterMembersOf(state);
  // An etcd that is only installed would look like a member that is down.
  const hasEtcd = (member: MemberView): boolean =>
    !hasNoEtcd(member) && (member.id !== "" || member.process !== "stopped" || inCluster.includes(member));
  const components = [...services.filter(isComponent), ...(controlPlane?.embedded ?? [])];
  const order = hostGroupsOf(members).flatMap(({ hosts }) => hosts);
  return members
    .toSorted((a, b) => order.indexOf(a.host) - order.indexOf(b.host))
    .map((member) => ({
      host: member.host,
      zone: member.zone ?? "",
      programs: ORDER.filter((name) =>
        name === "etcd" ? hasEtcd(member) : components.some((one) => one.host === member.host && one.name === name),
      ),
    }));
}

export function linksOf({ controlPlane, faults, services }: LabState): Link[] {
  const has = (kind: FaultKind, { host, name }: Endpoint): boolean =>
    faults.some((fault) => fault.kind === kind && fault.host === host && (fault.part ?? "etcd") === name);
  const runs = ({ host, name }: Endpoint): boolean =>
    services.some((one) => one.host === host && one.name === name && one.active === "active");
  const links = new Map<string, Link>();
  for (const { from, to, watches, lost = false } of controlPlane?.connections ?? []) {
    if (lost && !runs(from)) continue;
    const key = linkKey(from, to);
    const isIsolated = has("component-isolated", from) || has("component-isolated", to);
    const kind = lost || isIsolated || has("paused", to) || has("component-paused", to) ? "cut" : "open";
    links.set(key, { from, to, watches: watches + (links.get(key)?.watches ?? 0), kind });
  }
  for (const from of controlPlane?.embedded ?? []) {
    const to: Endpoint = { host: from.host, name: "kube-apiserver" };
    links.set(linkKey(from, to), { from, to, watches: 0, kind: "embedded" });
  }
  return [...links.values()];
}
