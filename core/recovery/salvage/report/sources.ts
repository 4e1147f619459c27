/** What a salvage was made from, and how far that could be verified. */
import { AlarmType } from "../../../base/proto/gen/etcdserverpb.ts";
import { plural } from "../../../base/text/numbers.ts";
import { type Candidate, nameOfTree } from "../candidates.ts";
import { within } from "../ranges.ts";
import type { Recovery } from "../recover.ts";
import { revisionsText } from "./lists.ts";
import { unverifiedValues } from "./verification.ts";

export function sourcesOf(recovery: Recovery): string[] {
  const { plan, index, wals, members, clearedAlarms, contributions } = recovery;
  const { base, start } = plan;
  const sources =
    base === undefined
      ? ["Started from an empty database, because the WAL begins with the cluster's first entry."]
      : databaseSources(base, start.revision);
  const names = members.flatMap(({ name, wal }) => (wals.has(wal) ? name : []));
  if (names.length > 0)
    sources.push(`Replayed entries ${start.index + 1} to ${index} from the WAL of ${names.join(" and ")}.`);
  for (const { name, taken, removed } of contributions) {
    if (taken > 0)
      sources.push(`Took the last known state of ${plural(taken, "key")} from ${name}, and listed each as doubtful.`);
    if (removed > 0)
      sources.push(`Left out ${plural(removed, "doubtful key")} that ${name} shows to be deleted or changed since.`);
  }
  for (const type of new Set(clearedAlarms.map(({ alarm }) => alarm)))
    sources.push(`Cleared the ${type === AlarmType.CORRUPT ? "CORRUPT" : "NOSPACE"} alarm.`);
  const unverified = unverifiedValues(recovery);
  if (unverified > 0)
    sources.push(
      `No WAL or other member has a second copy of ${plural(unverified, "value")}. bbolt has no checksums, so changed bytes there can go unnoticed. Another member's data directory can confirm them.`,
    );
  return sources;
}

function databaseSources(base: Candidate, revision: number): string[] {
  const filled = base.filled.flatMap(({ donor, revisions }) => {
    const used = within(revisions, [{ from: 0, to: revision }]);
    return used.length === 0 ? [] : `Took ${revisionsText(used)} from ${donor}.`;
  });
  const part = base.isIntact || base.meta === "older" ? "" : "the readable records of ";
  return [`Started from ${part}${nameOfTree(base)}, at revision ${revision}.`, ...filled];
}
