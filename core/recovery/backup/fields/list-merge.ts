/** Reverts a change to a list whose items have no identity, such as arguments or rules, as git merges lines. */
import { diffArrays } from "diff";
import { sameJson } from "../../../kubernetes/server/objects/kube-object.ts";

const EDITS_MAX = 500;

/** Replaces the items from `start` to before `end`. */
interface Edit {
  readonly start: number;
  end: number;
  readonly items: unknown[];
}

/** @returns `now` without the change from `before` to `after`; undefined if a later edit overlaps that change */
export function revertInList(
  before: readonly unknown[],
  after: readonly unknown[],
  now: readonly unknown[],
): unknown[] | undefined {
  const [back, later] = [editsOf(after, before), editsOf(after, now)];
  if (back === undefined || later === undefined) return undefined;
  const needed = back.filter((edit) => !later.some((other) => sameJson(edit, other)));
  if (needed.some((edit) => later.some((other) => overlap(edit, other)))) return undefined;
  // An item that both sides add, at different places, would be there twice.
  const added = later.flatMap(({ items }) => items);
  if (needed.some(({ items }) => items.some((item) => added.some((other) => sameJson(item, other))))) return undefined;
  const result = [...after];
  for (const { start, end, items } of [...needed, ...later].sort((a, b) => b.start - a.start || b.end - a.end))
    result.splice(start, end - start, ...items);
  return result;
}

/** Two insertions at one place overlap too, because the later one may be a replacement for the other. */
function overlap(a: Edit, b: Edit): boolean {
  return (a.start < b.end && b.start < a.end) || (a.start === b.start && a.end === b.end);
}

function editsOf(from: readonly unknown[], to: readonly unknown[]): Edit[] | undefined {
  const parts = diffArrays([...from], [...to], { comparator: sameJson, maxEditLength: EDITS_MAX });
  if (parts === undefined) return undefined;
  const edits: Edit[] = [];
  let at = 0;
  for (const { added, removed, value } of parts) {
    if ((added || removed) && edits.at(-1)?.end !== at) edits.push({ start: at, end: at, items: [] });
    if (added) edits.at(-1)!.items.push(...value);
    else at += value.length;
    if (removed) edits.at(-1)!.end = at;
  }
  return edits;
}
