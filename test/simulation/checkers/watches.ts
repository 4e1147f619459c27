/** etcd's promises for watches: in order, each revision once and whole, none left out that was not compacted. */
import type { Watcher } from "../clients/watcher.ts";
import { type Ledger, textOf } from "./ledger.ts";
import { Violation } from "./violation.ts";

/** @throws Violation */
export function checkWatcher({ name, seen, missed, reached }: Watcher, ledger: Ledger): void {
  let next = ledger.first;
  const compacted = (revision: number): boolean => missed.some(({ from, to }) => revision >= from && revision <= to);
  for (const { revision, events } of seen) {
    if (revision < next)
      throw new Violation("watches are in order", `${name} was told of revision ${revision} after ${next - 1}`);
    for (; next < revision; next++)
      if (!compacted(next))
        throw new Violation(
          "watches leave nothing out",
          `${name} was told of revision ${revision} and never of ${next}`,
        );
    const told = textOf(events);
    const known = ledger.at(revision)?.text;
    if (told !== known)
      throw new Violation(
        "watches tell what happened",
        `${name} was told "${told}" of revision ${revision}, which is "${known ?? "not there"}"`,
      );
    next = revision + 1;
  }
  if (reached < ledger.last)
    throw new Violation("watches catch up", `${name} has come to revision ${reached} of ${ledger.last}`);
}
