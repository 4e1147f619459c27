/** What the files show about writes after the last one that was salvaged. */
import { plural } from "../../../base/text/numbers.ts";
import { keyString } from "../../../etcd/mvcc/key-range.ts";
import { checkpoint, type Task } from "../../etcd-files/index.ts";
import { revisionOf } from "../database/tree.ts";
import { isWrite, operationsOf, requestOf } from "../../data-directory/index.ts";
import type { Member } from "../members.ts";
import { complement, within } from "../ranges.ts";
import type { Recovery } from "../recover.ts";
import { shortList } from "./lists.ts";

/** @param nameOf a Latin-1 key */
export async function missingAfter(recovery: Recovery, nameOf: (key: string) => string, task: Task): Promise<string[]> {
  const { index, revision, voters } = recovery;
  const { members, log, candidates } = recovery.plan.history;
  const missing: string[] = [];
  const last = Math.max(...members.map(lastKnownIndex));
  const gaps = within(complement(log.indexes), [{ from: index + 1, to: last }]);
  if (gaps.length > 0)
    missing.push(
      `These Raft entries are in no readable WAL: ${shortList(gaps.map(({ from, to }) => (from === to ? `${from}` : `${from} to ${to}`)))}.`,
    );
  const newest = Math.max(...candidates.map(({ tree }) => revisionOf(tree)));
  if (newest > revision) missing.push(`A damaged database shows that the cluster reached revision ${newest}.`);
  missing.push(...(await unappliedWrites(recovery, nameOf, task)));
  const ends = members
    .filter(({ restore, wal }) => restore !== "before" || wal.scan.segments.length > 0 || log.indexes.length === 0)
    .map((member) => ({ member, problem: endProblem(member, index) }));
  const whole = new Set(
    ends.flatMap(({ member, problem }) => (problem === "" ? member.wal.scan.metadata?.memberId : [])),
  );
  const count = voters.filter((id) => whole.has(id)).length;
  // Every acknowledged write is on a majority.
  if (count > 0 && count >= voters.length / 2) return missing;
  missing.push(...ends.flatMap(({ problem }) => problem || []));
  if (voters.length > 1)
    missing.push(
      `The end of the WAL was read for ${count} of ${voters.length} voting members. The others may have later writes.`,
    );
  return missing;
}

function lastKnownIndex({ wal: { scan }, databases, snapshotIndex }: Member): number {
  const applied = databases.map(({ tree }) => tree?.index ?? 0);
  return Math.max(
    scan.hardState.commit,
    (scan.runs.at(-1)?.first ?? 0) - 1,
    (scan.segments.at(-1)?.index ?? 0) - 1,
    snapshotIndex,
    ...applied,
  );
}

/** Why a member may have had entries after those in its WAL; "" if nothing shows that. */
export function endProblem(member: Member, salvaged: number): string {
  const { damage, last, segments } = member.wal.scan;
  if (segments.length === 0) return `${member.name} has no WAL, which would have the last writes.`;
  const found = damage.find(({ before }) => before.last.index >= Math.min(last.index, salvaged));
  if (found !== undefined)
    return `The WAL of ${member.name} is damaged after entry ${found.before.last.index}: ${found.text}.`;
  return last.index < lastKnownIndex(member)
    ? `The WAL of ${member.name} is older than its other files: it ends at entry ${last.index}.`
    : "";
}

export async function unappliedWrites(
  recovery: Recovery,
  nameOf: (key: string) => string,
  task: Task,
): Promise<string[]> {
  const keys = new Set<string>();
  let writes = 0;
  for (const entry of recovery.plan.history.log.entries(firstUnapplied(recovery))) {
    await checkpoint(task, "decoding", 0, 0);
    const request = requestOf(entry);
    if (request === undefined || !isWrite(request)) continue;
    writes++;
    const { puts, deletes } = operationsOf(request);
    for (const { key } of [...puts, ...deletes]) keys.add(keyString(key));
  }
  if (writes === 0 && recovery.stop !== "unknown-request") return [];
  const names = keys.size === 0 ? "" : ` Affected: ${shortList([...keys].map(nameOf))}.`;
  return [`Left out ${plural(writes, "later write")} in the WAL, because ${stopReason(recovery)}.${names}`];
}

/** A database from another history has the log's entries only up to the last one that wrote one of its records. */
function firstUnapplied({ plan, index }: Recovery): number {
  return 1 + (plan.isForeign === true ? (plan.base!.tree.anchors.at(-1)?.index ?? 0) : index);
}

function stopReason({ stop, index, mismatch, plan }: Recovery): string {
  if (stop === "uncommitted") return `no given member shows that entry ${index + 1} was committed`;
  if (stop === "unknown-request") return `entry ${index + 1} has a request of an unknown type`;
  if (plan.isForeign !== true && plan.history.log.reach(index) === index) return `entry ${index + 1} is missing`;
  return `the WAL does not continue the database${mismatch && `: ${mismatch}`}`;
}
