/** Validates the arguments of the Your cluster view's commands. None of them takes a path. */
import type { BackupCommands, BackupSearch, BackupSelection } from "./backups/commands.ts";
import { EXPANDED_MAX, type TimelineSearch, type TimelineSpan } from "./backups/timeline.ts";
import { diagnosisChecks } from "./check-diagnosis.ts";
import {
  anyText,
  bad,
  bool,
  type Check,
  id,
  integer,
  KEY_CHARS_MAX,
  list,
  oneOf,
  optional,
  orNull,
  record,
  revision,
} from "./validators.ts";

const ROWS_MAX = 5000;
const SELECTED_KEYS_MAX = 50_000;
const TARGETS_MAX = 500;
const KEY_FILE_CHARS_MAX = 1024 * 1024;

const key = anyText(KEY_CHARS_MAX);
const page = { from: integer(0, Number.MAX_SAFE_INTEGER), limit: integer(0, ROWS_MAX) };
const onBackup = record<{ id: string }>({ id });
const search = record<BackupSearch>({
  text: anyText(1000),
  kind: key,
  namespace: orNull(key),
  show: oneOf("all", "existing", "deleted"),
});
const position = integer(-Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);
const timelineSearch = record<TimelineSearch>({
  text: anyText(1000),
  namespace: orNull(key),
  routine: bool,
  span: orNull(record<TimelineSpan>({ start: position, end: position })),
});

const objects = record({
  namespace: key,
  allNamespaces: optional(bool),
  targets: optional(list(record({ type: key, name: optional(key) }), TARGETS_MAX)),
  labels: optional(key),
});

const selection: Check<BackupSelection> = (value, name) => {
  if (typeof value === "object" && value !== null) {
    if ("keys" in value) return { keys: list(key, SELECTED_KEYS_MAX)(value.keys, "keys") };
    if ("search" in value) return { search: search(value.search) };
    if ("deletedAt" in value) return record({ deletedAt: revision })(value);
    if ("prefixes" in value) return { prefixes: list(key, TARGETS_MAX)(value.prefixes, "prefixes") };
    if ("helmRelease" in value) return record({ namespace: key, helmRelease: key })(value);
    if ("namespace" in value) return objects(value);
  }
  return bad(`${name}: expected keys, prefixes, a search or a namespace`);
};

type Args<K extends keyof BackupCommands> = BackupCommands[K]["args"];

export const backupChecks: { readonly [K in keyof BackupCommands]: (args: unknown) => Args<K> } = {
  ...diagnosisChecks,
  "backups.list": record<Args<"backups.list">>({}),
  "backups.close": onBackup,
  "backups.cancel": onBackup,
  "backups.unlock": record<Args<"backups.unlock">>({
    id,
    encryptionConfig: orNull(anyText(KEY_FILE_CHARS_MAX)),
    token: orNull(anyText(KEY_FILE_CHARS_MAX)),
  }),
  "backups.check": onBackup,
  "backups.size": onBackup,
  "backups.search": record<Args<"backups.search">>({ id, search, ...page }),
  "backups.object": record<Args<"backups.object">>({ id, key, revision, reveal: bool }),
  "backups.timeline": record<Args<"backups.timeline">>({ id, search: timelineSearch }),
  "backups.changes": record<Args<"backups.changes">>({
    id,
    search: timelineSearch,
    expanded: list(position, EXPANDED_MAX),
    ...page,
  }),
  "backups.diffChange": record<Args<"backups.diffChange">>({ id, key, revision }),
  "backups.undo": record<Args<"backups.undo">>({ id, revision, force: list(key, SELECTED_KEYS_MAX) }),
  "backups.useOlder": record<Args<"backups.useOlder">>({ id, older: orNull(id) }),
  "backups.extract": record<Args<"backups.extract">>({
    id,
    selection,
    secrets: bool,
    owned: optional(bool),
    revision: optional(revision),
    file: optional(anyText(255)),
  }),
  "backups.helmReleases": onBackup,
  "backups.diff": record<Args<"backups.diff">>({
    old: id,
    new: id,
    changes: list(oneOf("added", "removed", "changed"), 3),
    ...page,
  }),
  "backups.diffObject": record<Args<"backups.diffObject">>({ old: id, new: id, key }),
  "backups.createLab": onBackup,
};
