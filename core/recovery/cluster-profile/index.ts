/** Describes the cluster that a backup comes from, for a rehearsal and its runbook. */
export { detectProfile } from "./detect-profile.ts";
export { OverrideError, parseOverrides } from "./overrides.ts";
export {
  addToTally,
  type DeletedNamespace,
  exportedObjects,
  type KeyTally,
  namespaceKeyTest,
  readRehearsalSource,
  rebuildKeyTest,
  type RehearsalSource,
  type SourceOptions,
} from "./rehearsal-source/index.ts";
export { readRehearsalSubject, type RehearsalSubject } from "./rehearsal-source/subject.ts";
