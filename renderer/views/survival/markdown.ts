/** The table of failures as Markdown, for slides and documents. Pure. */
import { plain, table } from "../../../core/base/text/markdown.ts";
import type { Effects, SurvivalRow, SurvivalTable } from "../../../core/contract/survival/state.ts";
import { text } from "../../text/index.ts";
import { survivalText as t } from "../../text/survival.ts";

/** @param observedOf what the probes observe, if the row is being tried */
export function survivalMarkdown(
  { answer, rows, notes }: SurvivalTable,
  columns: readonly (keyof Effects)[],
  observedOf: (row: SurvivalRow) => Effects | null,
): string {
  const cells = (effects: Effects, kind: "predicted" | "observed"): string[] =>
    columns.map((column) => {
      const { outcome = "unknown", reason = "" } = effects[column] ?? {};
      return `**${t[kind][column][outcome]}**${reason === "" ? "" : `: ${plain(reason)}`}`;
    });
  const lines = rows.flatMap((row) => {
    const subject = plain(row.kind === "zone" ? `${t.zone} ${row.name} (${row.hosts.join(", ")})` : row.name);
    const observed = observedOf(row);
    if (observed === null) return [[subject, ...cells(row.predicted, "predicted")]];
    return [
      [`${subject}: ${t.prediction}`, ...cells(row.predicted, "predicted")],
      [`${subject}: ${t.observation}`, ...cells(observed, "observed")],
    ];
  });
  return [
    `## ${text.cluster.survivalQuestion}`,
    plain(answer),
    table([[t.lost, ...columns.map((column) => t.columns[column])], ...lines]),
    `${[...notes, t.scope].map((note) => `- ${plain(note)}`).join("\n")}\n`,
  ].join("\n\n");
}
