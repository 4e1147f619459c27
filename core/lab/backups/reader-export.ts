/** An export for the UI: YAML for Kubernetes objects, and a script of `etcdctl` commands if there are only other keys. */
import { BackupError } from "../../recovery/etcd-files/index.ts";
import {
  type Backup,
  extractKeys,
  extractObjects,
  type ExtractOptions,
  type KeySelection,
  warningsAt,
} from "../../recovery/backup/index.ts";
import { writesOf } from "../../recovery/history/index.ts";
import type { BackupExport } from "../../contract/backups/state.ts";
import type { BackupObjectName, ExtractSelection } from "../../contract/backups/report.ts";
import { REPLY_BYTES_MAX } from "./reader-protocol.ts";
import { tooLarge } from "./too-large.ts";

/** More objects never fit in a reply, and finding that out by exporting them would take a long time. */
const EXPORT_KEYS_MAX = REPLY_BYTES_MAX / 250;

/** @throws BackupError, CommandError */
export async function exportOf(
  backup: Backup,
  selection: ExtractSelection | KeySelection,
  options: ExtractOptions,
): Promise<BackupExport> {
  if ("keys" in selection && selection.keys.length > EXPORT_KEYS_MAX) throw tooLarge("backups.extract");
  try {
    if ("prefixes" in selection || ("keys" in selection && arePlain(backup, selection.keys)))
      return await scriptOf(backup, selection, options);
    const describe = options.revision === undefined ? undefined : await writesOf(backup, options);
    const { yaml, ...report } = await extractObjects(backup, selection, {
      ...options,
      describe,
      bytesMax: REPLY_BYTES_MAX,
    });
    return {
      ...report,
      format: "yaml",
      text: yaml,
      notes: [...(await warningsAt(backup, options.revision)), ...report.notes],
    };
  } catch (error) {
    throw error instanceof BackupError && error.code === "too-large" ? tooLarge("backups.extract") : error;
  }
}

function arePlain({ objects }: Backup, keys: readonly string[]): boolean {
  return keys.length > 0 && keys.every((key) => objects.layout.locate(key).resource === "");
}

async function scriptOf(backup: Backup, selection: KeySelection, options: ExtractOptions): Promise<BackupExport> {
  const { script, keys, leftOut, ...report } = await extractKeys(backup, selection, options);
  return {
    ...report,
    format: "script",
    text: script,
    notes: [...(await warningsAt(backup, options.revision)), ...report.notes],
    objects: keys.map(named),
    leftOut: leftOut.map(named),
    unreadable: 0,
  };
}

function named<T extends { readonly key: string }>(entry: T): T & BackupObjectName {
  return { ...entry, resource: "", namespace: "", name: entry.key };
}
