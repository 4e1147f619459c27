/** Recognizes a database that was copied back beside the WAL of another history, also if it is ahead of that WAL. */
import { canWrite, changesAlarms, requestOf, termAt } from "../../data-directory/index.ts";
import type { Candidate } from "../candidates.ts";
import { recordsOf } from "../database/slices.ts";
import { ClusterLog, wasBootstrapped } from "./cluster-log.ts";

export function contradictsOwnWal(base: Candidate): boolean {
  return hasEarlierTerm(base) || beginsDifferently(base);
}

/** Terms only grow along the committed log. --force-new-cluster begins a term that the old cluster may not have had. */
function hasEarlierTerm({ member, tree }: Candidate): boolean {
  const [index = 0, term] = [tree.index, tree.metadata.appliedTerm];
  if (term === 0 || new ClusterLog([member.wal], []).cuts.some((cut) => cut.hasDropped(index, term))) return false;
  return member.wal.scan.runs.some((run) => (termAt(run, Math.min(index, run.committed)) ?? 0) > term);
}

/** Whether a WAL that begins with a cluster passes the revision of the oldest record without writing that record. */
function beginsDifferently({ member, tree, isIntact }: Candidate): boolean {
  const oldest = recordsOf(tree.slices).next().value?.[0];
  if (!isIntact || oldest === undefined || tree.anchors.length > 0 || !wasBootstrapped(member.wal)) return false;
  const log = new ClusterLog([member.wal], []);
  const last = Math.min(member.wal.scan.runs[0]!.committed, log.cuts[0]?.index ?? Infinity);
  let leastRevision = 1;
  for (const entry of log.entries(1, last)) {
    const request = requestOf(entry);
    if (request === undefined) continue;
    // After these, even a plain put can fail.
    if (request.authEnable !== undefined || changesAlarms(request)) return false;
    if (canWrite(request, oldest.pair, oldest.deleted)) return false;
    const { put } = request;
    const isCertain = put !== undefined && put.lease === 0n && !put.ignoreValue && !put.ignoreLease;
    if (isCertain && ++leastRevision >= oldest.revision) return true;
  }
  return false;
}
