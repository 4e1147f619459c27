/** Takes one write out of an object, and keeps what later writes did to it. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import type { UndoChoice } from "../../../contract/backups/undo.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { jsonText } from "../../../kubernetes/schema/json-text.ts";
import { sameJson } from "../../../kubernetes/server/objects/kube-object.ts";
import { canWrite, copyField, type Field, fieldText, readField, writeField } from "../fields/compare.ts";
import { revertInList } from "../fields/list-merge.ts";
import { pathOf, pathText, startsWith } from "../fields/path.ts";
import type { ObjectWrite } from "../fields/versions.ts";
import { isSecret, MASK } from "../objects/secrets.ts";
import { hasAppliedAgain, LAST_APPLIED_FIELD } from "./appliers.ts";
import type { Draft } from "./draft.ts";

const VALUE_CHARS_MAX = 400;
const PUBLIC_IN_SECRETS = [pathOf("type"), pathOf("immutable"), pathOf("metadata", "labels")];

export interface Revert {
  readonly name: BackupObjectName;
  readonly before: KubeObject;
  readonly after: KubeObject;
  /** at the end of the history */
  readonly now: KubeObject | undefined;
  /** in which `before` and `after` differ */
  readonly fields: readonly Field[];
  /** the writes since then that are not undone, oldest first */
  readonly later: readonly ObjectWrite[];
}

/** Changes `target`, which begins as the newest version. Revert several writes from the newest to the oldest. */
export function revertWrite(target: KubeObject, revert: Revert, draft: Draft): void {
  for (const field of revert.fields) revertField(target, field, revert, draft);
  // The next client-side apply removes whatever this annotation has and its manifest lacks.
  const [now, applied] = [target, revert.after].map((object) => readField(object, LAST_APPLIED_FIELD));
  if (now === applied) copyField(target, LAST_APPLIED_FIELD, revert.before);
}

function revertField(target: KubeObject, field: Field, { name, later, ...write }: Revert, draft: Draft): void {
  const [before, after, now] = [write.before, write.after, target].map((object) => readField(object, field));
  if (sameJson(now, before)) return;
  const touched = later.findLast((one) => !sameJson(readField(one.before, field), readField(one.after, field)));
  const confirmed = touched ?? later.findLast((one) => hasAppliedAgain(one, field, write.before));
  const when = (): string => (confirmed === undefined ? "" : ` at ${draft.writeText(name.key, confirmed.revision)}`);
  if (!canWrite(target, field)) {
    const holder = pathText(field.path.slice(0, field.anchor));
    return draft.leaveAlone(name, `without ${holder} by now, so ${fieldText(field)} cannot be reverted`);
  }
  if (confirmed === undefined && sameJson(now, after)) return copyField(target, field, write.before);
  const lists = [before, after, now].map((value) => value ?? []);
  const isList = field.items === undefined && !sameJson(now, after) && lists.every((value) => Array.isArray(value));
  const merged = isList ? revertInList(...(lists as [unknown[], unknown[], unknown[]])) : undefined;
  if (merged !== undefined) return writeField(target, field, merged.length > 0 ? merged : undefined, write.before);

  // Another selected write may already have been taken out of `target`.
  const values = conflictValues(field, write);
  const reason =
    confirmed === touched
      ? `It was changed again${when()}.`
      : `Its manifest was applied again${when()}, and that apply left the field as it is.`;
  if (draft.offer(name, { kind: "conflict", field: fieldText(field), reason, values }))
    copyField(target, field, write.before);
}

export function conflictValues(
  field: Field,
  write: Pick<Revert, "before" | "after" | "now">,
): NonNullable<UndoChoice["values"]> {
  const [before, after, now] = [write.before, write.after, write.now].map((object) => readField(object, field));
  const isHidden = isSecret(write.before) && !PUBLIC_IN_SECRETS.some((start) => startsWith(field.path, start));
  const show = (value: unknown, label: string): string | null =>
    value === undefined ? null : isHidden ? `${MASK} (${label})` : valueText(value, field);
  return {
    before: show(before, "before"),
    after: show(after, "after"),
    now: show(now, sameJson(now, after) ? "after" : "now"),
  };
}

function valueText(value: unknown, { items }: Field): string {
  return shortened(items === undefined ? jsonText(value) : pathText(["f:", ...(value as string[])]));
}

export function shortened(text: string): string {
  return text.length > VALUE_CHARS_MAX ? `${text.slice(0, VALUE_CHARS_MAX)}... (${text.length} characters)` : text;
}
