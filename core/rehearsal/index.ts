/** The public interface of the rehearsal module. */
export { Rehearsal } from "./rehearsal.ts";
export { runbookOf } from "./source-runbook.ts";
