/** etcd releases with known bugs, from etcd's changelogs and announcements. */
import { plural } from "../base/text/numbers.ts";
import type { Result } from "./result.ts";

interface Bug {
  readonly text: string;
  /** by minor version, the first patch without it; the minor versions that are not listed never had it */
  readonly fixedIn: Readonly<Record<string, number>>;
  /** whether it loses or corrupts stored data */
  readonly data: boolean;
}

const BUGS: readonly Bug[] = [
  { text: "members can differ after a crash under load", fixedIn: { "3.5": 3 }, data: true },
  { text: "a single member can lose an acknowledged write in a crash", fixedIn: { "3.4": 21, "3.5": 5 }, data: true },
  { text: "revisions can differ after a crash during defragmentation", fixedIn: { "3.5": 6 }, data: true },
  { text: "the revision can decrease after a crash during compaction", fixedIn: { "3.4": 32, "3.5": 14 }, data: true },
  {
    text: "a snapshot that arrives during defragmentation can corrupt a member",
    fixedIn: { "3.4": 38, "3.5": 23, "3.6": 5 },
    data: true,
  },
  { text: "removed members can return after the upgrade to 3.6", fixedIn: { "3.5": 26 }, data: false },
  { text: "reads can be stale after the process was paused", fixedIn: { "3.5": 28, "3.6": 9 }, data: false },
  {
    text: "authorization can be bypassed (CVE-2026-33413, CVE-2026-33343)",
    fixedIn: { "3.4": 42, "3.5": 28, "3.6": 9 },
    data: false,
  },
];
const UNSUPPORTED = /^3\.[0-4]$/;
const THRESHOLD = "the releases that fix them (etcd's changelogs)";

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
  if (bugs.length === 0)
    return (
      endOfSupport(minor, subject) ?? {
        status: "passed",
        message: `No known data bug in ${subject}.`,
        threshold: THRESHOLD,
      }
    );
  const fixed = Math.max(...bugs.map(({ fixedIn }) => fixedIn[minor]!));
  const data = bugs.filter((bug) => bug.data).length;
  return {
    status: data > 0 ? "warning" : "info",
    message:
      data > 0
        ? `${subject} has ${plural(data, "known bug")} that can lose or corrupt data.`
        : `${subject} has ${plural(bugs.length, "known bug")}, but none that affects stored data.`,
    evidence: bugs.map(({ text, fixedIn }) => `${text}; fixed in ${minor}.${fixedIn[minor]!}`),
    threshold: THRESHOLD,
    fix: `Upgrade to ${minor}.${fixed} or later, one member at a time.`,
  };
}
