/** Finds the keys to export, and goes back to before their deletion if none of them is left. */
import { plural } from "../../../base/text/numbers.ts";
import { BackupError, type Task } from "../../etcd-files/index.ts";
import type { Backup } from "../backup.ts";
import { earlierHint } from "../extract/earlier.ts";
import { checklist } from "../extract/notes.ts";
import { keysWithPrefix } from "../get/keys.ts";
import { gapsAt } from "../reach.ts";
import type { ObjectEntry } from "../objects/object-store.ts";

/** A deleted key in `keys` is exported with its last value. */
export type KeySelection = { readonly prefixes: readonly string[] } | { readonly keys: readonly string[] };

export interface SelectOptions extends Task {
  /** undefined: the newest */
  readonly revision?: number | undefined;
  /** also exports the last value of every deleted key */
  readonly deleted?: boolean;
}

interface SelectedKeys {
  readonly entries: readonly ObjectEntry[];
  readonly notes: readonly string[];
}

/** @throws BackupError if a prefix or key matches nothing */
export async function selectKeys(
  backup: Backup,
  selection: KeySelection,
  options: SelectOptions,
): Promise<SelectedKeys> {
  if (options.revision !== undefined) backup.checkRevision(options.revision);
  const parts: SelectedKeys[] = [];
  if ("keys" in selection)
    parts.push({ entries: selection.keys.map((key) => entryOf(backup, key, options)), notes: [] });
  else for (const prefix of new Set(selection.prefixes)) parts.push(await selectPrefix(backup, prefix, options));
  // Prefixes can overlap, and etcd rejects a transaction that puts a key twice.
  const byKey = new Map(parts.flatMap(({ entries }) => entries).map((entry) => [entry.key, entry]));
  const later = "keys" in selection ? [] : await createdLater(backup, selection.prefixes, options);
  const kept = later.filter((key) => !byKey.has(key));
  const notes = parts.flatMap((part) => part.notes);
  if (kept.length > 0)
    notes.push(
      `These were created after the exported moment, and the script does not delete them: ${checklist(kept)}.`,
    );
  return { entries: [...byKey.values()], notes };
}

/** Without those that have a lease, which come and go with their clients. */
async function createdLater(backup: Backup, prefixes: readonly string[], options: SelectOptions): Promise<string[]> {
  if (options.revision === undefined) return [];
  const newest = await keysWithPrefix(backup, prefixes, { revision: undefined, deleted: false }, options);
  return newest
    .filter(({ key, record }) => !record.leased && backup.objects.entry(key, options.revision)?.deletedAt !== 0)
    .map(({ key }) => key);
}

function entryOf({ objects }: Backup, key: string, { revision }: SelectOptions): ObjectEntry {
  const entry = objects.entry(key, revision);
  if (entry === undefined) throw new BackupError("not-found", `the backup has no key "${key}"`);
  return entry;
}

async function selectPrefix(backup: Backup, prefix: string, options: SelectOptions): Promise<SelectedKeys> {
  const { revision } = options;
  const existing = await keysWithPrefix(backup, [prefix], { revision, deleted: false }, options);
  const absent = await keysWithPrefix(backup, [prefix], { revision, deleted: true }, options);
  if (existing.length + absent.length === 0)
    throw new BackupError(
      "not-found",
      `no key begins with "${prefix}", now or in the backup's history${earlierHint(backup)}`,
    );
  // Keys with a lease come and go with their clients, so they do not show an accident.
  const isPermanent = ({ record }: ObjectEntry): boolean => !record.leased;
  const [kept, deleted] = [existing.filter(isPermanent), absent.filter(isPermanent)];
  if (deleted.length === 0) return { entries: existing.length > 0 ? existing : absent, notes: [] };
  if (options.deleted === true) {
    const note = `The script includes the last value of ${plural(deleted.length, "deleted key")} under "${prefix}".`;
    return { entries: [...existing, ...absent], notes: [note] };
  }
  const before = lastDeletionStart(kept, deleted) - 1;
  const restored = absent.filter(({ key, deletedAt }) => key === prefix || (kept.length === 0 && deletedAt > before));
  const omitted = deleted.length - restored.filter(isPermanent).length;
  const notes: string[] = [];
  if (kept.length === 0)
    notes.push(`The keys under "${prefix}" were deleted. They are exported as they were at revision ${before}.`);
  else if (restored.length > 0) notes.push(`The key "${prefix}" was deleted. It is exported with its last value.`);
  if (kept.length === 0) notes.push(...gapsAt(backup, before));
  if (omitted > 0)
    notes.push(
      `The script lacks ${plural(omitted, "deleted key")} under "${prefix}", which ` +
        backup.worded({
          cli: '"get --deleted" lists. Name a key or add --deleted to export the last values',
          ui: 'the Objects tab lists under "Deleted". Select them there to export their last values',
        }) +
        (kept.length === 0
          ? "."
          : `, or ${backup.worded({ cli: `add --revision ${before}`, ui: `enter ${before} under "At revision"` })} for the state before the last deletions.`),
    );
  return { entries: [...existing, ...restored], notes };
}

/** Keys may be deleted one by one, so deletions count as one while none of these values was written between them. */
function lastDeletionStart(kept: readonly ObjectEntry[], deleted: readonly ObjectEntry[]): number {
  const end = deleted.reduce((last, { deletedAt }) => Math.max(last, deletedAt), 0);
  let lastWrite = 0;
  for (const { record } of [...kept, ...deleted])
    if (record.revision < end) lastWrite = Math.max(lastWrite, record.revision);
  return deleted.reduce((first, { deletedAt }) => (deletedAt > lastWrite ? Math.min(first, deletedAt) : first), end);
}
