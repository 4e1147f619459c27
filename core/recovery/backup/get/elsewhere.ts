/** When nothing was found: where else the backup has such objects, and which options show them. */
import { plural } from "../../../base/text/numbers.ts";
import type { Backup } from "../backup.ts";
import type { ObjectEntry, ObjectStore } from "../objects/object-store.ts";
import { firstOf } from "./read-problems.ts";
import type { Target } from "./targets.ts";

const NAMESPACES_SHOWN = 5;

export interface Scope {
  /** undefined: all */
  readonly namespace: string | undefined;
  /** undefined: the newest */
  readonly revision: number | undefined;
  /** the deleted objects instead of the existing ones */
  readonly deleted: boolean;
}

/** In key order; nothing is decoded. */
export function entriesOf(objects: ObjectStore, { type, name }: Target, scope: Scope): ObjectEntry[] {
  return objects.list(type.resource.name, {
    name,
    namespace: type.namespaced ? scope.namespace : undefined,
    revision: scope.revision,
    show: scope.deleted ? "deleted" : "existing",
  });
}

/** @returns sentences; none if the scope has objects, which a selector then excluded */
export function hintsForEmpty(backup: Backup, targets: readonly Target[], scope: Scope): string[] {
  const find = (change: Partial<Scope>): ObjectEntry[] =>
    targets.flatMap((target) => entriesOf(backup.objects, target, { ...scope, ...change }));
  if (find({}).length > 0) return [];
  const hints: string[] = [];
  const byName = targets[0]?.name !== undefined;
  const otherState = scope.deleted ? "existing" : "deleted";
  const toggle = scope.deleted ? "omit --deleted" : "add --deleted";
  const counted = (entries: readonly ObjectEntry[], state: string): string =>
    `The backup has ${plural(entries.length, `${state} object`.trim())} of that ${byName ? "name" : "type"}`;

  const toggled = find({ deleted: !scope.deleted });
  if (toggled.length > 0) hints.push(`${counted(toggled, otherState)}: ${toggle}.`);
  if (scope.namespace !== undefined) {
    const others = find({ namespace: undefined });
    if (others.length > 0) hints.push(`${counted(others, scope.deleted ? "deleted" : "")} ${inNamespaces(others)}.`);
    const isAnswered = toggled.length > 0 || (others.length > 0 && !byName);
    const both = isAnswered ? [] : find({ namespace: undefined, deleted: !scope.deleted });
    if (both.length > 0) hints.push(`${counted(both, otherState)} ${inNamespaces(both)}, and ${toggle}.`);
  }
  const newest = scope.revision === undefined ? [] : find({ revision: undefined });
  if (newest.length > 0)
    hints.push(`${counted(newest, scope.deleted ? "deleted" : "")} at its newest revision: omit --revision or --at.`);
  return [...hints, ...compactionHint(backup, scope)];
}

/** Why a deleted object may be missing. */
export function compactionHint(backup: Backup, { deleted, revision }: Scope): string[] {
  const { compactRevision } = backup.summary;
  if (compactRevision === 0) return [];
  if (deleted)
    return [`What was deleted up to revision ${compactRevision} is not in the history. ${backup.furtherBack}`];
  const hasWal = (backup.input.member?.segments.size ?? 0) > 0;
  return hasWal && revision === undefined ? ["To search the WAL for what was deleted, add --deleted."] : [];
}

function inNamespaces(entries: readonly ObjectEntry[]): string {
  const all = [...new Set(entries.map(({ namespace }) => namespace))].sort();
  if (all.length === 1) return `in the namespace ${all[0]}: use -n ${all[0]}`;
  return `in the namespaces ${firstOf(all.slice(0, NAMESPACES_SHOWN), all.length)}: use -n NAMESPACE or -A`;
}
