/** Which programs and connections the picture of the control plane has. Pure. */
import type { Endpoint } from "../../../core/contract/control-plane/endpoint.ts";
import type { LabState } from "../../../core/contract/state.ts";
import type { FaultKind } from "../../../core/contract/faults/state.ts";
import { isComponent, type MemberView, type ServiceView } from "../../../core/contract/members/state.ts";
import { type ClusterStatus, clusterMembersOf, follows } from "../../derive/cluster-status.ts";
import { componentsInUse, lacksEtcd } from "../../derive/control-plane.ts";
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
  /**
   * embedded: no connection, because `from` runs in the process of `to`. cut: no connection can be made. failing: a
   * connection can be made, but requests fail or get no answer.
   */
  readonly kind: "open" | "embedded" | "cut" | "failing";
}

/** The link between the etcd members of two hosts. */
export interface PeerLink {
  readonly hosts: readonly [string, string];
  /** down: a member does not run, or is paused */
  readonly kind: "open" | "cut" | "down";
}

const ORDER = [
  "kube-controller-manager",
  "kube-scheduler",
  "kubelet",
  "haproxy",
  "kube-apiserver",
  "keepalived",
  "etcd",
] as const;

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
  // Beside API servers that run as static pods, a unit that was never started is only noise.
  const hasPods = services.some(({ name, pod }) => name === "kube-apiserver" && pod === true);
  const used = services.filter((service) => !hasPods || service.name !== "kube-apiserver" || !isUnused(state, service));
  const components = [...used.filter(isComponent), ...(controlPlane?.embedded ?? [])];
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

/** The units of the API server and the kubelet are installed on every host, also where nobody has ever used them. */
export function isUnused(state: LabState, { host, name }: ServiceView): boolean {
  return !componentsInUse(state).some((one) => one.host === host && one.name === name);
}

/** Whether etcd has no leader, or the API server has only connections to members that do not follow the leader. */
export function waitsForEtcd(state: LabState, cluster: ClusterStatus | null, { host }: Endpoint): boolean {
  if (cluster === null) return false;
  const { leader } = cluster;
  return (
    leader === null ||
    lacksEtcd(state, host, { serving: state.members.filter((one) => follows(one, leader)).map((one) => one.host) })
  );
}

const areCut = ({ faults }: LabState, a: string, b: string): boolean =>
  faults.some(({ kind, host, to }) => kind === "cut" && ((host === a && to === b) || (host === b && to === a)));

export function linksOf(state: LabState, cluster: ClusterStatus | null): Link[] {
  const { controlPlane, faults, services, members } = state;
  const has = (kind: FaultKind, { host, name }: Endpoint): boolean =>
    faults.some((fault) => fault.kind === kind && fault.host === host && (fault.part ?? "etcd") === name);
  const runs = ({ host, name }: Endpoint): boolean =>
    name === "etcd"
      ? members.some((one) => one.host === host && (one.process === "running" || one.process === "paused"))
      : services.some((one) => one.host === host && one.name === name && one.active === "active");
  const links = new Map<string, Link>();
  for (const { from, to, watches, lost = false } of controlPlane?.connections ?? []) {
    if (from.name !== "client" && !runs(from)) continue;
    const key = linkKey(from, to);
    // A partition spares the terminal, so that the user can still look at the cluster.
    const isApart = from.name !== "client" && areCut(state, from.host, to.host);
    const isCut = !runs(to) || has("component-isolated", from) || has("component-isolated", to) || isApart;
    const server = [from, to].find(({ name }) => name === "kube-apiserver");
    const fails =
      lost ||
      has("paused", to) ||
      has("component-paused", to) ||
      (server !== undefined && waitsForEtcd(state, cluster, server));
    links.set(key, {
      from,
      to,
      watches: watches + (links.get(key)?.watches ?? 0),
      kind: isCut ? "cut" : fails ? "failing" : "open",
    });
  }
  for (const from of controlPlane?.embedded ?? []) {
    const to: Endpoint = { host: from.host, name: "kube-apiserver" };
    links.set(linkKey(from, to), { from, to, watches: 0, kind: "embedded" });
  }
  return [...links.values()];
}

/** A member that has not run since the lab was opened has no known cluster. */
export function peerLinksOf(state: LabState): PeerLink[] {
  const members = clusterMembersOf(state);
  return members.flatMap((a, at) =>
    members
      .slice(at + 1)
      .filter((b) => a.clusterId === b.clusterId || a.clusterId === "" || b.clusterId === "")
      .map((b): PeerLink => {
        const isDown = a.process !== "running" || b.process !== "running";
        return { hosts: [a.host, b.host], kind: areCut(state, a.host, b.host) ? "cut" : isDown ? "down" : "open" };
      }),
  );
}
