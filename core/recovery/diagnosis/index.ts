/** Finds out why etcd does not start or serve. */
export { diagnose, diagnoseHost } from "./diagnose.ts";
export { diagnosisText } from "./text.ts";
