/** Renders a drill's debrief as Markdown or self-contained HTML. The JSON format is the report itself. Pure. */
import { SERVICE_NAMES } from "../records/availability.ts";
import { type Block, documentToHtml, documentToMarkdown, section } from "./document.ts";
import type { Report, TimelineLine } from "./report.ts";

/** "+01:23.4" after the start. */
function offset(at: number, start: number): string {
  const ms = Math.max(0, at - start);
  const minutes = Math.floor(ms / 60_000);
  return `+${String(minutes).padStart(2, "0")}:${((ms % 60_000) / 1000).toFixed(1).padStart(4, "0")}`;
}

export function duration(ms: number): string {
  return ms >= 60_000
    ? `${Math.floor(ms / 60_000)} min ${Math.round((ms % 60_000) / 1000)} s`
    : `${(ms / 1000).toFixed(1)} s`;
}

function rows(report: Report): readonly (readonly [string, string])[] {
  const { rpo, rto } = report;
  const faults: readonly (readonly [string, string])[] =
    report.faults === undefined
      ? []
      : [
          [
            "Faults",
            `${report.faults.stories.filter((one) => one.mendedAt !== undefined).length} of ${report.faults.planned} fixed, ${report.faults.wrongReports} wrong reports`,
          ],
        ];
  return [
    ["Result", `${report.passed ? "passed" : "not passed"}, ${report.points} of 100 points`],
    ["Time", duration(report.endedAt - report.startedAt)],
    [
      "Acknowledged writes lost (RPO)",
      rpo === undefined
        ? "no workload"
        : rpo.known
          ? `${rpo.lost} of ${rpo.acknowledged}${rpo.expected ? " (expected in this drill)" : ""}`
          : `unknown: no member responded, so the ${rpo.acknowledged} writes could not be verified`,
    ],
    [
      "Downtime (RTO)",
      rto === undefined
        ? "not measured"
        : `${duration(rto.longestMs)} for the longest outage of ${SERVICE_NAMES[rto.service]}, ${duration(rto.totalMs)} in total`,
    ],
    ...faults,
    ["Commands", String(report.commands.length)],
    ["Dangerous actions", String(report.dangers.filter((danger) => danger.counts).length)],
    ["Hints", String(report.hints.length)],
    ["Seed", String(report.seed)],
  ];
}

/** One row per injected fault: its description, when it was injected, and the times to find and to fix it. */
function faultRows(report: Report): readonly (readonly [string, string, string, string])[] {
  return (report.faults?.stories ?? []).map(({ text, at, foundAt, mendedAt }) => [
    text,
    offset(at, report.startedAt),
    foundAt === undefined ? "not found" : duration(foundAt - at),
    mendedAt === undefined ? "not fixed" : duration(mendedAt - at),
  ]);
}
const FAULT_HEAD = ["Fault", "Injected", "Found after", "Fixed after"] as const;

const MARKS: Readonly<Record<TimelineLine["kind"], string>> = {
  command: "$",
  check: "*",
  danger: "!",
  hint: "?",
  outage: "×",
  lab: "·",
  drill: "–",
};

function lostNames(names: readonly string[], lost: number): string {
  if (names.length === 0) return "";
  return `Lost: ${names.slice(0, 20).join(", ")}${lost > 20 ? ` and ${lost - 20} more` : ""}.`;
}

/** What a debrief teaches, whether or not the drill was attempted. */
export function lessonBlocks({ cause, debrief, steps }: Pick<Report, "cause" | "debrief" | "steps">): Block[] {
  return [
    ...section("Cause", { kind: "markdown", text: cause }),
    ...section("Debrief", { kind: "markdown", text: debrief }),
    ...section(
      "Worked solution",
      ...steps.flatMap(({ explanation, commands }): Block[] => [
        { kind: "markdown", text: explanation },
        { kind: "code", text: commands },
      ]),
    ),
  ];
}

function nextStep({ passed, drill, next }: Report): string {
  if (!passed) return `Try again with another seed: \`quorum-lab drill run ${drill}\``;
  return next === undefined ? "" : `${next.title}: \`quorum-lab drill run ${next.name}\``;
}

/** The lesson comes first, and the event log last. */
export function debriefBlocks(report: Report): Block[] {
  const since = (at: number): string => offset(at, report.startedAt);
  const commands = report.commands.map(
    ({ host, line, status }) => `${host}# ${line}${status === 0 ? "" : `   (exit ${status})`}`,
  );
  const events = report.timeline.map(
    ({ at, kind, host, text }) =>
      `${since(at)} ${MARKS[kind]} ${host === "" ? "" : `${host}: `}${text.replaceAll("\n", "\n         ")}`,
  );
  return [
    {
      kind: "markdown",
      text: `Drill \`${report.drill}\`, ${report.passed ? "passed" : "not passed"}.${report.gaveUp === true ? " You gave up." : ""}`,
    },
    { kind: "table", rows: rows(report) },
    ...lessonBlocks(report),
    ...section("Your commands", { kind: "code", text: commands.join("\n") }),
    ...section("Next step", { kind: "markdown", text: nextStep(report) }),
    ...section(
      "Checks",
      {
        kind: "checks",
        items: report.checks.map(({ passed, name, reason }) => ({ passed, text: `${name}: ${reason}` })),
      },
      { kind: "text", text: report.rpo === undefined ? "" : lostNames(report.rpo.names, report.rpo.lost) },
    ),
    ...section("Score", { kind: "list", items: report.account }),
    ...section("Faults", { kind: "table", head: FAULT_HEAD, rows: faultRows(report) }),
    ...section("Dangerous actions", {
      kind: "list",
      items: report.dangers.map(
        ({ at, text, counts, words }) =>
          `${since(at)} ${text}.${counts ? "" : " This is expected in this drill."} ${words}`,
      ),
    }),
    ...section("Common mistakes", {
      kind: "list",
      items: report.wrongWays.map(({ title, costs }) => `Misconception: "${title}." ${costs}`),
    }),
    ...section("Further reading", { kind: "markdown", text: report.links.map((link) => `- ${link}`).join("\n") }),
    ...section("What happened", { kind: "code", text: events.join("\n") }),
  ];
}

export const toMarkdown = (report: Report): string =>
  documentToMarkdown({ title: report.title, blocks: debriefBlocks(report) });

export const toHtml = (report: Report): string =>
  documentToHtml({ title: report.title, blocks: debriefBlocks(report) });
