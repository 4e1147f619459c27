/** The report of `backup check` on a directory of backups, as text. */
import { formatBytes, formatCount, plural } from "../../base/text/numbers.ts";
import { visibleWord } from "../../base/text/shell-quote.ts";
import type { SeriesReport, SeriesRow } from "../../contract/backup-series.ts";
import { TIME_SOURCES } from "../../recovery/backup/index.ts";
import { listNames } from "../../recovery/etcd-files/index.ts";
import { findingsText } from "../findings.ts";
import { table } from "./table.ts";

const RESULTS: Readonly<Record<SeriesRow["result"], string>> = {
  restores: "will restore",
  fails: "will not restore",
  "not-checked": "not checked",
  unfinished: "unfinished",
  "other-cluster": "another cluster",
};

export function seriesText(report: SeriesReport): string {
  const { backups, skipped } = report;
  const head = ["BACKUP", "TAKEN (UTC)", "FROM", "REVISION", "OBJECTS", "SIZE", "READ", "RESULT"];
  const sources = [...new Set(backups.map(({ timeSource }) => timeSource))];
  const remembered = backups.filter(({ rememberedFrom }) => rememberedFrom !== undefined).length;
  const notes = [
    `FROM: ${sources.map((source) => `"${source}" is ${TIME_SOURCES[source]}`).join("; ")}.`,
    ...(remembered === 0
      ? []
      : [`READ: ${plural(remembered, "row is", "rows are")} remembered from the run on that date.`]),
    ...(skipped.length === 0 ? [] : [`Skipped: ${listNames(skipped.map(visibleWord))}`]),
  ];
  return findingsText(report, table([head, ...backups.map(cellsOf)], [3, 4, 5], 2), `${notes.join("\n")}\n`);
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
