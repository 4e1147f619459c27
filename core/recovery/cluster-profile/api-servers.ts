/** What the API servers' settings say about etcd, and where the control plane runs. */
import type { ControlPlaneProfile, EtcdService, MemberProfile, TlsFiles } from "../../contract/rehearsal/state.ts";
import { listAt, textAt } from "../../kubernetes/server/objects/kube-object.ts";
import {
  absolutePath,
  hostOf,
  isHost,
  isLoopback,
  plainUrls,
  printable,
  type Settings,
  urlsIn,
} from "../configuration/index.ts";
import type { Evidence, Provenance } from "./evidence.ts";
import type { Overrides } from "./overrides.ts";

const apiServersOf = ({ mirrored, configured }: Evidence): Settings[] =>
  [...mirrored, ...configured].filter(({ program }) => program === "kube-apiserver");

const nodeOf = ({ startedBy }: Settings): string => (startedBy?.kind === "pod" ? startedBy.node : "");

/** The client URLs that the API servers use, except on loopback. A learner serves no clients, so these are voters. */
export function clientEndpoints(evidence: Evidence): string[] {
  const urls = [
    ...plainUrls(listAt(evidence.kubeadm, "etcd.external.endpoints").map(String)),
    ...apiServersOf(evidence).flatMap(({ flags }) => urlsIn(flags.get("etcd-servers"))),
  ];
  return [...new Set(urls)].filter((url) => !isLoopback(hostOf(url)));
}

/** The files with which API servers connect to etcd. `node` is "" if it is not known which host has them. */
export function clientCertificates(evidence: Evidence): { readonly node: string; readonly files: TlsFiles }[] {
  const candidates = [
    ...apiServersOf(evidence).map((one) => ({
      node: nodeOf(one),
      paths: ["cafile", "certfile", "keyfile"].map((name) => one.flags.get(`etcd-${name}`)),
    })),
    {
      node: "",
      paths: ["caFile", "certFile", "keyFile"].map((name) => textAt(evidence.kubeadm, `etcd.external.${name}`)),
    },
  ];
  return candidates.flatMap(({ node, paths }) => {
    const [ca, cert, key] = paths.map(absolutePath);
    return ca === undefined || cert === undefined || key === undefined ? [] : { node, files: { ca, cert, key } };
  });
}

/** The flag's syntax is GROUP/RESOURCE#URL;URL, with commas between resources. */
export function reportOtherClusters(evidence: Evidence, notes: Provenance): void {
  for (const { flags } of apiServersOf(evidence))
    for (const entry of (flags.get("etcd-servers-overrides") ?? "").split(",")) {
      const [resource = "", servers = ""] = entry.split("#");
      const urls = plainUrls(servers.split(";"));
      if (urls.length === 0) continue;
      const cluster = resource === "/events" ? "events cluster" : `cluster for ${printable(resource)}`;
      notes.assumptions.add(
        `The separate ${cluster} at ${urls.join(", ")} (--etcd-servers-overrides) needs no recovery. This backup and this runbook do not cover it.`,
      );
    }
}

/** @returns no hosts if the backup does not show them */
export function apiServerHosts(evidence: Evidence): { readonly hosts: string[]; readonly from: string } {
  const { backup, nodes } = evidence;
  const usable = (hosts: string[]): string[] => [...new Set(hosts.filter((host) => isHost(host) && !isLoopback(host)))];
  // Each source can miss an API server, and one that keeps running during a restore serves stale data.
  const found = usable([
    ...apiServersOf(evidence).map(nodeOf),
    ...nodes.flatMap(({ name, isControlPlane }) => (isControlPlane ? name : [])),
  ]);
  if (found.length > 0) return { hosts: found, from: "the backup's nodes and mirror pods" };
  // An API server may advertise a load balancer's address, so the leases count only if nothing else does.
  const { records } = backup.database;
  const leases = `${backup.summary.prefixes[0]}/masterleases/`;
  const advertised = records.keys
    .filter((key) => key.startsWith(leases) && !records.at(key)!.deleted)
    .map((key) => key.slice(leases.length))
    .map((address) => nodes.find(({ addresses }) => addresses.includes(address))?.name ?? address);
  return { hosts: usable(advertised), from: "the addresses that the API servers advertise" };
}

export function controlPlaneOf(
  evidence: Evidence,
  overrides: Overrides,
  members: readonly MemberProfile[],
  service: EtcdService,
  notes: Provenance,
): ControlPlaneProfile | null {
  const [prefix] = evidence.backup.summary.prefixes;
  if (prefix === undefined) {
    if ((overrides.controlPlane ?? overrides.controlPlaneHosts) !== undefined)
      notes.conflicts.add(
        "Not used: what --set says about the control plane, because the backup has no Kubernetes objects.",
      );
    return null;
  }
  return {
    form: overrides.controlPlane ?? formOf(evidence, service, notes),
    hosts: overrides.controlPlaneHosts ?? hostsOf(evidence, members, notes),
    prefix: printable(prefix),
  };
}

function formOf(evidence: Evidence, service: EtcdService, notes: Provenance): ControlPlaneProfile["form"] {
  const [known, other] = new Set(apiServersOf(evidence).flatMap(({ startedBy }) => startedBy?.kind ?? []));
  const arePods = known === undefined ? service.form === "manifest" || evidence.kubeadm !== undefined : known === "pod";
  if (known === undefined && !arePods)
    notes.assumptions.add("kube-apiserver, kube-controller-manager, kube-scheduler and the kubelet are systemd units.");
  if (other !== undefined)
    notes.conflicts.add(
      `kube-apiserver is both a static pod and a unit. The ${known} is used; --set control-plane=${arePods ? "units" : "static-pods"} decides otherwise.`,
    );
  return arePods ? "static-pods" : "units";
}

function hostsOf(evidence: Evidence, members: readonly MemberProfile[], notes: Provenance): string[] {
  const { hosts, from } = apiServerHosts(evidence);
  if (hosts.length === 0) notes.assumptions.add("The API servers run on the members' hosts.");
  else notes.sources.add(`The control-plane hosts are from ${from}.`);
  // A machine must have one name in the runbook, also if --set has given a member's host another.
  const asMemberHost = (host: string): string => {
    const addresses = [host, ...(evidence.nodes.find(({ name }) => name === host)?.addresses ?? [])];
    return members.find(({ peerUrls }) => peerUrls.some((url) => addresses.includes(hostOf(url))))?.host ?? host;
  };
  return [...new Set(hosts.length > 0 ? hosts.map(asMemberHost).sort() : members.map(({ host }) => host))];
}
