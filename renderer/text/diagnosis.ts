/** Strings of the diagnosis in the Your cluster view. They load with the view. */
import { type ChainLink, LINK_TITLES } from "../../core/contract/diagnosis/chain.ts";
import { type DetectedPlatform, platformText } from "../../core/contract/diagnosis/platforms.ts";
import { roughDuration } from "../../core/base/text/duration.ts";
import { plural } from "../../core/base/text/numbers.ts";
import type {
  Cause,
  DirectoryReport,
  Evidence,
  LogReport,
  SalvageReport,
} from "../../core/contract/diagnosis/report.ts";
import { count, dateTime, size } from "../derive/format.ts";

const day = new Intl.DateTimeFormat("en-US", { month: "short", day: "numeric", timeZone: "UTC" });
const time = new Intl.DateTimeFormat("en-US", { timeStyle: "medium", hourCycle: "h23", timeZone: "UTC" });
const facts = (...all: readonly (string | false)[]): string => all.filter(Boolean).join(" · ");
/** The desktop app names an input by its whole path. */
const shortName = (path: string): string => path.split(/[/\\]/).slice(-2).join("/");
const onHost = (host: string | undefined): string => (host === undefined ? "" : ` on ${host}`);
const COLLECT = "sudo quorum-lab diagnose --collect host.txt";

export const diagnosisText = {
  title: "Diagnosis",
  open: "Diagnose...",
  diagnoseIt: "Diagnose it",
  collect: COLLECT,
  invitation: {
    title: "The control plane is down?",
    hint: `Run \`${COLLECT}\` on the host, and drop the file here. Logs and data directories work too.`,
  },
  start: {
    title: "The control plane is down",
    hint: "Run this command on the host, and drop the file here. Add a file from each host to compare them.",
    privacy: "Your files are never changed and stay on the computer that runs Quorum Lab.",
    otherInputs:
      "Logs, archives and data directories of etcd 3.4 to 3.7 work too. Stop a member before you copy its data directory.",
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
  chain: {
    title: "The chain of each host",
    hostName: "Host name",
    observed: dateTime,
    firstBroken: "first broken link",
    absent: "not on this host",
    linkOn: (link: ChainLink, host: string | undefined) => `${LINK_TITLES[link]}${onHost(host)}`,
    warnings: (host: string) => `Warnings for ${host}`,
  },
  risks: { yes: "Data is at risk.", no: "Data is not at risk.", unknown: "Data may be at risk." },
  affected: (members: readonly string[]) => `Affected: ${members.join(", ")}.`,
  moreCauses: (n: number) => `${plural(n, "more cause")} below.`,
  nextStep: "Next",
  platform: (platform: DetectedPlatform) => `Platform: ${platformText(platform)}`,
  platformLabel: "Platform",
  detectPlatform: "Detect the platform",
  evidence: "Evidence",
  moreEvidence: (n: number) => `${count(n)} more`,
  place: ({ file, line, offset, ageSeconds }: Evidence) =>
    facts(
      file,
      line !== undefined && `line ${line}`,
      offset !== undefined && `offset ${offset}`,
      ageSeconds !== undefined && `logged or changed ${roughDuration(ageSeconds * 1000)} before`,
    ),
  avoid: "What not to do",
  fix: "Fix",
  practice: "Practice in a drill",
  practiceHint: (title: string) => `Starts the drill "${title}" in a lab of its own, without your data`,
  otherCause: ({ host, summary }: Cause) => `Also found${onHost(host)}: ${summary}`,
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
