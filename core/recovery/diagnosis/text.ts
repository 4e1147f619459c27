/** A diagnosis as text for a terminal. Its first line is the verdict. */
import { roughDuration } from "../../base/text/duration.ts";
import { plural } from "../../base/text/numbers.ts";
import { plainLine } from "../../base/text/plain-line.ts";
import type {
  Cause,
  DiagnosisReport,
  DirectoryReport,
  Evidence,
  FixStep,
  HostReport,
  LogReport,
  Symptom,
} from "../../contract/diagnosis/report.ts";
import { type ChainReport, LINK_STATES, LINK_TITLES } from "../../contract/diagnosis/chain.ts";
import { fixBranches } from "../../contract/diagnosis/fix-branches.ts";
import { platformText } from "../../contract/diagnosis/platforms.ts";
import { stepLines, TEXT_WIDTH, wrapped } from "../procedures/index.ts";

/** The first step begins within these rows of a terminal that is TEXT_WIDTH columns wide. */
const FIRST_SCREEN = 25;
/** The likeliest fix ends within these lines, if the evidence can make room for it. */
export const FIX_LINES = 40;
const STARTS: Readonly<Record<DirectoryReport["starts"], string>> = {
  yes: "etcd will start",
  no: "etcd will not start",
  "as-new-member": "etcd will start as a new member",
  "not-checked": "not checked",
};

/** @param withAlternatives also prints the other cases of the likeliest fix, and the fixes of further causes */
export function diagnosisText(report: DiagnosisReport, withAlternatives = false): string {
  const { verdict, causes, symptoms, platform, host, next, logs, directories, comparison, notes } = report;
  if (report.chains !== undefined) return textOf(chainBlocks(report, report.chains, withAlternatives));
  const [first, ...further] = causes;
  const heading = [
    verdict,
    ...causes.slice(0, 1).map(causeLine),
    ...(platform ? [`Platform: ${platformText(platform)}`] : []),
    ...(host ? hostLines(host, platform?.from) : []),
  ];
  const blocks = [
    ...(causes.length === 0 ? [heading.map(plainLine)] : []),
    section("Next", next === undefined ? [] : stepLines(next, "  ")),
    ...(first === undefined
      ? []
      : withAlternatives
        ? causeBlocks(heading, first)
        : causeBlocks(heading, { ...first, fix: first.fix.filter(isLikeliest) }, omitted(first, further))),
    ...further.flatMap((cause) => {
      const title = [`Also: ${cause.summary}`, causeLine(cause)];
      return withAlternatives ? causeBlocks(title, cause) : [[...title.map(plainLine), ...evidenceLines(cause)]];
    }),
    section("Symptoms and other messages", symptoms.flatMap(symptomLines)),
    section("Data directories", directories.flatMap(directoryLines)),
    section("Comparison", comparison?.details.flatMap(bullet) ?? []),
    section("Logs", logs.map(logLine)),
    section("Notes", notes.flatMap(bullet)),
  ];
  return textOf(blocks);
}

const textOf = (blocks: readonly (readonly string[])[]): string =>
  blocks.flatMap((lines) => (lines.length === 0 ? [] : `${lines.join("\n")}\n`)).join("\n");

/** One line for each link, and then each broken link with its fix. */
function chainBlocks(report: DiagnosisReport, chains: readonly ChainReport[], withAlternatives: boolean): string[][] {
  const { verdict, causes, symptoms, host, next, directories, comparison, notes } = report;
  const width = Math.max(...Object.values(LINK_TITLES).map(({ length }) => length));
  const linesOf = ({ host, observedAt, links }: ChainReport): string[] => [
    plainLine(`${host}, at ${new Date(observedAt).toISOString().slice(0, 19).replace("T", " ")} UTC`),
    ...links.map(({ link, state, detail }) => {
      const word = state === "broken" ? "BROKEN" : LINK_STATES[state];
      const rest = detail === "" ? "" : state === "waiting" ? ` ${detail}` : ` (${detail})`;
      return `  ${LINK_TITLES[link].padEnd(width)}  ${word}${plainLine(rest)}`;
    }),
  ];
  const warnings = chains.flatMap(({ host, warnings }) =>
    warnings.map((one) => (chains.length > 1 ? `${host}: ${one}` : one)),
  );
  return [
    [plainLine(verdict)],
    ...chains.map(linesOf),
    ...causes.flatMap((cause, at) => linkBlocks(cause, at === 0, withAlternatives)),
    causes[0]?.drill ? [`Practice it: quorum-lab drill run ${causes[0].drill}`] : [],
    section("Warnings", warnings.flatMap(bullet)),
    section("Next", next === undefined ? [] : stepLines(next, "  ")),
    section("Symptoms and other messages", symptoms.flatMap(symptomLines)),
    section("Data directories", directories.flatMap(directoryLines)),
    section("Comparison", comparison?.details.flatMap(bullet) ?? []),
    section("Notes", [...(host?.notRead ?? []).map((one) => `Not read: ${one}`), ...notes].flatMap(bullet)),
  ];
}

function linkBlocks(cause: Cause, isFirst: boolean, withAlternatives: boolean): string[][] {
  const { id, link, host, place, summary, harmless, dataAtRisk, risk, avoid, fix } = cause;
  const title =
    link === undefined ? "Also" : `${isFirst ? "First broken link" : "Also broken"}: ${LINK_TITLES[link]}, on ${host!}`;
  return [
    [
      plainLine(title),
      ...wrapped("  ", summary),
      ...[`Cause: ${id}`, ...(place ? [`Where: ${place}`] : [])].map((line) => `  ${plainLine(line)}`),
    ],
    section("Evidence", evidenceLines(cause)),
    harmless ? [] : section(`Data at risk: ${dataAtRisk}`, wrapped("  ", risk)),
    harmless && !isFirst ? [] : section("What not to do", avoid.flatMap(bullet)),
    ...fixBlocks(withAlternatives ? fix : fix.filter(isLikeliest)),
    withAlternatives ? [] : omitted(cause, []),
  ];
}

function fixBlocks(fix: readonly FixStep[]): string[][] {
  return fixBranches("Fix", fix).map((branch) =>
    section(
      branch.title,
      branch.steps.flatMap((step, index) => stepLines(step, `${String(branch.start + index).padStart(3)}. `)),
    ),
  );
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

function isLikeliest({ when, likeliest }: FixStep): boolean {
  return when === undefined || likeliest === true;
}

/** One line, if the report has steps that the text leaves out. */
function omitted({ fix }: Cause, further: readonly Cause[]): string[] {
  const cases = [...new Set(fix.filter((step) => !isLikeliest(step)).map(({ when }) => `"${when!}"`))];
  const all = [...cases, ...(further.length === 0 ? [] : [plural(further.length, "more cause")])];
  return all.length === 0 ? [] : [plainLine(`--alternatives prints the steps for: ${all.join("; ")}`)];
}

function evidenceLines({ evidence }: Cause): string[] {
  return evidence.map((one) => `  ${evidenceLine(one)}`);
}

/** Evidence follows the fix if it would push the first step off the first screen, or the last step beyond FIX_LINES. */
function causeBlocks(title: readonly string[], cause: Cause, alternatives: string[] = []): string[][] {
  const { dataAtRisk, risk, avoid, fix, drill } = cause;
  const heading = title.map(plainLine);
  const shown = section("Evidence", evidenceLines(cause));
  const warnings = [
    section(`Data at risk: ${dataAtRisk}`, wrapped("  ", risk)),
    section("What not to do", avoid.flatMap(bullet)),
  ];
  const steps = fixBlocks(fix);
  // The fix has a title, and then its first step.
  const fits =
    rowsOf([heading, shown, ...warnings]) + 2 <= FIRST_SCREEN &&
    rowsOf([heading, shown, ...warnings, ...steps]) - 1 <= FIX_LINES;
  return [
    heading,
    ...(fits ? [shown, ...warnings, ...steps, alternatives] : [...warnings, ...steps, alternatives, shown]),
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

function evidenceLine({ file, line, offset, text, ageSeconds }: Evidence): string {
  const place = line === undefined ? (offset === undefined ? "" : `, offset ${offset}`) : `:${line}`;
  const age = ageSeconds === undefined ? "" : ` (${roughDuration(ageSeconds * 1000)} ago)`;
  return plainLine(`${file}${place}${age}: ${text}`);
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
