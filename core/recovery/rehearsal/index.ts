/** The public interface of the rehearsal module. */
export { Rehearsal } from "./rehearsal.ts";
export { preflightOf, runbookOf } from "./source-runbook.ts";
