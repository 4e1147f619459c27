/** Strings of the Your cluster view. They load with the view. */
import { plural } from "../../core/base/text/numbers.ts";
import { GIVEN_BYTES_MAX, GIVEN_FILES_MAX } from "../../core/contract/backups/given-files.ts";
import type {
  BackupFile,
  BackupProgress,
  DiffReport,
  FindingStatus,
  PkiFile,
  SizeReport,
  Usage,
} from "../../core/contract/backups/report.ts";
import { count, dateTime, size } from "../derive/format.ts";
import { capitalized, list } from "./wording.ts";

const FORMS = { snapshot: "snapshot", database: "database copy", "data-directory": "data directory" } as const;

const check = {
  running: "Checking the backup",
  keep: "Keep with the backup",
  testKeys: "Test my keys...",
  noProblems: "No errors or warnings.",
  statuses: {
    error: "error",
    warning: "warning",
    info: "note",
    passed: "passed",
    "not-checked": "not checked",
  } satisfies Record<FindingStatus, string>,
  folded: {
    passed: (n: number) => `${plural(n, "check")} passed`,
    "not-checked": (n: number) => `${plural(n, "check needs", "checks need")} more input`,
  },
  inputs: {
    pki: {
      title: "PKI",
      about: "Check that your copy of /etc/kubernetes has all that a rebuild on new hosts needs.",
      directory: "Choose a directory with the PKI",
      files: ["Archive...", "Choose a tar archive with the PKI"],
      remove: "Remove the PKI",
    },
    config: {
      title: "Configuration",
      about: "Check the cluster's manifests, systemd units and certificates too.",
      directory: "Choose a directory with the configuration",
      files: ["Files...", "Choose files of the configuration"],
      remove: "Remove the configuration",
    },
    label: "Further files to check",
    directory: "Directory...",
    remove: "Remove",
    privacy: "These files are kept in memory only, until you remove them or close the backup.",
    tooMany: (name: string) =>
      `${name} has more than ${count(GIVEN_FILES_MAX)} files or ${size(GIVEN_BYTES_MAX)}. Choose a directory with only the cluster's files, such as a copy of /etc/kubernetes.`,
    tooLarge: `That is more than ${size(GIVEN_BYTES_MAX)}. Unpack any archive, and choose the directory with the cluster's files.`,
    unreadable: (name: string) => `${name} cannot be read. Make a copy that your user can read, and choose that copy.`,
    pkiFiles: (n: number) => `Result for ${plural(n, "file")}`,
    pkiResults: {
      belongs: ["belongs", "good"],
      "not-checked": ["not checked", ""],
      external: ["external", ""],
      missing: ["missing", "bad"],
      invalid: ["invalid", "bad"],
      expired: ["expired", "bad"],
      foreign: ["foreign", "bad"],
      rotated: ["rotated", "bad"],
    } satisfies Record<PkiFile["result"], readonly [label: string, tone: string]>,
  },
  evidence: "Evidence",
  threshold: "Threshold",
  fix: "Fix",
  next: "Next",
  file: "File",
  facts: {
    form: "format",
    entry: "entry",
    size: "size",
    modified: "modified",
    digest: "SHA-256",
    etcd: "etcd version",
    revision: "revision",
    compacted: "compacted",
    keys: "keys",
    prefixes: "Kubernetes",
  },
  form: ({ kind, containers }: BackupFile) => [FORMS[kind], ...containers.toReversed()].join(" in "),
  time: (at: string) => (Number.isNaN(Date.parse(at)) ? at : dateTime(Date.parse(at))),
  digests: { valid: "matches", invalid: "does not match", none: "none", unverified: "not verified" },
  unknown: "unknown",
  compacted: (revision: number) => (revision === 0 ? "never" : `at revision ${count(revision)}`),
  noKubernetes: "no objects",
  findDeleted: "Find deleted objects",
  rehearse: "Rehearse the recovery",
} as const;

const byKind = {
  treemap: "Treemap of the database by kind and namespace",
  treemapHint: "Area shows bytes, by kind and then by namespace. Select a cell to list its objects.",
  search: "Search by name, namespace or kind",
  kind: "Kind",
  kinds: "Kinds",
  allKinds: "All kinds",
  namespace: "Namespace",
  allNamespaces: "All namespaces",
  noNamespace: "(no namespace)",
  namespacesOf: (kind: string) => `Namespaces of ${kind}`,
  others: { kinds: (n: number) => `${count(n)} other kinds`, namespaces: (n: number) => `${count(n)} others` },
};

const byPrefix: typeof byKind = {
  treemap: "Treemap of the database by key prefix",
  treemapHint: "Area shows bytes, by key prefix. Select a cell to list its keys.",
  search: "Search by key",
  kind: "Prefix",
  kinds: "Prefixes",
  allKinds: "All prefixes",
  namespace: "Next segment",
  allNamespaces: "Any next segment",
  noNamespace: "(no further prefix)",
  namespacesOf: (prefix: string) => `Prefixes below ${prefix}`,
  others: { ...byKind.others, kinds: (n: number) => `${count(n)} other prefixes` },
};

const sizeText = {
  running: "Measuring the backup",
  database: (bytes: number) => `Database: ${size(bytes)}`,
  after: "After",
  about: "about",
  defragmentation: "defragmentation",
  compaction: "compaction",
  andDefragmentation: "and defragmentation",
  parts: { live: "Live", history: "History", overhead: "Overhead", free: "Free" },
  meanings: {
    live: "Current values",
    history: "Older values, kept until a compaction",
    overhead: "Partly filled pages and metadata",
    free: "Free pages, kept until a defragmentation",
  },
  share: (part: number, whole: number) =>
    part > 0 && part < whole / 100 ? "<1%" : `${Math.round((100 * part) / Math.max(1, whole))}%`,
  leases: ({ count: leases, keys, bytes }: SizeReport["leases"]) =>
    `${plural(leases, "lease")} with ${plural(keys, "key")} attached${bytes > 0 ? `: ${size(bytes)} of the overhead` : ""}.`,
  usage: (name: string, { keys, liveBytes, historyBytes }: Usage) =>
    `${name}: ${plural(keys, "key")}, ${size(liveBytes)} live, ${size(historyBytes)} history`,
  table: "Sizes",
  groupBy: "Group by",
  groupings: { kinds: "Kinds", namespaces: "Namespaces", largest: "Largest keys", written: "Most written" },
  columns: {
    kinds: ["kind", "keys"],
    namespaces: ["namespace", "keys"],
    largest: ["key", "revisions"],
    written: ["key", "writes"],
    live: "live",
    history: "history",
  },
  noRows: "None in this backup.",
  showMore: (left: number) => `Show more (${count(left)} left)`,
} as const;

const objects = {
  show: "Show",
  shows: { all: "All", existing: "Existing", deleted: "Deleted" },
  searching: "Searching",
  list: "Objects. Press Space to select one for export.",
  columns: { name: "name", namespace: "namespace", resource: "kind", size: "size" },
  deleted: "deleted",
  count: (n: number) => plural(n, "object"),
  noMatches: "No objects match",
  noMatchesHint: (hasWal: boolean) =>
    hasWal
      ? "Deleted objects are listed as far back as this directory's WAL reaches, which the History tab shows. An object that was deleted before that is only in an older backup."
      : "This file has the objects that were deleted since etcd's last compaction, usually minutes. A member's data directory reaches further, often days: drop a copy of it here. An older backup may have the object too.",
  bytes: (bytes: number | null) => (bytes === null ? "unknown" : size(bytes)),
  showAll: "Show all objects",
  howToSelect: "Check a box or press Space to select for export",
  selected: (n: number) => `${count(n)} selected`,
  isSelected: "Selected for export:",
  clear: "Clear",
  choose: "Select an object",
  chooseHint: "Its YAML and its history appear here. The values of a Secret are masked until you show them.",
} as const;

const object = {
  label: "Object",
  modesLabel: "Show",
  modes: { text: "YAML", changes: "Changes" },
  value: "Value",
  showValues: "Show values",
  hideValues: "Hide values",
  managedFields: "Managed fields",
  copy: "Copy",
  deletedAt: (revision: number) => `Deleted at revision ${count(revision)}, and still in the backup's history.`,
  oldest: "The backup has no earlier revision to compare this one with.",
  earlierUnknown: "The earlier value is unknown. Select its revision below to see which backup has it.",
  noChange: "No visible changes from the previous revision.",
  noVisibleChange: "No visible changes. Show the values to compare them too.",
  history: "History",
  revisions: (n: number) => plural(n, "revision"),
  revision: "revision",
} as const;

const exportText = {
  open: "Export...",
  formats: {
    yaml: {
      title: "Export as YAML",
      hint: "The file is in dependency order, without the fields that the cluster sets, and with the notes and commands as comments.",
      secrets: "Include Secrets",
      noun: "object",
      save: "Save YAML",
    },
    script: {
      title: "Export as a script",
      hint: "The file is a script of etcdctl commands that puts the keys back. It contains their values.",
      secrets: "Include keys that are named like secrets",
      noun: "key",
      save: "Save script",
    },
  },
  scope: "What to export",
  selected: (n: number) => `Selected (${count(n)})`,
  matches: (n: number) => `All matches (${count(n)})`,
  deletedKeys: (n: number) => `All keys that it deleted (${count(n)})`,
  scopes: { namespace: "Whole namespace", labels: "Kinds and labels", helm: "Helm release", prefix: "Key prefix" },
  fields: {
    types: ["Kinds", "deploy, cm/settings"],
    labels: ["Label selector", "app=web"],
    prefix: ["Key prefix", "/apisix/routes/"],
  },
  chooseRelease: "Select a release",
  noReleases: "No releases in this backup",
  chooseNamespace: "Select a namespace",
  deletedNamespace: (name: string) => `${name} (deleted)`,
  incomplete: {
    namespace: "Select a namespace. A deleted one is exported as it was before its deletion.",
    labels:
      "Enter kinds, a label selector, or both. A custom kind comes with its definition, even if that was deleted.",
    helm: "Select a release. Its history is usually in Secrets: include them, so that helm upgrade and helm rollback work afterward.",
    prefix: "Enter a prefix, or a whole key.",
  },
  owned: "Include owned objects",
  ownedHint: "Also export what a controller or an operator created",
  revision: "At revision",
  newest: "newest",
  invalidRevision: "A revision is a whole number from 1 up. Leave the field empty for the newest revision.",
  commands: "Save and review the file, then run",
  secretsLeftOut: (n: number) =>
    `${plural(n, "Secret is", "Secrets are")} left out. A Pod does not start without the Secrets that it uses.`,
  secretsWarning: "The file will contain the values of Secrets, unencrypted. Do not commit or share it.",
  running: "Preparing the export",
  preview: "Preview",
  unreadable: (n: number) => `The export is incomplete: ${plural(n, "object")} cannot be read.`,
  notes: "Notes",
  included: (n: number, noun: string) => (n === 0 ? "Nothing to export" : `${plural(n, noun)} in the file`),
  leftOut: (n: number) => `${count(n)} left out`,
  reason: (reason: string, n: number) => `${capitalized(reason)} (${count(n)})`,
  andMore: (n: number) => `and ${count(n)} more`,
  saved: (name: string) => `The command expects ${name}. If you saved the file under another name, use that name.`,
} as const;

const compare = {
  empty: "What would a restore lose?",
  emptyHint:
    "Drop a second backup here, such as one taken just now, to see the objects that were added, changed and removed.",
  choose: "Choose a second file...",
  with: (name: string) => `Compare with ${name}`,
  running: "Comparing the backups",
  sides: { old: "From", new: "To" },
  revision: "revision",
  swap: "Swap",
  another: "Change file",
  loss(name: string, { added, changed, removed, notCompared }: DiffReport): string {
    const effects = [
      ...(added > 0 ? [`lose ${plural(added, "added object")}`] : []),
      ...(changed > 0 ? [`revert ${plural(changed, "changed object")}`] : []),
      ...(removed > 0 ? [`bring back ${plural(removed, "removed object")}`] : []),
    ];
    const unknown = notCompared.length === 0 ? "" : " Some objects could not be compared.";
    if (effects.length > 0) return `Restoring ${name} would ${list(effects)}.${unknown}`;
    return unknown === "" ? `Restoring ${name} would lose no objects.` : `No differences were found.${unknown}`;
  },
  summarized: (resources: DiffReport["summarized"]) =>
    `Not listed, because they change all the time: ${list(
      resources.map(({ resource, added, changed, removed }) => `${resource} (${count(added + changed + removed)})`),
    )}.`,
  show: "Types of change to list",
  types: { added: "added", changed: "changed", removed: "removed" },
  unchanged: (n: number) => `${count(n)} unchanged`,
  change: "change",
  list: "Changed objects",
  same: "No differences to list",
  noneOfType: "No changes of the selected types",
  select: "Select a change",
  selectHint: "Its YAML diff appears here, with the values of Secrets masked.",
  effects: {
    added: "A restore would lose this object.",
    changed: "A restore would replace the + lines with the − lines.",
    removed: "A restore would bring this object back.",
  },
  diff: "Diff",
  noVisibleChange: "The stored bytes differ, but not in a way that can be shown.",
} as const;

export const backupsText = {
  command: "quorum-lab backup check FILE",
  empty: {
    title: "Drop an etcd backup here",
    forms: (desktop: boolean) =>
      `This view reads snapshots of etcd 3.4 to 3.7, copies of member/snap/db and ${desktop ? "" : "archived "}data directories, including gzip, zip, tar and zstd files from K3s, RKE2, RKE1, kOps, k0s and OpenShift.`,
    privacy: (desktop: boolean) =>
      `Your file is never changed and stays on the computer that runs Quorum Lab. ${desktop ? "It is read in place." : "Quorum Lab reads a private temporary copy, and deletes it when you close the backup."}`,
    uses: [
      ["check", "Check it", "Learn if it will restore, and which keys it needs."],
      ["storage", "See what fills it", "Bytes by kind and namespace: live, history and free."],
      ["search", "Get objects back", "Find what was changed or deleted, and export it as YAML."],
      ["reorder", "Compare two", "See what a restore would lose before you run it."],
      ["restart", "Rehearse a recovery", "Try it on a copy of your cluster, and get a runbook."],
    ],
    terminal: "For nightly jobs:",
  },
  onlyRecording: "This window shows only a recording",
  onlyRecordingHint: "To inspect a backup, start Quorum Lab without a file, or use your own terminal:",
  loading: "Loading...",
  listFailed: "Could not list the open backups",
  files: "Open backups",
  choose: "Choose a file...",
  chooseAnother: "Choose another file...",
  openAnother: "Open a backup...",
  close: "Close",
  closeFile: (name: string) => `Close ${name}`,
  opening: (name: string) => `Opening ${name}`,
  notOpened: (name: string) => `Could not open ${name}`,
  whyNotOpened: (name: string, error: string) =>
    error.startsWith(`${name} `) ? error : capitalized(error.replace(`${name}: `, "")),
  stillCopying: (name: string) => `${name} is still being copied. Wait for it, or cancel it.`,
  phases: {
    copying: "Making a private temporary copy",
    unpacking: "Unpacking",
    reading: "Reading",
    decoding: "Reading the objects",
    comparing: "Comparing the objects",
    restoring: "Restoring the database",
  },
  waiting: "Working",
  cancel: "Cancel",
  canceled: "Canceled",
  failed: (task: string) => `${task} failed`,
  retry: "Try again",
  tabsLabel: "Report",
  tabs: {
    check: "Check",
    size: "Size",
    objects: "Objects",
    history: "History",
    compare: "Compare",
    rehearse: "Rehearse",
  },
  restores: (restores: boolean) => (restores ? "will restore" : "will not restore"),
  damaged:
    "This file is damaged. Only what can still be read is shown: objects may be missing, outdated or altered, and lost pages count as free.",
  errors: (n: number) => plural(n, "error"),
  warnings: (n: number) => plural(n, "warning"),
  check,
  /** Without Kubernetes, two levels of key prefixes take the place of kinds and namespaces. */
  groups: (report: SizeReport | null) => (report?.backup.prefixes.length === 0 ? byPrefix : byKind),
  size: sizeText,
  objects,
  object,
  export: exportText,
  compare,
  keys: {
    open: "Encryption keys...",
    title: "Encryption keys",
    encryptionConfig: {
      title: "Encryption configuration",
      about:
        "The file that the API server's --encryption-provider-config names. It decrypts aescbc, aesgcm and secretbox values.",
      choose: "Choose a file with the encryption configuration",
    },
    token: {
      title: "K3s or RKE2 token",
      about:
        "The file /var/lib/rancher/k3s/server/token, or the same under rke2. A restore needs the token that the cluster had when the backup was taken. It also opens the encryption keys inside the backup.",
      choose: "Choose a file with the token",
    },
    loaded: "loaded",
    notNeeded: "This backup does not need it.",
    tooLarge: (name: string) => `${name} is too large to be an encryption configuration or a token.`,
    notText: (name: string) => `${name} is not text, or its encoding is not supported. Save it as UTF-8.`,
    hint: "Keys inside the backup or its archive, as OpenShift stores them, are used too. Your files are kept in memory only, until you close the backup.",
    done: "Done",
  },
  restore: {
    open: "Restore in a new lab...",
    title: "Restore in a new lab",
    about: (name: string) =>
      `This restores ${name} on a one-member cluster in a new lab, and switches to it. You can then read and change the data with etcdctl. Your file and your current lab are not changed.`,
    copy: "The new lab holds a copy of the data, including any Secrets, until you delete the lab. A recording that you save there can contain them too.",
    noLibrary: "This window shows a standalone lab and cannot start another.",
    go: "Restore",
    running: (progress: BackupProgress | null) =>
      progress === null || progress.total <= 0
        ? "Restoring..."
        : `Restoring: ${Math.floor((100 * progress.done) / progress.total)}%`,
    created: (note: string) => `The lab is ready, and stays in the lab menu. ${note}`,
    switch: "Switch to it",
  },
} as const;
