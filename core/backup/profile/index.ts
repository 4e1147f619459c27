/** Describes the cluster that a backup came from: from the backup where it can, else from --config, else by defaults. */
import { type ClusterProfile, type Distribution, DISTRIBUTION_NAMES, isVendor } from "../../contract/rehearsal.ts";
import { at, isPlainObject, textAt } from "../../kubernetes/server/objects/kube-object.ts";
import type { Backup } from "../backup.ts";
import type { Task } from "../task.ts";
import { collectEvidence, etcdOf, type Evidence, Provenance } from "./evidence.ts";
import { membersOf } from "./members.ts";
import { controlPlaneOf, manifestService, unitService } from "./service.ts";
import { printable } from "./values.ts";
import { detectVendor } from "./vendor.ts";

export interface ProfileOptions extends Task {
  /** as for `check` */
  readonly configPaths?: readonly string[] | undefined;
  /** replaces the detection */
  readonly distribution?: Distribution | undefined;
}

/** None of these names a file or an address, or can hold a secret. */
const TUNING_FLAGS = new Map<string, RegExp>([
  ...[
    "election-timeout",
    "heartbeat-interval",
    "max-request-bytes",
    "max-snapshots",
    "max-txn-ops",
    "max-wals",
    "quota-backend-bytes",
    "snapshot-count",
  ].map((name) => [name, /^\d{1,15}$/] as const),
  ["auto-compaction-mode", /^(periodic|revision)$/],
  ["auto-compaction-retention", /^(\d{1,9}[hms]?){1,3}$/],
  ["pre-vote", /^(true|false)$/],
]);

/** @throws BackupError if one of `configPaths` cannot be read */
export async function detectProfile(backup: Backup, options: ProfileOptions = {}): Promise<ClusterProfile> {
  const evidence = await collectEvidence(backup, options.configPaths ?? [], options);
  const notes = new Provenance();
  const distribution = options.distribution ?? distributionOf(evidence, notes);
  const isStaticPod = distribution === "kubeadm";
  // A vendor's procedure uses neither etcd's service nor its files, so nothing is assumed about them.
  const details = isVendor(distribution) ? new Provenance() : notes;
  const members = membersOf(evidence, isStaticPod, notes, details);
  const service = isStaticPod ? manifestService(evidence, details) : unitService(evidence, details);
  const controlPlane = controlPlaneOf(evidence, members, service, details);
  for (const { source } of etcdOf([...evidence.mirrored, ...evidence.configured]))
    notes.sources.add(`etcd's settings are from ${printable(source)}.`);
  for (const problem of evidence.configProblems) notes.assumptions.add(`This was not used: ${printable(problem)}.`);
  if (new Set(members.map(({ host }) => host)).size < members.length)
    notes.assumptions.add("Each member has a host of its own, although several have the same address in the backup.");
  return {
    distribution,
    etcdVersion: versionOf(evidence, notes),
    members,
    service,
    flags: tuningFlags(evidence),
    controlPlane,
    learners: [],
    unsupportedLayout: "",
    identity: { uid: "", memberIds: [] },
    dependents: [],
    conflicts: [],
    sources: [...notes.sources],
    assumptions: [...notes.assumptions],
  };
}

function distributionOf(evidence: Evidence, notes: Provenance): Distribution {
  const detected = detectVendor(evidence);
  if (detected !== undefined) {
    notes.sources.add(`${DISTRIBUTION_NAMES[detected.vendor]} was detected from ${detected.from}.`);
    return detected.vendor;
  }
  const known = etcdOf([...evidence.mirrored, ...evidence.configured]);
  if (known.length > 0) return known[0]!.startedBy?.kind === "pod" ? "kubeadm" : "systemd";
  if (evidence.kubeadm === undefined) return "systemd";
  const isExternal = at(evidence.kubeadm, "etcd.external") !== undefined;
  notes.sources.add(`etcd is ${isExternal ? "external" : "stacked"}, according to the ConfigMap kubeadm-config.`);
  return isExternal ? "systemd" : "kubeadm";
}

/** An image tag counts only if it matches the data: a mirror pod can be older or newer than the cluster version. */
function versionOf({ backup, mirrored, configured, kubeadm }: Evidence, notes: Provenance): string {
  const minor = backup.summary.etcdVersion;
  const tags = [
    ...etcdOf([...mirrored, ...configured]).map(({ version }) => version),
    /^v?(\d+\.\d+\.\d+)/.exec(textAt(kubeadm, "etcd.local.imageTag"))?.[1] ?? "",
  ];
  const tag = tags.find((one) => one !== "" && (minor === "" || one.startsWith(`${minor}.`)));
  if (tag === undefined && minor === "") notes.assumptions.add("etcd's version is 3.5. The backup does not store it.");
  return tag ?? (minor || "3.5");
}

function tuningFlags({ mirrored, configured, kubeadm }: Evidence): Record<string, string> {
  // A map up to kubeadm's v1beta3, and a list since.
  const extra = at(kubeadm, "etcd.local.extraArgs");
  const fromKubeadm = Array.isArray(extra)
    ? extra.map((one) => [textAt(one, "name"), at(one, "value")] as const)
    : Object.entries(isPlainObject(extra) ? extra : {});
  const flags = [
    ...etcdOf(configured).flatMap((one) => [...one.flags]),
    ...fromKubeadm,
    ...etcdOf(mirrored).flatMap((one) => [...one.flags]),
  ];
  return Object.fromEntries(
    flags
      .map(([name, value]) => [name, String(value)] as const)
      .filter(([name, value]) => TUNING_FLAGS.get(name)?.test(value)),
  );
}
