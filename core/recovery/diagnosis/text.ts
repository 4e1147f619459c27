/** A diagnosis as text for a terminal. Its first line is the verdict. */
import { plural } from "../../base/text/numbers.ts";
import { plainLine } from "../../base/text/plain-line.ts";
import type {
  Cause,
  DiagnosisReport,
  DirectoryReport,
  Evidence,
  HostReport,
  LogReport,
  Symptom,
} from "../../contract/diagnosis.ts";
import { fixBranches } from "../../contract/fix-branches.ts";
import { platformText } from "../../contract/platforms.ts";
import { stepLines, TEXT_WIDTH, wrapped } from "../procedures/index.ts";

/** The first step begins within these rows of a terminal that is TEXT_WIDTH columns wide. */
const FIRST_SCREEN = 25;
const STARTS: Readonly<Record<DirectoryReport["starts"], string>> = {
  yes: "etcd will start",
  no: "etcd will not start",
  "as-new-member": "etcd will start as a new member",
  "not-checked": "not checked",
};

export function diagnosisText({
  verdict,
  causes,
  symptoms,
  platform,
  host,
  next,
  logs,
  directories,
  comparison,
  notes,
}: DiagnosisReport): string {
  const heading = [
    verdict,
    ...causes.slice(0, 1).map(causeLine),
    ...(platform ? [`Platform: ${platformText(platform)}`] : []),
    ...(host ? hostLines(host, platform?.from) : []),
  ];
  const blocks = [
    ...(causes.length === 0 ? [heading.map(plainLine)] : []),
    section("Next", next === undefined ? [] : stepLines(next, "  ")),
    ...causes.flatMap((cause, index) =>
      causeBlocks(index === 0 ? heading : [`Also: ${cause.summary}`, causeLine(cause)], cause),
    ),
    section("Symptoms and other messages", symptoms.flatMap(symptomLines)),
    section("Data directories", directories.flatMap(directoryLines)),
    section("Comparison", comparison?.details.flatMap(bullet) ?? []),
    section("Logs", logs.map(logLine)),
    section("Notes", notes.flatMap(bullet)),
  ];
  return blocks.flatMap((lines) => (lines.length === 0 ? [] : `${lines.join("\n")}\n`)).join("\n");
}

/** They are in the heading, because a verdict from a part of the evidence means less. */
function hostLines({ from, read, notRead }: HostReport, fromOfPlatform: string | undefined): string[] {
  return [
    ...(from === fromOfPlatform ? [] : [`Found from: ${from}`]),
    ...read.map((one) => `Read: ${one}`),
    ...notRead.map((one) => `Not read: ${one}`),
  ];
}

function causeLine({ id, members }: Cause): string {
  return `Cause: ${id}${members.length === 0 ? "" : ` (${members.join(", ")})`}`;
}

/** Evidence that would push the first step off the first screen follows the fix. */
function causeBlocks(title: readonly string[], { evidence, dataAtRisk, risk, avoid, fix, drill }: Cause): string[][] {
  const heading = title.map(plainLine);
  const shown = section(
    "Evidence",
    evidence.map((one) => `  ${evidenceLine(one)}`),
  );
  const warnings = [
    section(`Data at risk: ${dataAtRisk}`, wrapped("  ", risk)),
    section("What not to do", avoid.flatMap(bullet)),
  ];
  const steps = fixBranches("Fix", fix).map((branch) =>
    section(
      branch.title,
      branch.steps.flatMap((step, index) => stepLines(step, `${String(branch.start + index).padStart(3)}. `)),
    ),
  );
  // The fix has a title, and then its first step.
  const fits = rowsOf([heading, shown, ...warnings]) + 2 <= FIRST_SCREEN;
  return [
    heading,
    ...(fits ? [shown, ...warnings, ...steps] : [...warnings, ...steps, shown]),
    drill === "" ? [] : [`Practice it: quorum-lab drill run ${drill}`],
  ];
}

/** With the empty line after each block. */
function rowsOf(blocks: readonly (readonly string[])[]): number {
  return blocks
    .flatMap((lines) => (lines.length === 0 ? [] : [...lines, ""]))
    .reduce((rows, line) => rows + Math.max(1, Math.ceil(line.length / TEXT_WIDTH)), 0);
}

function section(title: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [title, ...lines];
}

function bullet(text: string): string[] {
  return wrapped("  - ", text);
}

function evidenceLine({ file, line, offset, text }: Evidence): string {
  const place = line === undefined ? (offset === undefined ? "" : `, offset ${offset}`) : `:${line}`;
  return plainLine(`${file}${place}: ${text}`);
}

function symptomLines({ summary, count, evidence }: Symptom): string[] {
  return [
    ...bullet(`${summary} (${plural(count, "line")})`),
    ...evidence.slice(0, 1).map((one) => `      ${evidenceLine(one)}`),
  ];
}

function directoryLines({
  path,
  member,
  memberId,
  clusterId,
  etcdVersion,
  starts,
  reason,
  revision,
  lastEntry,
}: DirectoryReport): string[] {
  const facts = known({
    member,
    ID: memberId,
    cluster: clusterId,
    etcd: etcdVersion,
    "database at revision": revision,
    "last WAL entry": lastEntry && `${lastEntry.index} of term ${lastEntry.term}`,
  });
  return [plainLine(`  ${path}: ${STARTS[starts]}`), ...wrapped("    ", reason), ...wrapped("    ", facts.join(", "))];
}

function logLine({ file, member, etcdVersion, lines }: LogReport): string {
  return plainLine(`  ${file}: ${[plural(lines, "line"), ...known({ member, etcd: etcdVersion })].join(", ")}`);
}

function known(facts: Readonly<Record<string, string | number | undefined>>): string[] {
  return Object.entries(facts).flatMap(([label, value]) => ((value ?? "") === "" ? [] : `${label} ${value}`));
}
