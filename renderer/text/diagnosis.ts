/** Strings of the diagnosis in the Your cluster view. They load with the view. */
import { type DetectedPlatform, platformText } from "../../core/contract/diagnosis/platforms.ts";
import { plural } from "../../core/base/text/numbers.ts";
import type { DirectoryReport, Evidence, LogReport, SalvageReport } from "../../core/contract/diagnosis/report.ts";
import { count, size } from "../derive/format.ts";

const day = new Intl.DateTimeFormat("en-US", { month: "short", day: "numeric", timeZone: "UTC" });
const time = new Intl.DateTimeFormat("en-US", { timeStyle: "medium", hourCycle: "h23", timeZone: "UTC" });
const facts = (...all: readonly (string | false)[]): string => all.filter(Boolean).join(" · ");
/** The desktop app names an input by its whole path. */
const shortName = (path: string): string => path.split(/[/\\]/).slice(-2).join("/");

export const diagnosisText = {
  title: "Diagnosis",
  open: "Diagnose...",
  diagnoseIt: "Diagnose it",
  invitation: {
    title: "etcd is down, or does not start?",
    hint: "Paste a log here, or drop logs and data directories, to find the cause and salvage the data.",
  },
  start: {
    title: "Paste a log, or drop logs and data directories",
    hint: "From one member or several, of etcd 3.4 to 3.7. Archives work too. Stop a member before you copy its data directory.",
    privacy: "Your files are never changed and stay on the computer that runs Quorum Lab.",
    terminal: "On the member's host:",
    command: "quorum-lab diagnose PATH...",
  },
  inputs: "Inputs",
  shortName,
  remove: (name: string) => `Remove ${name}`,
  add: { paste: "Paste a log...", files: "Add files...", directory: "Add a directory..." },
  paste: { title: "Paste a log", label: "The log of one member or several, with any prefixes", go: "Diagnose" },
  adding: (name: string) => `Adding ${name}`,
  notAdded: (name: string, reason: string) => `Could not add ${name}: ${reason}`,
  unreadable: (path: string) => `the browser cannot read ${path}. Use a copy that your user can read.`,
  tooManyFiles: (most: number) => `it has more than ${count(most)} files. Choose the data directory or the logs in it.`,
  tooLongToPaste: (most: number) => `A pasted log can have up to ${size(most)}. Save it as a file, and add that.`,
  tabsLabel: "Report",
  tabs: { cause: "Cause", salvage: "Salvage" },
  running: { diagnosis: "Diagnosing", salvage: "Salvaging" },
  notRun: "The inputs have changed",
  risks: { yes: "Data is at risk.", no: "Data is not at risk.", unknown: "Data may be at risk." },
  affected: (members: readonly string[]) => `Affected: ${members.join(", ")}.`,
  moreCauses: (n: number) => `${plural(n, "more cause")} below.`,
  nextStep: "Next",
  platform: (platform: DetectedPlatform) => `Platform: ${platformText(platform)}`,
  platformLabel: "Platform",
  detectPlatform: "Detect the platform",
  evidence: "Evidence",
  moreEvidence: (n: number) => `${count(n)} more`,
  place: ({ file, line, offset }: Evidence) =>
    facts(file, line !== undefined && `line ${line}`, offset !== undefined && `offset ${offset}`),
  avoid: "What not to do",
  fix: "Fix",
  practice: "Practice in a drill",
  practiceHint: (title: string) => `Starts the drill "${title}" in a lab of its own, without your data`,
  otherCause: (summary: string) => `Also found: ${summary}`,
  symptoms: (n: number) => plural(n, "symptom"),
  times: (n: number) => (n > 1 ? `${count(n)} times` : ""),
  notes: "Notes",
  timeline: {
    title: "Timeline",
    events: "Events in the logs",
    none: "No known message of etcd was found.",
    marks: { evidence: "evidence", "other-cause": "other cause", symptom: "symptom", context: "context" },
    about: ({ file, etcdVersion, lines }: LogReport) =>
      facts(file, etcdVersion && `etcd ${etcdVersion}`, plural(lines, "line")),
    time: (at: number) => `${day.format(at)} ${time.format(at)}`,
    zone: "UTC",
    line: (line: number) => `line ${line}`,
    noTimes: "A log without times is drawn by line number, and listed last.",
  },
  directories: {
    title: "Data directories",
    starts: {
      yes: "starts",
      no: "does not start",
      "as-new-member": "starts as a new member",
      "not-checked": "not checked",
    },
    newest: "newest data",
    facts: ({ member, memberId, clusterId, etcdVersion, revision, lastEntry }: DirectoryReport) =>
      facts(
        (member || memberId) && `member ${member || memberId}`,
        clusterId && `cluster ${clusterId}`,
        etcdVersion && `etcd ${etcdVersion}`,
        revision !== undefined && `database at revision ${count(revision)}`,
        lastEntry !== undefined && `WAL up to index ${count(lastEntry.index)} in term ${count(lastEntry.term)}`,
      ),
  },
  openAsBackup: "Open as a backup",
  salvage: {
    start: "Salvage the data",
    hint: "Writes a new snapshot. The data directories are not changed",
    needsDirectory: "Add the data directory to salvage it...",
    notAdvised: "The diagnosis does not advise restoring this snapshot. Read its fix first.",
    facts: ({ file, keys, revision, etcdVersion }: SalvageReport) =>
      facts(file, plural(keys, "key"), `revision ${count(revision)}`, etcdVersion && `etcd ${etcdVersion}`),
    temporary: "Save it: it is deleted when you close the diagnosis or quit. It includes any Secrets.",
    save: { snapshot: "Save the snapshot", report: "Save the report" },
    copying: "Copying...",
    saved: "Saved.",
    sections: { missing: "Known to be missing", warnings: "Warnings", unused: "Not read", sources: "Made from" },
    doubtful: (n: number) => `${plural(n, "key")} in doubt`,
    doubts: {
      missing: "may be missing",
      outdated: "may be outdated",
      altered: "may be damaged",
      "back-from-deletion": "may have been deleted",
    },
    more: (n: number) => `The saved report lists ${count(n)} more.`,
    next: "Next",
  },
  close: {
    title: "Close the diagnosis?",
    about: "This deletes the salvaged snapshot. A copy that you saved or opened as a backup stays.",
    go: "Close and delete",
  },
} as const;
