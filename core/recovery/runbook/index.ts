/** The recovery steps for a user's own cluster, and the runbook that prints them. */
export { clusterToken, initialCluster } from "./procedure/etcd-tools.ts";
export { procedure, whyNotApplicable } from "./procedure/index.ts";
export { preflightFile } from "./procedure/preflight/index.ts";
export { PREFLIGHT_STEP } from "./procedure/shared-steps.ts";
export { type Action, type ProcedureInput, type Step, WORKSTATION } from "./procedure/step.ts";
export { preflightOf, procedureInput, runbookOf } from "./source-runbook.ts";
