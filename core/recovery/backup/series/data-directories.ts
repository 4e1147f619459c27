/** The rule on a directory that has both backups and a data directory, whose member may be running. */
import { dirname, join } from "node:path";
import { plural } from "../../../base/text/numbers.ts";
import { visibleWord } from "../../../base/text/shell-quote.ts";
import type { SeriesReport } from "../../../contract/backups/series.ts";
import { listNames } from "../../etcd-files/index.ts";
import type { Result } from "../../findings/index.ts";
import { duration } from "../check/rules/age.ts";
import type { Job } from "./job.ts";
import { SUBJECTS } from "./requirements.ts";
import type { Series } from "./series.ts";
import { operand } from "./unchecked.ts";

/** For the report on the backups. */
export function uncountedDirectories(root: string, names: readonly string[]): Result {
  return {
    status: "info",
    message: `${plural(names.length, "data directory does", "data directories do")} not count, because a running member would always look like a fresh backup.`,
    evidence: [listNames(names.map(visibleWord))],
    fix: `To check a data directory, name it: quorum-lab backup check ${operand(join(root, names[0]!))}`,
  };
}

/**
 * For the report on the data directory that `root` stands for.
 * @param report on the backups
 */
export function backupsBeside(
  root: string,
  dataDirectory: string,
  { items, own }: Series,
  report: SeriesReport,
  { now, ignored }: Job,
): Result {
  const newest = own.at(-1);
  const problems = report.findings.filter(
    ({ rule, status }) =>
      SUBJECTS[rule as keyof typeof SUBJECTS] !== "cluster" && (status === "error" || status === "warning"),
  );
  const fails = !report.usable || problems.some(({ rule, status }) => status === "error" && !ignored.includes(rule));
  const state =
    newest === undefined
      ? "No backup among them can be recommended."
      : `The newest that will restore is ${visibleWord(newest.name)}, which is ${duration(now - newest.taken.ms)} old.`;
  const { name, path } = newest ?? items.at(-1)!;
  // Such a directory would stand for the data directory again.
  const isMixed = dirname(name) === "." || `${dataDirectory}/`.startsWith(`${dirname(name)}/`);
  return {
    status: fails ? "error" : problems.length > 0 ? "warning" : "info",
    message: `The verdict is about the data directory ${visibleWord(join(root, dataDirectory))}, which is no backup while its member runs. There ${items.length === 1 ? "is" : "are"} also ${plural(items.length, "backup")}. ${state}`,
    evidence: problems.map(({ rule, message }) => `${rule}: ${message}`),
    fix: isMixed
      ? `Keep the backups in a directory of their own, and check that directory. For this backup alone: quorum-lab backup check ${operand(path)}`
      : `To check the backups, name their directory: quorum-lab backup check ${operand(dirname(path))}`,
  };
}
