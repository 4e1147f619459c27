import type { CheckReport } from "../../../contract/backups/report.ts";
import type { ScenarioResult } from "../../../contract/rehearsal/state.ts";
import type { ProcedureInput } from "../procedure/step.ts";

export interface RunbookInput extends ProcedureInput {
  readonly check: CheckReport;
  /** the scenarios that were rehearsed, passed or not, oldest first */
  readonly results: readonly ScenarioResult[];
  /** how the lab differed from the cluster, a sentence each */
  readonly labDifferences: readonly string[];
  /** wall ms */
  readonly writtenAt: number;
  /** of Quorum Lab */
  readonly version: string;
}
