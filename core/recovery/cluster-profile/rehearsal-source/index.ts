/** Reads everything that a rehearsal needs to know about a backup. The result is small, and can be sent as JSON. */
import type { CheckReport } from "../../../contract/backups/report.ts";
import type { ClusterProfile } from "../../../contract/rehearsal/state.ts";
import { isUnavailable, type Unavailable } from "../../findings/index.ts";
import { BackupError, checkpoint, isEncrypted } from "../../etcd-files/index.ts";
import { type Backup, checkBackup, readNodes } from "../../backup/index.ts";
import { readConfigFiles } from "../../configuration/index.ts";
import { detectProfile, type ProfileOptions } from "../detect-profile.ts";
import { chooseNamespace, type DeletedNamespace } from "./namespace.ts";
import { rebuildKeyTest } from "./rebuild.ts";

export { rebuildKeyTest } from "./rebuild.ts";
export { type DeletedNamespace, exportedObjects } from "./namespace.ts";

/**
 * Stands for a set of keys and their values: in one etcd's history, a key's revision determines its value. Keys with a
 * lease are left out, because they expire.
 */
export interface KeyTally {
  count: number;
  /** modulo 2^52, to stay exact */
  revisionSum: number;
}

export function addToTally(tally: KeyTally, revision: number): void {
  tally.count++;
  tally.revisionSum = (tally.revisionSum + (revision % 2 ** 52)) % 2 ** 52;
}

export interface RehearsalSource {
  /** a plain bbolt file, which exists while the backup is open */
  readonly databasePath: string;
  readonly check: CheckReport;
  readonly profile: ClusterProfile;
  /** the options of `backup rehearse` that led to this profile, such as ["--config", "etcd.service"] */
  readonly profileOptions: readonly string[];
  /** the configuration files that anything was taken from */
  readonly usedConfigPaths: readonly string[];
  readonly alarms: readonly string[];
  readonly authEnabled: boolean;
  readonly encrypted: boolean;
  /** the text of kube-apiserver's EncryptionConfiguration: the given one, or that inside the backup */
  readonly encryptionConfig: string | undefined;
  readonly keys: KeyTally;
  /** of the keys with a lease. The tallies leave out every key that was last written at one of them. */
  readonly leasedRevisions: readonly number[];
  /** for the deleted-namespace scenario */
  readonly namespace: (DeletedNamespace & { readonly otherKeys: KeyTally }) | Unavailable;
  /** for the lost-hosts scenario: the names of the control-plane Nodes, and the keys that a rebuild does not change */
  readonly rebuild: { readonly oldNodes: readonly string[]; readonly otherKeys: KeyTally };
}

export interface SourceOptions extends ProfileOptions {
  readonly namespace?: string | undefined;
  /** If `namespace` exists but cannot be rehearsed, as without its keys, only its scenario is unavailable. */
  readonly isNamespaceOptional?: boolean;
}

/** Whether the key is deleted with the namespace, or written when it is brought back. */
export function namespaceKeyTest({ key: own, prefixes, exportedKeys }: DeletedNamespace): (key: string) => boolean {
  const exact = new Set([own, ...exportedKeys]);
  return (key) => exact.has(key) || prefixes.some((prefix) => key.startsWith(prefix));
}

/** @throws BackupError if the backup will not restore, or an option does not fit it */
export async function readRehearsalSource(backup: Backup, options: SourceOptions = {}): Promise<RehearsalSource> {
  const { database, input, objects } = backup;
  const check = await checkBackup(backup, options);
  if (!check.restores) throw new BackupError("damaged", `${input.file.name}: ${check.verdict}`);
  // The lab would start on these keys, and the rehearsal would pass with Secrets that nobody can read.
  const keysFinding = check.findings.find(
    ({ rule, status }) =>
      status === "error" && (rule === "encryption-keys" || (rule === "token" && backup.keys.bootstrap.exists)),
  );
  if (keysFinding !== undefined) throw new BackupError("invalid", keysFinding.message);
  const profile = await detectProfile(backup, options);
  const namespace =
    profile.controlPlane === null && options.namespace === undefined
      ? { unavailable: "the backup has no Kubernetes objects" }
      : await chooseNamespace(backup, options.namespace, options);
  if (isUnavailable(namespace) && options.namespace !== undefined && options.isNamespaceOptional !== true)
    throw new BackupError("invalid", namespace.unavailable);
  const config = await readConfigFiles(options.configPaths ?? [], options);
  const isOfNamespace = isUnavailable(namespace) ? () => false : namespaceKeyTest(namespace);
  const nodes = profile.kubeadm === undefined ? [] : await readNodes(backup, options);
  const oldNodes = nodes.flatMap(({ name, isControlPlane }) => (isControlPlane ? name : []));
  const isOfRebuild = rebuildKeyTest(profile.controlPlane?.prefix ?? "", oldNodes);
  const newTally = (): KeyTally => ({ count: 0, revisionSum: 0 });
  const [keys, otherKeys, keptKeys] = [newTally(), newTally(), newTally()];
  const leased = new Set<number>();
  for (const record of database.records.latest()) if (record.leased && !record.deleted) leased.add(record.revision);
  let [done, encrypted] = [0, false];
  for (const record of database.records.latest()) {
    if (done++ % 1024 === 0) await checkpoint(options, "decoding", done, database.records.keys.length);
    if (record.deleted || leased.has(record.revision)) continue;
    encrypted ||= isEncrypted(record);
    addToTally(keys, record.revision);
    if (!isOfNamespace(record.key)) addToTally(otherKeys, record.revision);
    if (!isOfRebuild(record.key)) addToTally(keptKeys, record.revision);
  }
  return {
    databasePath: input.databasePath,
    check,
    profile,
    profileOptions: [
      ...(options.configPaths ?? []).flatMap((path) => ["--config", path]),
      ...(options.distribution === undefined ? [] : ["--distribution", options.distribution]),
      ...(options.overrides ?? []).flatMap((one) => ["--set", one]),
    ],
    usedConfigPaths: [...config.used, ...config.workloads.map(({ source }) => source)],
    alarms: [...new Set(database.metadata.alarms.map(({ alarm }) => alarm))],
    authEnabled: database.metadata.authEnabled,
    encrypted,
    encryptionConfig: objects.keyring.config,
    keys,
    leasedRevisions: [...leased],
    namespace: isUnavailable(namespace) ? namespace : { ...namespace, otherKeys },
    rebuild: { oldNodes, otherKeys: keptKeys },
  };
}
