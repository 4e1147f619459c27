/** The lab module's entry point, for the CLI, Electron's main process and tests. */
export { createLab, Lab } from "./lab.ts";
export type { LabOptions } from "./startup/lab-options.ts";
export type { PublishedPort } from "./published-ports.ts";
export { openRecordingFile } from "./recording/recording-backend.ts";
export { LabDirectoryError } from "./library/lab-file.ts";
export { LabCatalog, type LabEntry } from "./library/catalog.ts";
export { beginsAsClass, kindOfFile } from "./library/opened-file.ts";
export { copyRunningLab } from "./library/running-copy.ts";
export { LabManager } from "./library/lab-manager.ts";
export type { LabManagerAccess, TrainingBackend, TrainingBackendFactory } from "./library/training-backend.ts";
export {
  type MemberProcess,
  type MemberSpawn,
  type SpawnMember,
  spawnNodeMember,
} from "../hosts/member/member-process.ts";
export { PLAIN_SHAPE } from "../contract/labs/state.ts";
