/** Describes the cluster that a backup came from: by --set, then the backup and --config, and then by defaults. */
import type { ClusterProfile } from "../../contract/rehearsal/state.ts";
import { type Distribution, DISTRIBUTION_NAMES, isVendor } from "../../contract/diagnosis/distributions.ts";
import { at, isPlainObject, textAt } from "../../kubernetes/server/objects/kube-object.ts";
import { type Backup, detectVendor, PkiLayout } from "../backup/index.ts";
import type { Task } from "../etcd-files/index.ts";
import { controlPlaneOf, reportOtherClusters } from "./api-servers.ts";
import { dependentsOf } from "./dependents.ts";
import { collectEvidence, etcdOf, type Evidence, Provenance } from "./evidence.ts";
import { identityOf } from "./identity.ts";
import { unsupportedLayoutOf } from "./layout.ts";
import { listMembers, reportUnlisted } from "./member-list.ts";
import { describeMembers } from "./members.ts";
import { type Overrides, parseOverrides } from "./overrides.ts";
import { selectSettings } from "./selection.ts";
import { manifestService, unitService } from "./service.ts";
import { printable } from "../configuration/index.ts";
import { vendorFactsOf } from "./vendor-facts.ts";

export interface ProfileOptions extends Task {
  /** as for `check` */
  readonly configPaths?: readonly string[] | undefined;
  /** replaces the detection */
  readonly distribution?: Distribution | undefined;
  /** the values of --set, each `[MEMBER:]KEY=VALUE` */
  readonly overrides?: readonly string[] | undefined;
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

/** A directory such as /etc/kubernetes has many files that are not about etcd. */
const UNUSED_NAMES_MAX = 10;

/**
 * @throws OverrideError; BackupError if one of `configPaths` cannot be read, or the evidence conflicts and only an
 *   option can decide
 */
export async function detectProfile(backup: Backup, options: ProfileOptions = {}): Promise<ClusterProfile> {
  const overrides = parseOverrides(options.overrides ?? []);
  const notes = new Provenance();
  const chosen = chosenDistribution(options.distribution, overrides, notes);
  const collected = await collectEvidence(backup, options.configPaths ?? [], options);
  const isKnownPod = chosen === undefined || isVendor(chosen) ? undefined : chosen === "kubeadm";
  const evidence = selectSettings(collected, overrides, isKnownPod, notes);
  const distribution = chosen ?? distributionOf(evidence, notes);
  const unsupportedLayout = chosen === undefined ? unsupportedLayoutOf(evidence, notes) : "";
  const isStaticPod = distribution === "kubeadm";
  // The runbook then uses neither etcd's service nor its files, so nothing is assumed about them.
  const details = isVendor(distribution) || unsupportedLayout !== "" ? new Provenance() : notes;
  const isExternal = distribution === "systemd" || at(evidence.kubeadm, "etcd.external") !== undefined;
  const listed = listMembers(
    evidence,
    overrides,
    unsupportedLayout !== "" ? "pods" : isExternal ? "hosts" : "nodes",
    notes,
  );
  const { members, learners } = describeMembers(evidence, listed, overrides, isStaticPod, notes, details);
  const service = (isStaticPod ? manifestService : unitService)(evidence, overrides, details);
  const controlPlane = controlPlaneOf(evidence, overrides, members, service, details);
  if (overrides.members === undefined) reportUnlisted(evidence, [...members, ...learners], notes);
  reportOtherClusters(evidence, notes);
  reportFiles(evidence, notes);
  const decided = new Set(options.overrides?.map((one) => printable(one.split("=")[0]!)));
  if (decided.size > 0) notes.sources.add(`--set decided ${[...decided].join(", ")}.`);
  return {
    distribution,
    etcdVersion: versionOf(evidence, overrides, notes),
    members,
    learners,
    service,
    unsupportedLayout,
    identity: identityOf(backup),
    dependents: dependentsOf(backup, notes),
    flags: tuningFlags(evidence),
    controlPlane,
    ...(isVendor(distribution) && { vendor: vendorFactsOf(distribution, evidence, notes) }),
    ...(await kubeadmFactsOf(evidence, options)),
    sources: [...notes.sources],
    conflicts: [...notes.conflicts],
    assumptions: [...notes.assumptions],
  };
}

/** What the options say. --set is the more specific one, but a vendor's procedure has no use for a unit or manifest. */
function chosenDistribution(
  named: Distribution | undefined,
  { isStaticPod }: Overrides,
  notes: Provenance,
): Distribution | undefined {
  if (isStaticPod === undefined) return named;
  const implied = isStaticPod ? "kubeadm" : "systemd";
  const chosen = named !== undefined && isVendor(named) ? named : implied;
  if (named !== undefined && named !== implied)
    notes.conflicts.add(
      `--distribution says ${named}, but --set implies ${implied}. The runbook is for ${DISTRIBUTION_NAMES[chosen]}.`,
    );
  return chosen;
}

function distributionOf(evidence: Evidence, notes: Provenance): Distribution {
  const detected = detectVendor(evidence);
  if (detected !== undefined) {
    notes.sources.add(`${DISTRIBUTION_NAMES[detected.vendor]} was detected from ${detected.from}.`);
    return detected.vendor;
  }
  const known = etcdOf([...evidence.mirrored, ...evidence.configured]);
  const isExternal = at(evidence.kubeadm, "etcd.external") !== undefined;
  if (known.some(({ startedBy }) => startedBy?.kind === "pod")) return "kubeadm";
  if (known.length > 0 && at(evidence.kubeadm, "etcd.local") !== undefined)
    notes.conflicts.add(
      `etcd is a static pod according to the ConfigMap kubeadm-config, but not according to ${printable(known[0]!.source)}, which is used. --set manifest=PATH decides otherwise.`,
    );
  if (known.length > 0 || evidence.kubeadm === undefined) return "systemd";
  notes.sources.add(`etcd is ${isExternal ? "external" : "stacked"}, according to the ConfigMap kubeadm-config.`);
  return isExternal ? "systemd" : "kubeadm";
}

function reportFiles(
  { mirrored, configured, configProblems, unusedFiles, workloads }: Evidence,
  notes: Provenance,
): void {
  for (const { source, parts = [] } of etcdOf([...mirrored, ...configured]))
    notes.sources.add(`etcd's settings are from ${[source, ...parts].map(printable).join(" and ")}.`);
  const unused = (text: string): void => void notes.assumptions.add(`This was not used: ${text}.`);
  for (const problem of configProblems) unused(printable(problem));
  const rest: string[] = [];
  for (const { source, named } of unusedFiles) {
    const layout = workloads.find((one) => one.source === source)?.layout;
    if (layout !== undefined) unused(`${printable(source)}: the settings of ${layout} are not read`);
    else if (named) unused(`${printable(source)}: it has no settings of etcd or the API server, and no certificate`);
    else rest.push(printable(source));
  }
  const more = rest.length > UNUSED_NAMES_MAX ? ` and ${rest.length - UNUSED_NAMES_MAX} more` : "";
  if (rest.length > 0)
    unused(
      `${rest.slice(0, UNUSED_NAMES_MAX).join(", ")}${more}: no settings of etcd or the API server, and no certificate`,
    );
}

/** An image tag counts only if it matches the data: a mirror pod can be older or newer than the cluster version. */
function versionOf(
  { backup, mirrored, configured, kubeadm }: Evidence,
  { etcdVersion }: Overrides,
  notes: Provenance,
): string {
  const minor = backup.summary.etcdVersion;
  const fits = (version: string): boolean => minor === "" || `${version}.`.startsWith(`${minor}.`);
  if (etcdVersion !== undefined) {
    if (!fits(etcdVersion))
      notes.conflicts.add(`The backup is of etcd ${minor}, but --set says ${etcdVersion}, which is used.`);
    return etcdVersion;
  }
  const tags = new Set(
    [
      ...etcdOf([...mirrored, ...configured]).map(({ version }) => version),
      /^v?(\d+\.\d+\.\d+)/.exec(textAt(kubeadm, "etcd.local.imageTag"))?.[1] ?? "",
    ].filter(Boolean),
  );
  const tag = [...tags].find(fits);
  if (tag === undefined && minor === "") notes.assumptions.add("etcd's version is 3.5. The backup does not store it.");
  const version = tag ?? (minor || "3.5");
  if ([...tags].some((one) => one !== version))
    notes.conflicts.add(
      `etcd's images have the version ${[...tags].join(" and ")}${minor && `, and the backup is of etcd ${minor}`}. ${version} is used; --set etcd-version=VERSION decides otherwise.`,
    );
  return version;
}

async function kubeadmFactsOf({ backup, kubeadm }: Evidence, task: Task): Promise<Pick<ClusterProfile, "kubeadm">> {
  const version = textAt(kubeadm, "kubernetesVersion");
  const kubelets = backup.objects.list("configmaps", { namespace: "kube-system", name: "kubelet-config" });
  if (!/^v1\.\d+\.\d+/.test(version) || kubelets.length === 0) return {};
  return {
    kubeadm: {
      version: printable(version),
      endpoint: printable(textAt(kubeadm, "controlPlaneEndpoint")),
      certificatesDir: printable(textAt(kubeadm, "certificatesDir")) || "/etc/kubernetes/pki",
      hasExternalCa: (await PkiLayout.read(backup, task)).hasExternalCa,
    },
  };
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
