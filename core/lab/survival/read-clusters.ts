/** Groups a lab's etcd processes into clusters, by the membership that they report. */
import type { Member as ListedMember } from "../../base/proto/gen/etcdserverpb.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import type { EtcdProcess } from "./etcd-processes.ts";
import { type Apiserver, type Cluster, type Layout, type Member, memberAt, type Place, type Target } from "./layout.ts";
import { targetOf } from "./places.ts";

interface Sources {
  readonly hosts: readonly SimulatedHost[];
  readonly processes: readonly EtcdProcess[];
  readonly apiservers: readonly Apiserver[];
  /** hosts on which writing to the disk fails */
  readonly failingDisks: readonly string[];
}

const leads = ({ id, leader }: EtcdProcess): boolean => id !== "" && id === leader;

/**
 * The process with the newest membership of each cluster. --force-new-cluster keeps the cluster ID, so leaders that
 * list different members have different clusters.
 */
function reportersOf(processes: readonly EtcdProcess[]): EtcdProcess[] {
  const idsOf = ({ membership }: EtcdProcess): string => membership!.members.map(({ ID }) => ID).join();
  const reporters: EtcdProcess[] = [];
  for (const process of processes
    .filter(({ membership, state }) => membership !== undefined && state === "serving")
    .sort((a, b) => Number(leads(b)) - Number(leads(a)) || b.commit - a.commit || b.term - a.term)) {
    const related = reporters.filter(
      ({ membership }) => membership!.header?.clusterId === process.membership!.header?.clusterId,
    );
    if (related.length === 0 || (leads(process) && related.every((other) => idsOf(other) !== idsOf(process))))
      reporters.push(process);
  }
  return reporters;
}

function memberOf(listed: ListedMember, reporter: EtcdProcess, { hosts, processes, failingDisks }: Sources): Member {
  const { isLearner } = listed;
  const placesOf = (urls: readonly string[]): Place[] =>
    urls.flatMap((url) => targetOf(hosts, reporter.host, url) ?? []);
  const [peer] = placesOf(listed.peerURLs);
  const id = idHex(listed.ID);
  const atPeerUrl = processes.find(({ host, ports }) => host.name === peer?.host && ports.includes(peer.port));
  // The peer URL may lead through a proxy.
  const process = atPeerUrl ?? processes.find((one) => one.id === id);
  if (process === undefined) {
    const host = peer?.host ?? hosts.find(({ member }) => member.id === id)?.name ?? "";
    const ports = placesOf(listed.clientURLs).map(({ port }) => port);
    return { host, ports, isLearner, state: host === "" ? "unknown" : "down" };
  }
  const [host, ports] = [process.host.name, process.ports];
  if (process.state === "starting") return { host, ports, isLearner, state: "unknown" };
  if (process.state === "paused") return { host, ports, isLearner, state: "down" };
  // Another member has taken its place, so the ports are not this member's.
  if (process.id !== id) return { host, ports: [], isLearner, state: "down" };
  const isHealthy = process.leader !== "" && process.leader === reporter.leader && !failingDisks.includes(host);
  return { host, ports, isLearner, state: isHealthy ? "up" : "doubtful" };
}

/** The table is about the cluster that the API servers use. Without API servers, it is about the largest cluster. */
export function readClusters(sources: Sources): Pick<Layout, "etcd" | "otherClusters"> {
  const { processes, apiservers } = sources;
  const isAmong = (cluster: Cluster, targets: readonly Target[]): boolean =>
    targets.some((target) => target !== null && memberAt(cluster, target) !== undefined);
  const main = apiservers.flatMap(({ etcd }) => etcd);
  const overrides = apiservers.flatMap((one) => one.overrides.flatMap(({ etcd }) => etcd));
  const found = reportersOf(processes).map((reporter) => {
    const members = reporter.membership!.members.map((listed) => memberOf(listed, reporter, sources));
    const cluster = { members: members.sort((a, b) => a.host.localeCompare(b.host)), alarms: reporter.alarms };
    const rank = isAmong(cluster, main) ? 2 : Number(reporter.isHostMember && !isAmong(cluster, overrides));
    return { cluster, rank };
  });
  found.sort((a, b) => b.rank - a.rank || b.cluster.members.length - a.cluster.members.length);
  const clusters = found.map(({ cluster }) => cluster);
  if ((found[0]?.rank ?? 0) > 0) return { etcd: clusters[0]!, otherClusters: clusters.slice(1) };
  const isExplained = ({ host, ports, state }: EtcdProcess): boolean =>
    state === "paused" ||
    clusters.some((cluster) => ports.some((port) => memberAt(cluster, { host: host.name, port }) !== undefined));
  return { etcd: processes.every(isExplained) ? "none" : "unknown", otherClusters: clusters };
}
