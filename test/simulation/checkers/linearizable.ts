/**
 * Checks that the clients' history is linearizable. Each response carries its revision and the ledger has the order of
 * all revisions, so no search is needed: each operation's position must match its response and its timing.
 */
import type { History, KeyValue, Operation } from "../clients/history.ts";
import type { Ledger, Revision } from "./ledger.ts";
import { Violation } from "./violation.ts";

/** @throws Violation */
export function checkHistory(history: History, ledger: Ledger): void {
  const removals = new Set<number>();
  for (const operation of history.operations) {
    const place = placeOf(operation, ledger);
    if (operation.refused && place !== undefined)
      throw new Violation(
        "rejected requests have no effect",
        `${lineOf(operation)} was rejected, but was applied as revision ${place.revision}`,
      );
    if (operation.returned < Infinity) checkAnswer(operation, ledger);
    if (place !== undefined && operation.changes.every(({ value }) => value === undefined))
      removals.add(place.revision);
  }
  checkOrder(history.operations, ledger);
  checkRemovals(history, ledger, removals);
}

/** The revision at which the operation took effect, or undefined if it changed nothing or its outcome is unknown. */
function placeOf(operation: Operation, ledger: Ledger): Revision | undefined {
  if (operation.changes.length === 0) return undefined;
  if (operation.returned < Infinity) return ledger.at(operation.revision);
  const written = operation.changes.find(({ value }) => value !== undefined);
  return written === undefined ? undefined : ledger.whereWritten(written.value!);
}

function checkAnswer(operation: Operation, ledger: Ledger): void {
  const { revision, changes, found } = operation;
  if (changes.length > 0) {
    const place = ledger.at(revision);
    const same =
      place?.changes.length === changes.length &&
      changes.every(({ key, value }) => place.changes.some((one) => one.key === key && one.value === value));
    if (!same)
      throw new Violation(
        "acknowledged writes are durable",
        `${lineOf(operation)}, but revision ${revision} is "${place?.text ?? "missing"}"`,
      );
  }
  for (const { key, value } of found) {
    const state = ledger.stateAt(key, changes.length > 0 ? revision - 1 : revision)?.value;
    if (state !== value)
      throw new Violation(
        "reads match one revision",
        `${lineOf(operation)}: it found ${printed({ key, value })}, and the store had ${printed({ key, value: state })}`,
      );
  }
}

/** An operation that starts after another has returned must be ordered after it. */
function checkOrder(operations: readonly Operation[], ledger: Ledger): void {
  const answered = operations.filter(({ returned }) => returned < Infinity).sort((a, b) => a.returned - b.returned);
  let next = 0;
  let newest: Operation | undefined;
  for (const operation of [...operations].sort((a, b) => a.called - b.called)) {
    for (; next < answered.length && answered[next]!.returned < operation.called; next++) {
      const one = answered[next]!;
      if (newest === undefined || one.revision > newest.revision) newest = one;
    }
    const place = placeOf(operation, ledger);
    const revision = place?.revision ?? (operation.returned < Infinity ? operation.revision : undefined);
    if (revision === undefined || operation.mayBeOld) continue;
    const floor = newest?.revision ?? 0;
    if (place === undefined ? revision < floor : revision <= floor) {
      throw new Violation(
        "later requests see earlier ones",
        `${lineOf(operation)} has revision ${revision}, after ${lineOf(newest!)}`,
      );
    }
    if (place !== undefined && place.at < operation.called)
      throw new Violation("no request takes effect before it is sent", lineOf(operation));
  }
}

/** A key may disappear only because a client deleted it, or because its lease expired or was revoked. */
function checkRemovals({ operations, leases }: History, ledger: Ledger, known: ReadonlySet<number>): void {
  const perhaps = operations.filter(
    ({ returned, changes }) => returned === Infinity && changes.some(({ value }) => value === undefined),
  );
  for (const { revision, at, changes } of ledger.all()) {
    if (known.has(revision)) continue;
    for (const { key, value } of changes) {
      if (value !== undefined) continue;
      if (perhaps.some((one) => one.called <= at && one.changes.some((change) => change.key === key))) continue;
      const id = ledger.stateAt(key, revision - 1)?.lease ?? 0n;
      const lease = leases.get(id);
      // a lease whose grant got no response has no record
      if (lease === undefined && id !== 0n) continue;
      if (lease === undefined)
        throw new Violation(
          "keys stay until they are removed",
          `${key} disappeared at revision ${revision}, but no client deleted it`,
        );
      const until =
        Math.max(...lease.renewals.filter(({ returned }) => returned <= at).map(({ called }) => called)) + lease.ttlMs;
      if (at < until && at < lease.revoked) {
        throw new Violation(
          "leases never expire early",
          `${key} disappeared at ${at.toFixed(0)} ms with lease ${id.toString(16)}, which was valid until at least ${until.toFixed(0)} ms`,
        );
      }
    }
  }
}

const printed = ({ key, value }: KeyValue): string => `${key}=${value ?? "(nothing)"}`;

function lineOf({ client, text, called, returned, revision }: Operation): string {
  const when =
    returned === Infinity
      ? `${called.toFixed(1)} ms, no response`
      : `${called.toFixed(1)} to ${returned.toFixed(1)} ms, revision ${revision}`;
  return `${client} "${text}" (${when})`;
}
