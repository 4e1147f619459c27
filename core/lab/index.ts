/** The lab module's entry point, for the CLI, Electron's main process and tests. */
export { createLab, Lab } from "./lab.ts";
export type { LabOptions } from "./startup/lab-options.ts";
export type { PublishedPort } from "./published-ports.ts";
export { openRecordingFile } from "./recording/recording-host.ts";
export { LabFolderError } from "./library/lab-file.ts";
export { LabCatalogue, type LabEntry } from "./library/catalogue.ts";
export { kindOfFile } from "./library/handed-file.ts";
export { LabDesk } from "./library/desk.ts";
export type { DrillsDoor, DrillsHost, MakeDrillsHost } from "./library/drills-host.ts";
export {
  type MemberProcess,
  type MemberSpawn,
  type SpawnMember,
  spawnNodeMember,
} from "../hosts/member/member-process.ts";
export { PLAIN_SHAPE } from "../contract/labs.ts";
