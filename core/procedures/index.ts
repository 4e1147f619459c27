export { evidenceStep, type Need } from "./evidence.ts";
export { quorumStep, replaceSteps, salvageCommand, salvageSteps } from "./fix-steps.ts";
export type { MemberFacts, Situation } from "./situation.ts";
