/** Predicts whether etcd 3.4 to 3.7 starts on a data directory, by the steps of server/etcdserver/bootstrap.go. */
import type { DirectoryReport, Evidence } from "../../contract/diagnosis/report.ts";
import { snapName } from "../../etcd/snap/snap-file.ts";
import { layoutOf } from "../etcd-files/index.ts";
import type { DatabaseFile, ObservedMember } from "./observe.ts";
import { readAsEtcd, type WalReading } from "./wal-reading.ts";
import { lastIndexOf } from "./wal-runs.ts";
import { restorePoint, type WalDamage } from "./wal-scan.ts";

const EVIDENCE_MAX = 5;

export type DamageId =
  | "database-behind-snapshot"
  | "database-corrupt"
  | "wal-corrupt"
  | "wal-missing"
  | "foreign-database"
  | "member-data-lost";

export interface Fault {
  readonly id: DamageId;
  /** a clause about the member, such as "its database is truncated" */
  readonly text: string;
  readonly evidence: readonly Evidence[];
  /** whether etcd exits because of it */
  readonly fatal: boolean;
  /** whether copying the files of a healthy, running member gives the same */
  readonly mayBeCopy?: boolean;
}

export interface Prediction extends Pick<DirectoryReport, "starts" | "reason"> {
  /** those that stop etcd first, in the order in which it meets them */
  readonly faults: readonly Fault[];
}

export function predictStart(member: ObservedMember): Prediction {
  const notChecked = (why: string): Prediction => ({
    starts: "not-checked",
    reason: `Not checked: ${why}.`,
    faults: [],
  });
  if (layoutOf(member.files).snap === undefined)
    return notChecked("it has only WAL files. If it is a --wal-dir, name it right after its data directory");
  if (member.unread.length > 0) return notChecked(member.unread[0]!);
  if (/^3\.[4-7]$/.test(member.etcdVersion)) return predictFor(member, member.etcdVersion);
  // A cluster has the version 3.0 until all of its members have started.
  if (!["", "3.0"].includes(member.etcdVersion))
    return notChecked(`it is of etcd ${member.etcdVersion}, and only 3.4 to 3.7 are known`);
  const [first, ...rest] = ["3.6", "3.4", "3.7"].map((version) => predictFor(member, version));
  if (rest.every(({ starts }) => starts === first!.starts)) return first!;
  // The WAL of a restored 3.6 or 3.7 has no version, but a fault that every version has is certain.
  if ([first!, ...rest].every(({ faults }) => faults.length > 0)) {
    const reason = `Whether etcd starts depends on its version, but ${first!.faults[0]!.text}.`;
    return { ...first!, starts: "not-checked", reason };
  }
  return notChecked("the answer depends on the version of etcd, which the files do not show");
}

function predictFor(member: ObservedMember, version: string): Prediction {
  const reading = readAsEtcd(member.wal, version);
  const faults = [
    databaseFault(member, member.database, version),
    member.received && databaseFault(member, member.received, version),
    ...(member.wal.segments.length === 0 ? [noWal(member)] : logFaults(member, reading, version)),
  ]
    .filter((fault) => fault !== undefined)
    .sort((a, b) => Number(b.fatal) - Number(a.fatal));
  const [first] = faults;
  if (first?.fatal === true) return { starts: "no", reason: `etcd does not start: ${first.text}.`, faults };
  if (member.wal.segments.length === 0) {
    const reason = "Without a WAL, etcd starts as a new member, which the other members of a cluster refuse.";
    return { starts: "as-new-member", reason, faults };
  }
  const reason = first === undefined ? healthyReason(member, reading) : `etcd starts, but ${first.text}.`;
  return { starts: "yes", reason, faults };
}

function healthyReason({ database, received }: ObservedMember, { end, commit }: WalReading): string {
  const { content, problem } = received ?? database;
  const applied = content?.metadata.appliedIndex ?? 0;
  return [
    "etcd starts on these files.",
    ...(received === undefined ? [] : [`It replaces db with ${received.name}, which the leader sent.`]),
    ...(content === undefined ? [`The database is ${problem}, but the WAL is complete.`] : []),
    ...(content?.damage.some(({ kind }) => kind === "meta")
      ? ["One meta page is not valid, so it uses the other."]
      : []),
    ...(applied < commit ? [`It replays the WAL from index ${applied + 1}.`] : []),
    ...(end === undefined ? [] : [`It drops the torn last record, at offset ${end.offset} of ${end.file}.`]),
  ].join(" ");
}

const inSnap = ({ files }: ObservedMember, name: string): string => `${layoutOf(files).snap}/${name}`;
const isAbsent = ({ problem }: DatabaseFile): boolean => problem === "missing" || problem === "empty";

function walEvidence({ files }: ObservedMember, { file, offset, text }: WalDamage): Evidence {
  return { file: `${layoutOf(files).wal}/${file}`, offset, text: text.replace(file, "the file") };
}

/** etcd stores no freelist, so bbolt walks every page when it opens the file. Then etcd decodes every record. */
function databaseFault(member: ObservedMember, database: DatabaseFile, version = ""): Fault | undefined {
  if (isAbsent(database)) return undefined;
  const { content, problem } = database;
  const [id, file] = ["database-corrupt", inSnap(member, database.name)] as const;
  if (content === undefined)
    return { id, text: "its database is corrupt", evidence: [{ file, offset: 0, text: problem }], fatal: true };
  const hasMeta = content.damage.filter(({ kind }) => kind === "meta").length < 2;
  const damage = content.damage.filter(({ kind }) => kind !== "length" && !(kind === "meta" && hasMeta));
  if (damage.length === 0) return undefined;
  return {
    id,
    text: `its database is ${damage.some(({ kind }) => kind === "truncated") ? "truncated" : "corrupt"}`,
    evidence: damage.slice(0, EVIDENCE_MAX).map(({ offset, text }) => ({ file, offset, text })),
    fatal:
      // From 3.6, etcd takes its members from the database.
      (content.metadata.hasCorruptMember && version >= "3.6") ||
      // The end of the file may have held only free pages.
      content.lacksPages ||
      damage.some(({ kind }) => kind !== "inconsistent" && kind !== "truncated"),
  };
}

function noWal({ files }: ObservedMember): Fault {
  return {
    id: "wal-missing",
    text: "its write-ahead log (WAL) is missing, unless it is in a separate --wal-dir",
    evidence: [{ file: layoutOf(files).wal, text: "there is no .wal file" }],
    fatal: false,
  };
}

function logFaults(member: ObservedMember, reading: WalReading, version: string): (Fault | undefined)[] {
  // Up to 3.6, a snapshot counts only if it has both a record in the WAL and a .snap file.
  const snapshot =
    version === "3.7"
      ? reading.snapshots.at(-1)
      : member.snapFiles.find((file) =>
          reading.snapshots.some((one) => one.index === file.index && one.term === file.term),
        );
  const start = snapshot?.index ?? 0;
  const behind = behindSnapshot(member, start) ?? lostRestoredKeys(member);
  if (reading.refused !== undefined) return [refusedWal(member, reading.refused), behind];
  const foreign = foreignFault(member, version);
  return [foreign, behind, missingEntries(member, reading, start) ?? (foreign ? undefined : lostEnd(member, reading))];
}

/** From 3.6, etcd takes its members from the database, and exits when it publishes the name of one that is not there. */
function foreignFault(member: ObservedMember, version: string): Fault | undefined {
  if (member.foreign === undefined) return undefined;
  return {
    id: "foreign-database",
    text: "its database belongs to another history than its WAL, as when an old file is copied back after a restore",
    evidence: [{ file: inSnap(member, "db"), text: member.foreign.text }],
    fatal: member.foreign.lacksMember && version >= "3.6",
  };
}

function refusedWal(member: ObservedMember, { kind }: WalDamage): Fault {
  const state = kind === "missing" || kind === "empty" ? kind : "corrupt";
  return {
    id: kind === "missing" ? "wal-missing" : "wal-corrupt",
    text: `a file of its write-ahead log (WAL) is ${state}`,
    evidence: member.wal.damage.slice(0, EVIDENCE_MAX).map((damage) => walEvidence(member, damage)),
    fatal: true,
  };
}

function behindSnapshot(member: ObservedMember, start: number): Fault | undefined {
  const database = member.received ?? member.database;
  const applied = database.content?.metadata.appliedIndex ?? 0;
  // A corrupt database may only have lost the page with its index.
  if (applied >= start || (applied === 0 && databaseFault(member, database) !== undefined)) return undefined;
  const snapFile = member.snapFiles.find(({ index }) => index === start);
  const state = database.problem;
  return {
    id: "database-behind-snapshot",
    text: `its database is ${state || "older than its last Raft snapshot"}`,
    evidence: [
      { file: inSnap(member, database.name), text: state ? `it is ${state}` : `it has applied Raft index ${applied}` },
      {
        file: snapFile === undefined ? layoutOf(member.files).wal : inSnap(member, snapFile.name),
        text: `the last Raft snapshot is at index ${start}, and etcd replays only the entries after it`,
      },
    ],
    fatal: true,
  };
}

/** Without .snap files, etcd does not notice the loss, and replays the WAL into an empty database. */
function lostRestoredKeys(member: ObservedMember): Fault | undefined {
  const database = member.received ?? member.database;
  const isUnused = database.content?.metadata.appliedIndex === 0 && databaseFault(member, database) === undefined;
  if (restorePoint(member.wal) === undefined || !(isAbsent(database) || isUnused)) return undefined;
  const state = database.problem || "empty";
  return {
    id: "database-behind-snapshot",
    text: `its database is ${state}, so it lacks the keys of the snapshot from which it was restored`,
    evidence: [
      { file: inSnap(member, database.name), text: `it is ${state}` },
      { file: layoutOf(member.files).wal, text: "it begins with a restore, and has only the writes since then" },
    ],
    fatal: false,
  };
}

/** etcd needs every entry after the snapshot from which it starts. */
function missingEntries(member: ObservedMember, reading: WalReading, start: number): Fault | undefined {
  const { runs, segments } = member.wal;
  let reached = start;
  for (const run of runs) if (run.first <= reached + 1) reached = Math.max(reached, lastIndexOf(run));
  const hasLater = runs.some(({ first }) => first > reached && first <= reading.last.index);
  if (segments[0]!.index <= start && !hasLater && reading.commit <= reached) return undefined;
  const gap = {
    file: layoutOf(member.files).wal,
    text: `etcd needs every entry after index ${start}, but entry ${reached + 1} is not there`,
  };
  const newest = reading.snapshots.at(-1);
  if (newest === undefined || newest.index <= start)
    return { id: "wal-missing", text: "a part of its write-ahead log (WAL) is missing", evidence: [gap], fatal: true };
  const name = snapName(newest.term, newest.index);
  const state = member.files.snapshots.has(name) ? "corrupt" : "missing";
  return {
    id: "wal-missing",
    text: `its newest .snap file is ${state}, and its write-ahead log (WAL) does not go back far enough to do without it`,
    evidence: [{ file: inSnap(member, name), text: `the WAL records this snapshot, but the file is ${state}` }, gap],
    fatal: true,
  };
}

/** A torn last record was never acknowledged. It is different if the WAL or the database shows a later commit. */
function lostEnd(member: ObservedMember, { end, last }: WalReading): Fault | undefined {
  const applied = member.database.content?.metadata.appliedIndex ?? 0;
  const committed = Math.max(applied, member.wal.hardState.commit);
  // etcd syncs a file's first records before it gives the file its name.
  if (committed <= last.index && end?.offset !== 0) return undefined;
  const mayBeCopy = member.wal.hardState.commit <= last.index && end?.offset !== 0;
  const ahead = {
    file: applied === committed ? inSnap(member, "db") : layoutOf(member.files).wal,
    text: `Raft index ${committed} was committed, but etcd reads the WAL only up to index ${last.index}`,
  };
  return {
    id: "wal-corrupt",
    text: mayBeCopy
      ? "its write-ahead log (WAL) is older than its database, as after lost writes or in a copy of a running member"
      : "its write-ahead log (WAL) has lost its end, so it can lose writes or crash",
    mayBeCopy,
    evidence: [...(end === undefined ? [] : [walEvidence(member, end)]), ...(committed > last.index ? [ahead] : [])],
    fatal: false,
  };
}

/** A data directory, and whether etcd starts on it. */
export type Directory = ObservedMember & Prediction;
