/** Finds out why etcd or a control plane is down. */
export { observationScript } from "./chain/observe/script.ts";
export { isTranscript } from "./chain/observe/transcript.ts";
export { diagnose, diagnoseHost } from "./diagnose.ts";
export { diagnosisText } from "./text.ts";
