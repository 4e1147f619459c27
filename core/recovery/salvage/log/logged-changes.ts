/** The entries of a log that concern users, roles and leases. They are few, so they are kept in memory. */
import type { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { checkpoint, type Task } from "../../etcd-files/index.ts";
import type { ClusterLog } from "./cluster-log.ts";
import { changesAlarms, changesAuth, leaseIdOf, requestOf } from "../../data-directory/index.ts";

export interface LoggedChange {
  readonly index: number;
  readonly request: InternalRaftRequest;
}

export interface LoggedChanges {
  readonly changes: readonly LoggedChange[];
  /** the auth revisions that clients' requests carry, without repetitions between two changes of auth */
  readonly authRevisions: readonly { readonly index: number; readonly revision: number }[];
}

/** An alarm decides whether a lease is granted. */
export const concernsBuckets = (request: InternalRaftRequest | undefined): request is InternalRaftRequest =>
  request !== undefined && (changesAuth(request) || changesAlarms(request) || leaseIdOf(request) !== undefined);

/** Several plans share a log. */
const found = new WeakMap<ClusterLog, LoggedChanges>();

export async function loggedChanges(log: ClusterLog, task: Task): Promise<LoggedChanges> {
  if (!found.has(log)) found.set(log, await readChanges(log, task));
  return found.get(log)!;
}

async function readChanges(log: ClusterLog, task: Task): Promise<LoggedChanges> {
  const changes: LoggedChange[] = [];
  const authRevisions: { index: number; revision: number }[] = [];
  const seen = new Set([0]);
  const [first, last] = [log.indexes[0]?.from ?? 0, log.indexes.at(-1)?.to ?? 0];
  for (const entry of log.entries()) {
    const { index, data } = entry;
    const request = requestOf(entry);
    const revision = request?.header?.authRevision ?? 0;
    if (revision > 0 && !seen.has(revision)) authRevisions.push({ index, revision });
    seen.add(revision);
    if (concernsBuckets(request)) {
      changes.push({ index, request: requestOf({ ...entry, data: Buffer.from(data!) })! });
      if (changesAuth(request)) seen.clear();
    }
    const pause = checkpoint(task, "comparing", index - first, last - first);
    if (pause !== undefined) await pause;
  }
  return { changes, authRevisions };
}
