/** A salvage's report for a terminal. */
import { formatCount } from "../../base/text/numbers.ts";
import { plainLine } from "../../base/text/plain-line.ts";
import type { DoubtfulKey, SalvageReport } from "../../contract/diagnosis/report.ts";

const KEYS_SHOWN_MAX = 20;

const HEADINGS: Readonly<Record<DoubtfulKey["doubt"], string>> = {
  missing: "May be missing",
  outdated: "May be outdated, or have another revision or version",
  "back-from-deletion": "May be back from deletion, or outdated",
  altered: "May have a damaged value",
};

export function salvageText(report: SalvageReport): string {
  const { verdict, file, etcdVersion, revision, sources, missing, warnings, doubtfulKeys, unusedFiles, next } = report;
  const lines = [
    verdict,
    ...section(`Wrote ${file}${etcdVersion && `, a snapshot of etcd ${etcdVersion}`}`, sources),
    ...section(`After revision ${revision}`, missing),
    ...section("Warnings", warnings),
    ...section("Not read", unusedFiles),
    ...Object.entries(HEADINGS).flatMap(([kind, heading]) =>
      section(heading, keyLines(doubtfulKeys.filter(({ doubt }) => doubt === kind))),
    ),
    ...section(
      "Next",
      next.flatMap(({ text, command }) => (command === "" ? [text] : [text, `  ${command}`])),
    ),
  ];
  return lines.map((line) => `${plainLine(line)}\n`).join("");
}

function section(heading: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : ["", `${heading}:`, ...lines.map((line) => `  ${line}`)];
}

function keyLines(keys: readonly DoubtfulKey[]): string[] {
  const shown = keys.slice(0, KEYS_SHOWN_MAX).map(({ key, object }) => object || key);
  const more = keys.length - shown.length;
  return more === 0 ? shown : [...shown, `and ${formatCount(more)} more; --json names them all`];
}
