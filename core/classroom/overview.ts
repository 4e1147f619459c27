/**
 * An instructor's overview of many learners' records. The records are untrusted, so every format escapes their text.
 */
import { best, type Progress } from "../drills/progress.ts";
import type { OverviewFormat } from "../contract/classroom.ts";
import { escapeHtml, htmlPage } from "../drills/run/html.ts";

const TITLE = "Drills: an overview";

/** @param drills the known drills, in column order; any other drills that a learner has attempted follow them */
export function overview(all: readonly Progress[], drills: readonly string[], format: OverviewFormat | "html"): string {
  switch (format) {
    case "json":
      // JSON.stringify leaves DEL and the C1 controls as they are
      return `${JSON.stringify(all, null, 1).replace(/[\u007f-\u009f]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`)}\n`;
    case "csv":
      return toCsv(all);
    case "markdown":
      return toMarkdown(pointsTable(all, drills));
    case "html":
      return toHtml(pointsTable(all, drills));
  }
}

/** Replaces line breaks, terminal escape characters and bidirectional controls with spaces. */
const plain = (text: string): string => text.replace(/[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu, " ");

const triedBy = ({ attempts }: Progress): string[] => [...new Set(attempts.map(({ drill }) => drill))].sort();
const hasPassed = ({ attempts }: Progress, drill: string): boolean =>
  attempts.some((one) => one.drill === drill && one.passed);

/**
 * Spreadsheets split at semicolons in many locales, whatever the quotes say, so a formula can also start behind one.
 */
function csvCell(text: string): string {
  const safe = plain(text).replace(/(^|;)(?=[\s"]*[=+\-@])/g, "$1'");
  return /[",;]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/** One line for each learner and drill. */
function toCsv(all: readonly Progress[]): string {
  const head =
    "learner,drill,attempts,passed,best points,best seconds,hints,dangerous acts,writes lost,longest outage s";
  const rows = all.flatMap((progress) =>
    triedBy(progress).map((drill) => {
      const tries = progress.attempts.filter((one) => one.drill === drill);
      const top = best(progress, drill)!;
      return [
        progress.learner,
        drill,
        tries.length,
        hasPassed(progress, drill) ? "yes" : "no",
        top.points,
        top.seconds,
        top.hints,
        [...new Set(tries.flatMap((one) => one.dangers))].join(" "),
        top.lost < 0 ? "" : top.lost,
        top.outageMs < 0 ? "" : (top.outageMs / 1000).toFixed(1),
      ]
        .map((cell) => csvCell(String(cell)))
        .join(",");
    }),
  );
  return `${[head, ...rows].join("\n")}\n`;
}

/** A header, then a row for each learner with the best points of each drill. */
function pointsTable(all: readonly Progress[], drills: readonly string[]): string[][] {
  const tried = new Set(all.flatMap(triedBy));
  const columns = [...new Set([...drills.filter((drill) => tried.has(drill)), ...[...tried].sort()])];
  const rows = all.map((progress) => [
    progress.learner,
    ...columns.map((drill) => {
      const top = best(progress, drill);
      return top === undefined ? "" : `${top.points}${hasPassed(progress, drill) ? "" : " (open)"}`;
    }),
    String(columns.filter((drill) => hasPassed(progress, drill)).length),
  ]);
  return [["learner", ...columns, "passed"], ...rows].map((row) => row.map(plain));
}

function toMarkdown([head = [], ...rows]: readonly string[][]): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replace(/[\\`*_[\]<>&|~$]|:(?=\/\/)/g, "\\$&")).join(" | ")} |`;
  return `${[`# ${TITLE}`, "", line(head), `|---|${"---:|".repeat(head.length - 1)}`, ...rows.map(line)].join("\n")}\n`;
}

function toHtml([head = [], ...rows]: readonly string[][]): string {
  const line = (cells: readonly string[], tag: string): string =>
    `<tr>${cells.map((cell) => `<${tag}>${escapeHtml(cell)}</${tag}>`).join("")}</tr>`;
  return htmlPage(TITLE, `<table>\n${[line(head, "th"), ...rows.map((row) => line(row, "td"))].join("\n")}\n</table>`);
}
