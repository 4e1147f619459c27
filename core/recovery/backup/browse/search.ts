/** Searches the names of all keys of a backup, deleted ones too. No value is read. */
import { isDeepStrictEqual } from "node:util";
import type { BackupRow } from "../../../contract/backups/state.ts";
import type { BackupSearch } from "../../../contract/backups/selection.ts";
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import type { Backup } from "../backup.ts";
import type { ObjectStore } from "../objects/object-store.ts";
import { isNamed } from "../objects/resources.ts";
import { KeyGroups } from "../size/key-groups.ts";
import { checkpoint, type Task } from "../../etcd-files/index.ts";
import { knownBytes } from "./object-detail.ts";

type Types = Pick<ObjectStore, "resource">;

const compare = (a: string, b: string): number => (a === b ? 0 : a < b ? -1 : 1);

/** Keys that are not objects come last. */
function byName(a: BackupRow, b: BackupRow): number {
  if (a.resource === b.resource) return compare(a.namespace, b.namespace) || compare(a.name, b.name);
  return a.resource === "" ? 1 : b.resource === "" ? -1 : compare(a.resource, b.resource);
}

export class KeySearch {
  private all: readonly BackupRow[] | undefined;
  private groups: KeyGroups | undefined;
  /** The view asks for one page at a time. */
  private last: { readonly search: BackupSearch; readonly rows: readonly BackupRow[] } | undefined;

  constructor(private readonly backup: Backup) {}

  /** All matches, sorted by resource, namespace and name. */
  async find(search: BackupSearch, task: Task = {}): Promise<readonly BackupRow[]> {
    if (this.last !== undefined && isDeepStrictEqual(this.last.search, search)) return this.last.rows;
    const all = (this.all ??= await this.allRows(task));
    const matches = matcher(search, (this.groups ??= new KeyGroups(this.backup)), this.backup.objects);
    const rows: BackupRow[] = [];
    for (let at = 0; at < all.length; at++) {
      if (at % 1024 === 0) await checkpoint(task, "decoding", at, all.length);
      if (matches(all[at]!)) rows.push(all[at]!);
    }
    this.last = { search, rows };
    return rows;
  }

  private async allRows(task: Task): Promise<BackupRow[]> {
    const { keys } = this.backup.database.records;
    const rows: BackupRow[] = [];
    for (let at = 0; at < keys.length; at++) {
      if (at % 1024 === 0) await checkpoint(task, "decoding", at, keys.length);
      // A deletion whose last value has been compacted has no entry.
      const entry = this.backup.objects.entry(keys[at]!);
      if (entry === undefined) continue;
      const { key, resource, namespace, name, record, deletedAt } = entry;
      rows.push({ key, resource, namespace, name, revision: record.revision, bytes: knownBytes(record), deletedAt });
    }
    return rows.sort(byName);
  }
}

function matcher(
  { text, kind, namespace, show }: BackupSearch,
  groups: KeyGroups,
  types: Types,
): (row: BackupRow) => boolean {
  const hasWords = wordMatcher(text, types);
  return (row) => {
    if (show === (row.deletedAt > 0 ? "existing" : "deleted")) return false;
    const group = groups.of(row);
    if ((kind !== "" && kind !== group[0]) || (namespace !== null && namespace !== group[1])) return false;
    return hasWords(row);
  };
}

/**
 * Whether all words occur in an object's resource, namespace, name or further text, in any case. A word can also be a
 * TYPE or a TYPE/NAME, as kubectl takes them.
 */
export function wordMatcher(text: string, types: Types): (row: BackupObjectName, more?: string) => boolean {
  const words = (text.toLowerCase().match(/\S+/g) ?? []).map((word) => ({
    word,
    isTarget: targetMatcher(word, types),
  }));
  return (row, more = "") => {
    if (words.length === 0) return true;
    // With slashes, so that "shop/orders" is found. A pasted etcd key is found too.
    const path = `${row.resource}/${row.namespace}/${row.name} ${more}`.toLowerCase();
    return words.every(
      ({ word, isTarget }) =>
        path.includes(word) || (word[0] === "/" ? row.key.toLowerCase().startsWith(word) : isTarget(row)),
    );
  };
}

function targetMatcher(word: string, types: Types): (row: BackupObjectName) => boolean {
  const [type = "", ...rest] = word.split("/");
  const name = rest.join("/");
  const isOfType = new Map<string, boolean>();
  return (row) => {
    if (!isOfType.has(row.resource)) {
      const resource = types.resource(row.resource);
      isOfType.set(row.resource, resource !== undefined && isNamed(resource, type));
    }
    if (!isOfType.get(row.resource)) return false;
    return (rest.length > 1 ? `${row.namespace}/${row.name}` : row.name).toLowerCase().includes(name);
  };
}
