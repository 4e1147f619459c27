export { asFix, renewalFix } from "./as-finding.ts";
export { proceduresFor } from "./catalog.ts";
export { evidenceStep, type Need, quorumStep, requestStep } from "./evidence.ts";
export { directoriesOf, replaceSteps, restoreSteps, salvageCommand, salvageSteps } from "./recovery.ts";
export type { MemberFacts, Situation } from "./situation.ts";
