/** Checks a running etcd cluster: `observe` reads from it, and `reportOf` applies the rules. */
export { endpointProblem, metricsUrlProblem } from "./addresses.ts";
export { type LiveOptions, observe } from "./observe/index.ts";
export { reportOf, RULE_IDS } from "./report.ts";
