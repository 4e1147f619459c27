/** Recognizes a database that does not belong to the WAL beside it, as when an old file is copied back after a restore. */
import { type BackupDatabase, keyText } from "../etcd-files/index.ts";
import { operationsOf, requestOf } from "./requests.ts";
import { requestsOf } from "./lineage.ts";
import type { Membership } from "./membership.ts";
import { termAt } from "./wal-runs.ts";
import { restorePoint, type WalScan } from "./wal-scan.ts";

/** Any put may have been refused, also many times, so the keys are counted. */
const KEYS = { min: 3, max: 16 } as const;

export interface Foreign {
  /** a clause about the database */
  readonly text: string;
  /** whether it does not list the member */
  readonly lacksMember: boolean;
}

/** @param logged the membership according to the WAL and the .snap files alone */
export function foreignDatabase(
  database: BackupDatabase,
  wal: WalScan,
  logged: Membership,
  id: string,
): Foreign | undefined {
  const { appliedIndex, members } = database.metadata;
  // Until the member has run, a restore with etcd 3.4 leaves the old members in the database.
  if (database.damage.length > 0 || appliedIndex <= (restorePoint(wal)?.index ?? 0)) return undefined;
  const isKnown = (member: { id: string }): boolean => logged.members.has(member.id) || logged.removed.has(member.id);
  if (logged.members.has(id) && members.length > 0 && !members.some(isKnown))
    return {
      text: `its member list does not have this member (${id}), nor any other member of the WAL`,
      lacksMember: true,
    };
  const text = otherTerm(database, wal) ?? missingPuts(database, wal);
  return text === undefined ? undefined : { text, lacksMember: false };
}

/** Terms never fall in a log. The database has no term before etcd 3.5. */
function otherTerm({ metadata: { appliedIndex, appliedTerm } }: BackupDatabase, { runs }: WalScan): string | undefined {
  for (const run of appliedTerm === 0 ? [] : runs) {
    const index = Math.min(appliedIndex, run.committed);
    const term = termAt(run, index) ?? appliedTerm;
    if (index === appliedIndex ? term !== appliedTerm : term > appliedTerm)
      return `it has applied Raft index ${appliedIndex} of term ${appliedTerm}, but the WAL has committed index ${index} in term ${term}`;
  }
  return undefined;
}

/** A database that is merely ahead of its WAL has the WAL's last writes, unless it has compacted them since. */
function missingPuts(database: BackupDatabase, wal: WalScan): string | undefined {
  const { appliedIndex, compactRevision } = database.metadata;
  if (appliedIndex <= wal.last.index || (compactRevision > 0 && restorePoint(wal) === undefined)) return undefined;
  const keys = new Set<string>();
  for (const entry of requestsOf(wal, "newest", wal.hardState.commit)) {
    for (const { key, value } of operationsOf(requestOf(entry)).puts) {
      keys.add(keyText(key));
      for (const record of database.records.history(keyText(key)))
        if (record.valueBytes === value.length && database.value(record).equals(value)) return undefined;
    }
    if (keys.size >= KEYS.max) break;
  }
  return keys.size < KEYS.min
    ? undefined
    : `it is ahead of the WAL, but lacks what the WAL last wrote to ${keys.size} keys`;
}
