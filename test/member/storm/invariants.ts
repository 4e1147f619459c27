/**
 * Invariants between the clients' responses and the members' event history. Each check returns descriptions of the
 * violations.
 */
import type { StormOperation, ObservedRevision } from "./clients.ts";
import type { ObservedEvent } from "./watchers.ts";

/**
 * Every acknowledged write is in the history at the revision in its response, and the history has no write that no
 * client requested.
 */
export function lostOrPhantomWrites(
  reported: readonly ObservedRevision[],
  operations: readonly StormOperation[],
  whole: readonly ObservedEvent[],
): string[] {
  const wrong: string[] = [];
  const at = new Map(whole.map((event) => [event.revision, event]));
  for (const { operation, revision, wrote } of reported) {
    const { input } = operation;
    if (!wrote || input.kind === "get") continue;
    const value = input.kind === "delete" ? null : input.value;
    const event = at.get(revision);
    if (event?.key !== input.key || event.value !== value)
      wrong.push(`acknowledged at ${revision}: ${JSON.stringify(input)}; kept: ${JSON.stringify(event)}`);
  }
  const asked = new Set(operations.flatMap(({ input }) => ("value" in input ? [`${input.key} ${input.value}`] : [])));
  const put = new Set<string>();
  for (const { revision, key, value } of whole) {
    if (value === null || value === "end") continue;
    const text = `${key} ${value}`;
    if (!asked.has(text)) wrong.push(`nobody asked for ${text}, at ${revision}`);
    if (put.has(text)) wrong.push(`a second time ${text}, at ${revision}`);
    put.add(text);
  }
  return wrong;
}

/**
 * The revision never decreases: a request that is sent after a response gets at least that response's revision, and a
 * write gets a higher one.
 */
export function revisionOrderViolations(reported: readonly ObservedRevision[]): string[] {
  const byCall = [...reported].sort((left, right) => left.operation.called - right.operation.called);
  const byReturn = [...reported].sort((left, right) => left.operation.returned - right.operation.returned);
  const wrong: string[] = [];
  let [highest, ended] = [0, 0];
  for (const { operation, revision, wrote } of byCall) {
    for (; byReturn[ended]!.operation.returned < operation.called; ended++)
      highest = Math.max(highest, byReturn[ended]!.revision);
    if (revision < highest || (wrote && revision === highest))
      wrong.push(`${JSON.stringify(operation.input)} was told revision ${revision} after ${highest} was known`);
  }
  return wrong;
}
