/** A teacher's overview of many learners' records, as a file. Records are untrusted, so every format escapes them. */
import { plain } from "../base/text/markdown.ts";
import type { ClassOutline, Overview, OverviewFormat, ResultKind } from "../contract/classroom/state.ts";
import { LINK_TITLES } from "../contract/diagnosis/chain.ts";
import type { IncidentSummary, MapLink } from "../contract/drills/incidents.ts";
import { practiceMap } from "../drills/practice-map.ts";
import type { Progress } from "../drills/progress.ts";
import { escapeHtml, htmlPage } from "../drills/run/html.ts";
import { learnersIn } from "./class-outlines.ts";
import { numberedLesson } from "./lesson-numbers.ts";
import { toCsv } from "./overview-csv.ts";
import { learnersOf } from "./roster.ts";
import { type KnownMaterial, summarize } from "./summary.ts";

const TITLE = "Drills: an overview";

interface Section {
  /** "" for the drills, which follow the title */
  readonly heading: string;
  /** the first is the header */
  readonly rows: readonly (readonly string[])[];
  /** how many columns hold text; the others hold numbers */
  readonly textColumns: number;
}

/**
 * @param drill the known drills, in column order; any others that a learner has attempted follow them
 * @param lesson the known lessons, in the order of the course
 * @param shown the only class to show. JSON still has all results, because it is read again
 * @param incidents what On call can draw
 */
export function overview(
  all: readonly Progress[],
  drill: readonly string[],
  format: OverviewFormat,
  lesson: readonly string[] = [],
  shown?: ClassOutline,
  incidents: readonly IncidentSummary[] = [],
): string {
  const learners = learnersOf(all);
  if (format === "json") {
    const records = learners.map(({ record }) => record);
    // JSON.stringify leaves DEL and the C1 controls as they are
    return `${JSON.stringify(records, null, 1).replace(/[\u007f-\u009f]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`)}\n`;
  }
  const listed = shown === undefined ? learners : learnersIn(shown, learners);
  if (format === "csv") return toCsv(listed);
  const summary = summarize(listed, shown === undefined ? { drill, lesson } : materialOf(shown, lesson));
  const map = practiceMap(
    incidents,
    listed.map(({ onCall }) => onCall),
  );
  const sections = [...sectionsOf(withLessonNumbers(summary, lesson)), ...mapSections(map)];
  return (format === "html" ? toHtml : toMarkdown)(sections, summary.notes);
}

/** The columns of a class. @param course the known lessons, in their order */
export function materialOf({ lessons, drills, exam }: ClassOutline, course: readonly string[]): KnownMaterial {
  return {
    lesson: lessons.map(({ name }) => name).sort((a, b) => course.indexOf(a) - course.indexOf(b)),
    drill: drills.map(({ name }) => name),
    exam: exam === "" ? [] : [exam],
    isComplete: true,
  };
}

function withLessonNumbers(summary: Overview, course: readonly string[]): Overview {
  const numbered = <T extends { readonly kind: ResultKind; readonly name: string }>(one: T): T =>
    one.kind === "lesson" ? { ...one, name: numberedLesson(one.name, course) } : one;
  return { ...summary, columns: summary.columns.map(numbered), failures: summary.failures.map(numbered) };
}

function sectionsOf(summary: Overview): Section[] {
  const has = (kind: ResultKind): boolean => summary.columns.some((column) => column.kind === kind);
  const failures = summary.failures.map(({ kind, name, text, failed, stillFailed, attempted }) => [
    // The cells are plain text, so the Markdown of a question would show.
    text.replace(/`([^`]+)`/g, "$1"),
    `${kind} ${name}`,
    `${failed} of ${attempted}`,
    String(stillFailed),
  ]);
  const head = ["check or question", "in", "learners who failed it", "in their last attempt"];
  return [
    resultsSection(summary, "drill", "", "passed"),
    ...(has("lesson") ? [resultsSection(summary, "lesson", "Lessons: correct first answers", "completed")] : []),
    ...(has("exam") ? [resultsSection(summary, "exam", "Exams", "passed")] : []),
    ...(failures.length > 0 ? [{ heading: "Most often failed", rows: [head, ...failures], textColumns: 2 }] : []),
  ];
}

function mapSections(map: readonly MapLink[]): Section[] {
  const met = map.flatMap(({ link, incidents }) =>
    incidents.map((one) => [LINK_TITLES[link], one.title, String(one.met), String(one.solved)]),
  );
  if (met.length === 0) return [];
  const links = map.map(({ link, total, incidents }) => [
    LINK_TITLES[link],
    ...[total, incidents.length, incidents.filter(({ solved }) => solved > 0).length].map(String),
  ]);
  return [
    { heading: "On call: the chain", rows: [["link", "incidents", "met", "solved"], ...links], textColumns: 1 },
    {
      heading: "On call: the incidents that were met",
      rows: [["link", "incident", "learners who met it", "learners who solved it"], ...met],
      textColumns: 2,
    },
  ];
}

function resultsSection(summary: Overview, kind: ResultKind, heading: string, total: string): Section {
  const ofKind = <T>(items: readonly T[]): T[] => items.filter((_, at) => summary.columns[at]!.kind === kind);
  const rows = summary.rows.map(({ learner, cells }) => [
    learner,
    ...ofKind(cells).map((cell) => (cell === null ? "" : `${cell.score}${cell.passed ? "" : " (not passed)"}`)),
    String(ofKind(cells).filter((cell) => cell?.passed === true).length),
  ]);
  const head = ["learner", ...ofKind(summary.columns).map(({ name }) => name), total];
  return { heading, rows: [head, ...rows], textColumns: 1 };
}

function toMarkdown(sections: readonly Section[], notes: readonly string[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.map(plain).join(" | ")} |`;
  const blocks = sections.flatMap(({ heading, rows: [head = [], ...rows], textColumns }) => {
    const alignment = `|${"---|".repeat(textColumns)}${"---:|".repeat(head.length - textColumns)}`;
    return [...(heading === "" ? [] : [`## ${heading}`]), [line(head), alignment, ...rows.map(line)].join("\n")];
  });
  return `${[`# ${TITLE}`, ...blocks, ...notes.map(plain)].join("\n\n")}\n`;
}

function toHtml(sections: readonly Section[], notes: readonly string[]): string {
  const line = (cells: readonly string[], tag: string): string =>
    `<tr>${cells.map((cell) => `<${tag}>${escapeHtml(cell)}</${tag}>`).join("")}</tr>`;
  const blocks = sections.flatMap(({ heading, rows }) => [
    ...(heading === "" ? [] : [`<h2>${heading}</h2>`]),
    `<table>\n${rows.map((row, at) => line(row, at === 0 ? "th" : "td")).join("\n")}\n</table>`,
  ]);
  return htmlPage(TITLE, [...blocks, ...notes.map((note) => `<p>${escapeHtml(note)}</p>`)].join("\n"));
}
