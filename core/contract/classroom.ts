/** The protocol between the UI and the classroom service (core/classroom). */
import type { DrillFile } from "./drills.ts";

export type OverviewFormat = "markdown" | "csv" | "json";

export interface ClassCommands {
  /** Summarizes this learner's record and the given ones (each the text of a drills.json). */
  "class.overview": { args: { format: OverviewFormat; records: readonly string[] }; reply: DrillFile };
}
