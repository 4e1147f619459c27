/** Recognizes ways of running etcd for which the runbook has no commands. */
import { etcdOf, type Evidence, type Provenance } from "./evidence.ts";
import { hostOf, plainUrls, printable } from "../configuration/index.ts";

/** A pod's name in a headless Service, such as etcd-0.etcd-headless.apps.svc.cluster.local. */
const POD_NAME =
  /\.svc(\.cluster\.local)?\.?$|^[^.]+\.[^.]+\.[^.]+\.svc\.|^[^.]+-\d+\.[^.]+-(headless|peer)(\.[^.]+)?$/;

/** @returns as `ClusterProfile.unsupportedLayout` */
export function unsupportedLayoutOf({ backup, mirrored, configured, workloads }: Evidence, notes: Provenance): string {
  const pod = backup.database.metadata.members
    .flatMap(({ peerUrls }) => plainUrls(peerUrls).map(hostOf))
    .find((host) => POD_NAME.test(host));
  const settings = etcdOf([...mirrored, ...configured]);
  // A cluster that was moved out of pods can still list its old members.
  if (settings.some(({ startedBy }) => startedBy?.kind === "unit") || etcdOf(mirrored).length > 0) return "";
  const [workload] = pod !== undefined || settings.every(({ startedBy }) => startedBy === undefined) ? workloads : [];
  if (workload !== undefined) {
    notes.sources.add(`etcd runs as ${workload.layout}, according to ${printable(workload.source)}.`);
    return workload.layout;
  }
  if (pod === undefined) return "";
  notes.sources.add(
    `etcd runs in pods, according to the peer address ${pod}. --set unit=NAME or --set manifest=PATH decides otherwise.`,
  );
  return /^[^.]+-\d+\./.test(pod) ? "a StatefulSet" : "an operator's pods";
}
