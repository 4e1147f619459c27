/** The rule on etcd releases with known bugs, from etcd's changelogs and announcements. */
import { plural } from "../../format.ts";
import type { CheckContext } from "../context.ts";
import { notChecked, type Result } from "../result.ts";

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

export function version({ settings, backup }: CheckContext): Result {
  const [oldest] = settings
    .filter((one) => one.program === "etcd" && one.version.startsWith("3."))
    .sort((a, b) => a.version.localeCompare(b.version, "en", { numeric: true }));
  const minor = oldest?.version.replace(/\.\d+$/, "") ?? backup.summary.etcdVersion;
  const needs = "--config with a manifest whose image tag has the patch version";
  const ended = `etcd ${minor} is no longer supported, and gets no more fixes.`;
  const upgrade = "Upgrade one minor version at a time, and one member at a time.";
  if (oldest === undefined)
    return UNSUPPORTED.test(minor)
      ? { status: "info", message: ended, evidence: [notChecked("Known bugs", needs).message], fix: upgrade }
      : notChecked("Known bugs", needs);
  const patch = Number(oldest.version.slice(minor.length + 1));
  const bugs = BUGS.filter(({ fixedIn }) => patch < (fixedIn[minor] ?? 0));
  const subject = `etcd ${oldest.version} (${oldest.source})`;
  if (bugs.length === 0)
    return UNSUPPORTED.test(minor)
      ? { status: "info", message: ended, evidence: [subject], fix: upgrade }
      : { status: "passed", message: `No known data bug in ${subject}.`, threshold: THRESHOLD };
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
