/** Rehearses the recovery of a user's own cluster, and writes its runbook. */
export { Rehearsal } from "./rehearsal.ts";
export { preflightOf, runbookOf } from "../recovery/runbook/source-runbook.ts";
export { RehearsalService, type RehearsalServiceOptions } from "./rehearsal-service.ts";
