/** Combines what logs and data directories show. The files are the present state, so their advice comes first. */
import type { Cause, DirectoryReport, FixStep } from "../../contract/diagnosis/report.ts";
import { isFatal, isProblem } from "./logs/problems.ts";
import { breaksHistory } from "./risk.ts";

const DAMAGE = new Set(["database-behind-snapshot", "database-corrupt", "wal-corrupt", "wal-missing"]);
const CHECK_FILES: FixStep = {
  text: "Before you change anything, diagnose this log together with the member's data directory.",
  command: "",
};

/** etcd exits with these after it has created an empty database, and before it creates a WAL. */
const BEFORE_WAL = new Set(["member-data-lost", "member-not-added", "join-failed", "initial-cluster-mismatch"]);

export function mergeCauses(
  allOfFiles: readonly Cause[],
  ofLogs: readonly Cause[],
  directories: readonly DirectoryReport[],
): { causes: Cause[]; notes: string[] } {
  const ofFiles = allOfFiles.filter((cause) => !isLeftByFailedStart(cause, ofLogs, directories));
  const causes = [...ofFiles];
  const notes: string[] = [];
  for (const cause of ofLogs) {
    const own = directories.filter(({ member, memberId }) =>
      cause.members.some((one) => one === member || one === memberId),
    );
    const at = ofFiles.findIndex((other) => isSame(cause, other, own, directories));
    if (at >= 0) {
      // The files of one member do not show that it had another history before.
      const leading = breaksHistory(cause) && !breaksHistory(causes[at]!) ? cause : causes[at]!;
      causes[at] = { ...leading, evidence: [...causes[at]!.evidence, ...cause.evidence] };
    } else if (DAMAGE.has(cause.id) && directories.length === 0)
      causes.push({ ...cause, fix: [CHECK_FILES, ...cause.fix] });
    else causes.push(cause);
    if (at < 0 && DAMAGE.has(cause.id))
      for (const { path } of own.filter(({ starts }) => starts === "yes"))
        notes.push(
          `The log shows ${cause.id}, but ${path} does not. Before you act, check that both are from the same time.`,
        );
  }
  const rank = (cause: Cause): number => (breaksHistory(cause) ? 2 : Number(!isProblem(cause.id) || isFatal(cause.id)));
  return { causes: causes.sort((a, b) => rank(b) - rank(a)), notes };
}

function isLeftByFailedStart(
  { id, members }: Cause,
  ofLogs: readonly Cause[],
  directories: readonly DirectoryReport[],
): boolean {
  // A database that etcd has only just created has no buckets, and so no index.
  const isUnused = directories.some(
    ({ path, member, appliedIndex = 0, starts }) =>
      members.includes(member || path) && appliedIndex === 0 && starts === "as-new-member",
  );
  return id === "wal-missing" && isUnused && ofLogs.some((cause) => BEFORE_WAL.has(cause.id));
}

/** @param own the directories of the member whose log it is */
function isSame(
  ofLog: Cause,
  ofFiles: Cause,
  own: readonly DirectoryReport[],
  all: readonly DirectoryReport[],
): boolean {
  const names = [...ofLog.members, ...own.flatMap(({ member, memberId, path }) => [member, memberId, path])];
  const isSameMember = ofFiles.members.some((member) => names.includes(member));
  // One damage can have several messages, and the files show which it is.
  if (ofLog.id !== ofFiles.id) return isSameMember && DAMAGE.has(ofLog.id) && DAMAGE.has(ofFiles.id);
  const isUnnamed = ofLog.members.length === 0 || !all.some(({ member }) => ofFiles.members.includes(member));
  return isSameMember || isUnnamed || !isFatal(ofLog.id);
}
