/** etcd releases with known bugs, from etcd's changelogs and announcements, and from the differences between its releases. */
import { plural } from "../../base/text/numbers.ts";
import { notChecked, type Result } from "./result.ts";

interface Bug {
  readonly text: string;
  /** by minor version, the first patch without it; the other versions have no such fix */
  readonly fixedIn: Readonly<Record<string, number>>;
  /** whether it loses or corrupts stored data */
  readonly data: boolean;
}

/** When the table was last compared with etcd's releases, and the newest patch of each version then. */
const TABLE_DATE = "2027-01-05";
const NEWEST: Readonly<Record<string, number>> = { "3.4": 45, "3.5": 37, "3.6": 18, "3.7": 5 };

/** The fixes for lost or corrupt data, wrong reads and watches, and access without permission. */
const BUGS: readonly Bug[] = [
  { text: "defragmentation can corrupt a member", fixedIn: { "3.4": 4 }, data: true },
  { text: "an unsaved consistent index can corrupt a member", fixedIn: { "3.4": 8 }, data: true },
  { text: "the WAL and the Raft snapshot can disagree after a crash", fixedIn: { "3.4": 8 }, data: true },
  { text: "members can differ after a crash under load", fixedIn: { "3.5": 3 }, data: true },
  { text: "a single member can lose an acknowledged write in a crash", fixedIn: { "3.4": 21, "3.5": 5 }, data: true },
  { text: "revisions can differ after a crash during defragmentation", fixedIn: { "3.5": 6 }, data: true },
  { text: "the revision can decrease after a crash during compaction", fixedIn: { "3.4": 32, "3.5": 14 }, data: true },
  {
    text: "a snapshot that arrives during defragmentation can corrupt a member",
    fixedIn: { "3.4": 38, "3.5": 23, "3.6": 5 },
    data: true,
  },
  {
    text: "a snapshot from the leader can vanish in a crash",
    fixedIn: { "3.5": 35, "3.6": 15, "3.7": 2 },
    data: true,
  },
  {
    text: "a crash after a defragmentation can bring back the old database, without later writes",
    fixedIn: { "3.5": 37, "3.6": 18, "3.7": 5 },
    data: true,
  },
  { text: "a member panics on v2 entries that 3.5 left in its WAL", fixedIn: { "3.7": 4 }, data: false },
  { text: "removed members can return after the upgrade to 3.6", fixedIn: { "3.5": 26 }, data: false },
  { text: "reads can be stale after the process was paused", fixedIn: { "3.4": 42, "3.5": 28, "3.6": 9 }, data: false },
  { text: "a watch from the compacted revision can miss a deletion", fixedIn: { "3.4": 36, "3.5": 18 }, data: false },
  { text: "a lease shows its keys to users who may not read them", fixedIn: { "3.4": 26, "3.5": 9 }, data: false },
  {
    text: "authorization can be bypassed (CVE-2026-33413, CVE-2026-33343)",
    fixedIn: { "3.4": 42, "3.5": 28, "3.6": 9 },
    data: false,
  },
  {
    text: "a put in a transaction can bypass authorization",
    fixedIn: { "3.4": 44, "3.5": 30, "3.6": 11 },
    data: false,
  },
  {
    text: "revoked certificates are accepted with --listen-client-http-urls (GHSA-3wh4-j44w-pg92)",
    fixedIn: { "3.5": 32, "3.6": 13 },
    data: false,
  },
  {
    text: "a user who may read one key can watch all keys after it (GHSA-xg4h-6gfc-h4m8)",
    fixedIn: { "3.5": 33, "3.6": 14, "3.7": 1 },
    data: false,
  },
  { text: "writes can bypass authorization after an alarm was raised", fixedIn: { "3.5": 36 }, data: false },
];
const UNSUPPORTED = /^3\.[0-4]$/;
const THRESHOLD = `the releases that fix them (etcd's changelogs and source as of ${TABLE_DATE})`;

/** @returns undefined if this minor version is still supported */
export function endOfSupport(minor: string, evidence: string): Result | undefined {
  if (!UNSUPPORTED.test(minor)) return undefined;
  return {
    status: "info",
    message: `etcd ${minor} is no longer supported, and gets no more fixes.`,
    evidence: [evidence],
    fix: "Upgrade one minor version at a time, and one member at a time.",
  };
}

/** @param version such as "3.5.21" @param source where it was found */
export function knownBugs(version: string, source: string): Result {
  const minor = version.replace(/\.\d+$/, "");
  const patch = Number(version.slice(minor.length + 1));
  const bugs = BUGS.filter(({ fixedIn }) => patch < (fixedIn[minor] ?? 0));
  const subject = `etcd ${version} (${source})`;
  if (patch > (NEWEST[minor] ?? (UNSUPPORTED.test(minor) ? Infinity : -1)))
    return notChecked(`Known bugs of ${subject}`, `a newer table than that of ${TABLE_DATE}`);
  if (bugs.length === 0)
    return (
      endOfSupport(minor, subject) ?? {
        status: "passed",
        message: `No known data bug in ${subject}, as of ${TABLE_DATE}.`,
        threshold: THRESHOLD,
      }
    );
  const data = bugs.filter((bug) => bug.data).length;
  return {
    status: data > 0 ? "warning" : "info",
    message:
      data > 0
        ? `${subject} has ${plural(data, "known bug")} that can lose or corrupt data.`
        : `${subject} has ${plural(bugs.length, "known bug")}, but none that affects stored data.`,
    evidence: bugs.map(({ text, fixedIn }) => `${text}; fixed in ${minor}.${fixedIn[minor]!}`),
    threshold: THRESHOLD,
    fix: `Upgrade to ${minor}.${NEWEST[minor]!} or later, one member at a time.${UNSUPPORTED.test(minor) ? ` etcd ${minor} gets no more fixes after that.` : ""}`,
  };
}
