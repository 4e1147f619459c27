/** The report of `backup check` on a directory of backups, as text. */
import { formatBytes, formatCount, plural } from "../../base/text/numbers.ts";
import { visibleWord } from "../../base/text/shell-quote.ts";
import type { Requirement, SeriesReport, SeriesRow, Usability } from "../../contract/backups/series.ts";
import { TIME_SOURCES } from "../../recovery/backup/index.ts";
import { listNames } from "../../recovery/etcd-files/index.ts";
import { findingsText } from "../findings.ts";
import { pkiText } from "./check-pki-text.ts";
import { table } from "./table.ts";

const RESULTS: Readonly<Record<SeriesRow["result"], string>> = {
  restores: "will restore",
  fails: "will not restore",
  "not-checked": "not checked",
  unfinished: "unfinished",
  "other-cluster": "another cluster",
  collapsed: "lacks the cluster's data",
};
const QUESTIONS: Readonly<Record<Requirement, string>> = {
  restores: "Restores:",
  recent: "Is recent:",
  "cluster-data": "Has the cluster's data:",
};
/** A longer table shows half as many of its newest rows, and up to as many of the older rows with a problem. */
const ROWS_MAX = 60;

export function requirementsText({ requirements, usable }: Usability): string {
  const rows = requirements.map(({ requirement, result, evidence }) => [QUESTIONS[requirement], result, evidence]);
  // An "unknown" has no error among the findings to explain the exit code.
  return (
    table(rows, [], 2) + (usable ? "" : "The check fails, because a usable backup must meet all three requirements.\n")
  );
}

function shownRows({ backups, newest }: SeriesReport): readonly SeriesRow[] {
  if (backups.length <= ROWS_MAX) return backups;
  const isNotable = ({ name, result, revision }: SeriesRow): boolean =>
    newest?.endsWith(name) === true || result === "fails" || (result !== "restores" && revision !== undefined);
  return [
    ...backups.slice(0, ROWS_MAX / 2),
    ...backups
      .slice(ROWS_MAX / 2)
      .filter(isNotable)
      .slice(0, ROWS_MAX / 2),
  ];
}

export function seriesText(report: SeriesReport): string {
  const backups = shownRows(report);
  const explained = new Set(report.unchecked?.map(({ name }) => name));
  const skipped = report.skipped.filter((name) => !explained.has(name));
  const hidden = report.backups.length - backups.length;
  const unread = report.backups.filter(({ result }) => result === "not-checked").length;
  const head = ["BACKUP", "TAKEN (UTC)", "FROM", "REVISION", "OBJECTS", "SIZE", "READ", "RESULT"];
  const sources = [...new Set(backups.map(({ timeSource }) => timeSource))];
  const remembered = backups.filter(({ rememberedFrom }) => rememberedFrom !== undefined).length;
  const notes = [
    ...(hidden === 0
      ? []
      : [
          `${plural(hidden, "older row is", "older rows are")} not shown; --json has all rows. Of all backups, ${formatCount(unread)} have not been checked.`,
        ]),
    `FROM: ${sources.map((source) => `"${source}" is ${TIME_SOURCES[source]}`).join("; ")}.`,
    ...(remembered === 0
      ? []
      : [`READ: ${plural(remembered, "row is", "rows are")} remembered from the run on that date.`]),
    ...(skipped.length === 0 ? [] : [`Skipped: ${listNames(skipped.map(visibleWord))}`]),
  ];
  return findingsText(
    report,
    requirementsText(report),
    table([head, ...backups.map(cellsOf)], [3, 4, 5], 2),
    `${notes.join("\n")}\n`,
    ...pkiText(report.pki),
  );
}

function cellsOf(row: SeriesRow): string[] {
  const { result, detail } = row;
  return [
    visibleWord(row.name),
    row.takenAt.slice(0, 16).replace("T", " "),
    row.timeSource,
    String(row.revision ?? "-"),
    row.objects === undefined ? "-" : formatCount(row.objects),
    formatBytes(row.bytes),
    row.rememberedFrom?.slice(0, 10) ?? "now",
    detail === "" ? RESULTS[result] : `${RESULTS[result]}${result === "restores" ? ", but" : ":"} ${detail}`,
  ];
}
