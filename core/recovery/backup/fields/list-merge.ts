/** Reverts a change to a list whose items have no identity, such as arguments or rules, as git merges lines. */
import { diffArrays } from "diff";
import { isPlainObject, sameJson } from "../../../kubernetes/server/objects/kube-object.ts";
import { childOf } from "./path.ts";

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
  const added = later.flatMap(({ items }) => items);
  const edits = [...later];
  for (const edit of back.filter((one) => !later.some((other) => sameJson(one, other)))) {
    const [other, ...more] = later.filter((one) => overlap(edit, one));
    // An item that both sides add, at different places, would be there twice.
    if (edit.items.some((item) => added.some((one) => sameJson(item, one)))) return undefined;
    if (other === undefined) edits.push(edit);
    else {
      const [old, middle, newest] = [edit.items[0], after[edit.start], other.items[0]];
      const isOneItem =
        more.length === 0 && [edit, other].every(isOfOneItem) && areAlike(old, middle) && areAlike(middle, newest);
      const merged = isOneItem ? revertInValue(old, middle, newest) : undefined;
      if (merged === undefined) return undefined;
      edits[edits.indexOf(other)] = { ...edit, items: [merged.value] };
    }
  }
  const result = [...after];
  for (const { start, end, items } of edits.sort((a, b) => b.start - a.start || b.end - a.end))
    result.splice(start, end - start, ...items);
  return result;
}

/** Inside an item that both sides have changed, such as the host and the paths of an Ingress' rule. */
function revertInValue(before: unknown, after: unknown, now: unknown): { readonly value: unknown } | undefined {
  if (sameJson(now, after) || sameJson(now, before)) return { value: before };
  if (sameJson(before, after)) return { value: now };
  if (Array.isArray(before) && Array.isArray(after) && Array.isArray(now)) {
    const value = revertInList(before, after, now);
    return value && { value };
  }
  if (!isPlainObject(before) || !isPlainObject(after) || !isPlainObject(now)) return undefined;
  const fields: [string, unknown][] = [];
  for (const name of Object.keys({ ...before, ...after, ...now })) {
    const step = `f:${name}`;
    const merged = revertInValue(childOf(before, step), childOf(after, step), childOf(now, step));
    if (merged === undefined) return undefined;
    if (merged.value !== undefined) fields.push([name, merged.value]);
  }
  return { value: Object.fromEntries(fields) };
}

const isOfOneItem = ({ start, end, items }: Edit): boolean => end - start === 1 && items.length === 1;

/** Two maps that share a value are taken for two versions of one item. */
function areAlike(a: unknown, b: unknown): boolean {
  return (
    isPlainObject(a) && isPlainObject(b) && Object.keys(a).some((name) => sameJson(a[name], childOf(b, `f:${name}`)))
  );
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
  return edits.flatMap((edit) => byItem(edit, from));
}

/** Splits off the first items of an edit, as long as each is a new version of the item that it replaces. */
function byItem({ start, end, items }: Edit, from: readonly unknown[]): Edit[] {
  let count = 0;
  while (start + count < end && areAlike(from[start + count], items[count])) count++;
  const single = items.slice(0, count).map((item, at) => ({ start: start + at, end: start + at + 1, items: [item] }));
  const rest = { start: start + count, end, items: items.slice(count) };
  return rest.start === end && rest.items.length === 0 ? single : [...single, rest];
}
