/** Reads a user's own backup in place. */

// An open backup and its objects.
export { Backup, type BackupOptions } from "./backup.ts";
export { DATABASE_ONLY, type ExtendHistory, gapsAt, type Reach, type WalLimit } from "./reach.ts";
export { readKeyFile } from "./objects/keyring.ts";
export { type ObjectEntry, ObjectStore } from "./objects/object-store.ts";
export { DEFINITIONS } from "./objects/resources.ts";
export { routineGroup } from "./objects/routine.ts";

// `backup check`, for one backup and for a directory of backups.
export { checkBackup } from "./check/index.ts";
export type { CheckOptions } from "./check/prepare.ts";
export { kubeadmConfiguration } from "./check/kubeadm-config.ts";
export { mirrorPodSettings } from "./check/mirror-pods.ts";
export { type NodeFacts, readNodes } from "./check/nodes.ts";
export { TIME_SOURCES } from "./check/rules/age.ts";
export { detectVendor } from "./check/vendor.ts";
export { PkiCopy } from "./pki/copy.ts";
export { Layout as PkiLayout } from "./pki/layout.ts";
export { PKI_RULE_IDS } from "./pki/index.ts";
export type { CachePlace } from "./series/cache.ts";
export { recall, type Recalled } from "./series/baseline.ts";
export { ALL_RULE_IDS, checkJob, hasPassed, type JobOptions, type Outcome, unreadableOutcome } from "./series/index.ts";
export { isMet } from "./series/requirements.ts";
export { operand } from "./series/unchecked.ts";

// `backup get`.
export { RowPrinter } from "./get/cells.ts";
export { compactionHint, entriesOf, hintsForEmpty, type Scope } from "./get/elsewhere.ts";
export { keyDocument, keysWithPrefix } from "./get/keys.ts";
export { rowFields, WITHOUT_MANAGED_FIELDS } from "./get/needed-fields.ts";
export { ReadProblems } from "./get/read-problems.ts";
export { ObjectSelector, parseSelectors, type Selected, type Selectors } from "./get/select.ts";
export { type BackupType, qualifiedName } from "./get/served-type.ts";
export { resolveTargets, type Target, type TargetWords, targetWords } from "./get/targets.ts";

// `backup extract`.
export { LAST_APPLIED } from "./extract/clean.ts";
export { applyCommand, DEFAULT_FILE } from "./extract/commands.ts";
export { dependenciesIn } from "./extract/file.ts";
export { helmReleases } from "./extract/helm-records.ts";
export { extractObjects, type ExtractOptions, warningsAt } from "./extract/index.ts";
export { inNamespace, someOf, spansNamespaces } from "./extract/notes.ts";
export { DEFAULT_SCRIPT, extractKeys, streamKeys } from "./key-script/index.ts";
export type { KeySelection } from "./key-script/select.ts";

// `backup undo`, for which the history module selects the changes.
export { lastState } from "./extract/deletion.ts";
export { changedApplyRecords } from "./undo/appliers.ts";
export { defaultScript, planUndo, type Undo } from "./undo/index.ts";
export type { DescribeWrite } from "./fields/writes.ts";
export type { SelectedChange, UndoRequest } from "./undo/request.ts";
export { SCRIPT_START } from "./undo/script-header.ts";
export { subjectOf } from "./undo/draft.ts";

// `backup size`, `backup diff` and `backup serve`.
export { measureSize } from "./size/index.ts";
export type { Revisions } from "./diff/compare.ts";
export { diffBackups, diffObject } from "./diff/index.ts";
export { keyChanges } from "./diff/key-changes.ts";
export { type BackupServer, serveBackup } from "./serve/index.ts";
export { writeKubeconfig } from "./serve/kubeconfig-file.ts";

// Browsing in the UI.
export { describeObject } from "./browse/object-detail.ts";
export { KeySearch, wordMatcher } from "./browse/search.ts";
