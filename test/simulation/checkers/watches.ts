/** Checks etcd's watch guarantees: each revision arrives in order, once and complete, unless it was compacted. */
import type { Watcher } from "../clients/watcher.ts";
import { type Ledger, textOf } from "./ledger.ts";
import { Violation } from "./violation.ts";

/** @throws Violation */
export function checkWatcher({ name, seen, missed, reached }: Watcher, ledger: Ledger): void {
  let next = ledger.first;
  const compacted = (revision: number): boolean => missed.some(({ from, to }) => revision >= from && revision <= to);
  for (const { revision, events } of seen) {
    if (revision < next)
      throw new Violation("watches are in order", `${name} received revision ${revision} after ${next - 1}`);
    for (; next < revision; next++)
      if (!compacted(next))
        throw new Violation("watches skip no revision", `${name} received revision ${revision} but never ${next}`);
    const reported = textOf(events);
    const known = ledger.at(revision)?.text;
    if (reported !== known)
      throw new Violation(
        "watch events match the store",
        `${name} received "${reported}" for revision ${revision}, which is "${known ?? "missing"}"`,
      );
    next = revision + 1;
  }
  if (reached < ledger.last)
    throw new Violation("watches catch up", `${name} has reached revision ${reached} of ${ledger.last}`);
}
