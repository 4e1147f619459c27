/** `quorum-lab backup`. */
import { SCENARIOS } from "../../../contract/rehearsal/state.ts";
import { DISTRIBUTIONS } from "../../../contract/diagnosis/distributions.ts";
import type { CommandDefinition, CommandGroup, Operands, OptionDefinition, Options } from "../definition.ts";
import { directory, file, FINDING_OPTIONS, json, one } from "./common.ts";

const COMMON: Options = {
  json,
  "encryption-config": file("the API server's EncryptionConfiguration, to decrypt aescbc, aesgcm and secretbox"),
  "token-file": file("the K3s or RKE2 server token, which opens the encryption keys inside the backup"),
  prefix: { value: "PREFIX", help: "the --etcd-prefix of the cluster to read, if the database holds several" },
};

const namespace = (help: string): OptionDefinition => ({ short: "n", value: "NAMESPACE", help });
const config = (help: string): OptionDefinition => ({ value: "PATH...", multiple: true, complete: "files", help });
const olderSnapshot = file("an earlier snapshot of the same cluster, for the values from before the WAL begins");
const MOMENT: Options = {
  revision: { value: "N", help: "read the backup as of an earlier revision, which can be in a data directory's WAL" },
  at: { value: "TIME", help: 'the same by time: 14:05, "2026-03-01 14:05:30", RFC 3339, or 30m for 30 minutes ago' },
  "older-snapshot": olderSnapshot,
};

/** The parser gives an option one value, so the further paths of `--config a b c` arrive as operands. */
const fileAndConfigPaths: Operands = { min: 1, max: Infinity, expected: "one FILE", complete: ["files"] };

const check: CommandDefinition = {
  name: "backup check",
  synopsis: "FILE",
  summary: "Check whether a backup will restore",
  description: `It says what else must be kept to use the backup, and lists the findings. FILE can be a directory of backups: it then compares them, and shows whether a backup restores, is recent, and has the cluster's data.
Exits with 1 if there are errors, and with 2 for wrong usage. With a directory, --max-age or --metrics-file, it also exits with 1 unless the backup meets all three requirements.`,
  operands: fileAndConfigPaths,
  options: {
    config: config(
      "files or directories, after FILE: static pod manifests, systemd units, environment files, the configuration file of etcd, K3s or RKE2, and certificates",
    ),
    pki: {
      value: "PATH",
      complete: "files",
      help: "a copy of kubeadm's /etc/kubernetes or of its pki, or an archive of either: check that it has all that a rebuild on new hosts needs",
    },
    "max-age": {
      value: "AGE",
      help: "an older backup is an error; for example 90m or 2d (default: 36h for a directory or with --metrics-file)",
    },
    "metrics-file": file(
      "also write the result in Prometheus' text format, even if the check fails; the next run compares with it",
    ),
    "accept-before": { value: "TIME", help: "accept a rebuilt cluster or a loss of data from before this time" },
    ...FINDING_OPTIONS,
    ...COMMON,
  },
  examples: [
    "backup check snapshot.db",
    "backup check snapshot.db --config etcd.yaml",
    "backup check snapshot.db --pki kubernetes.tar.gz",
    "backup check snapshot.db --max-age 36h --json",
    "backup check /var/backups/etcd --metrics-file etcd-backup.prom",
  ],
};

const size: CommandDefinition = {
  name: "backup size",
  synopsis: "FILE",
  summary: "Show what fills the database",
  description: "It lists sizes by kind, namespace and key, and what compaction and defragmentation would free.",
  operands: one("one FILE", "files"),
  options: {
    top: { value: "N", help: "rows in each table (default 10); --json always has all kinds and namespaces" },
    ...COMMON,
  },
  examples: ["backup size snapshot.db --top 5"],
};

/** For the commands that print values. */
const READING: Options = {
  "verify-digest": {
    goBoolean: true,
    help: "with =false, do not verify the snapshot's SHA-256 digest, and read it even if values may be altered",
  },
  ...COMMON,
};

const get: CommandDefinition = {
  name: "backup get",
  synopsis: "FILE TYPE [NAME...]",
  summary: "Print objects as kubectl get does",
  description: `TYPE can also be a short name, a list (deploy,svc), all, or TYPE/NAME. A TYPE that begins with / is a key prefix, as is any TYPE in a database without Kubernetes.
Exits with 1 if a NAME is not found, or if an object cannot be printed as YAML or JSON.`,
  operands: { min: 2, max: Infinity, expected: "a FILE and a TYPE, such as pods", complete: ["files", undefined] },
  options: {
    namespace: namespace('the namespace (default "default")'),
    "all-namespaces": { short: "A", help: "all namespaces" },
    output: {
      short: "o",
      value: "FORMAT",
      complete: ["yaml", "json", "name", "wide"],
      help: "yaml, json (always a List), name, wide, or jsonpath=TEMPLATE for one object; all but name and wide show Secrets' values",
    },
    selector: { short: "l", value: "SELECTOR", help: "only objects with these labels" },
    "field-selector": { value: "SELECTOR", help: "only objects with these field values" },
    deleted: { help: "the last state of what was deleted and is still in the history, or in a data directory's files" },
    ...MOMENT,
    "no-headers": { help: "omit the table's header" },
    "show-labels": { help: "add a column of labels" },
    "show-managed-fields": { help: "keep managedFields in YAML and JSON" },
    ...READING,
  },
  examples: [
    "backup get snapshot.db pods -A",
    "backup get snapshot.db configmaps -n shop -o yaml",
    "backup get snapshot.db /registry/namespaces",
  ],
};

const CHANGE_FILTER: Options = {
  namespace: namespace("only this namespace (default: all)"),
  "all-namespaces": { short: "A", help: "all namespaces, which is the default" },
  selector: { short: "l", value: "SELECTOR", help: "only objects with these labels, before or after the change" },
  "field-selector": { value: "SELECTOR", help: "only objects with these field values" },
  since: {
    value: "TIME",
    help: 'from this time or revision: 14:05, "2026-03-01 14:05:30", RFC 3339, 30m for 30 minutes ago, or 812',
  },
  until: { value: "TIME", help: "up to this time or revision" },
};

const history: CommandDefinition = {
  name: "backup history",
  synopsis: "PATH [OLDER_SNAPSHOT] [TYPE [NAME]]",
  summary: "List what changed, and when",
  description: `PATH is best a copy of a member's data directory, whose WAL has the writes that etcd has compacted. OLDER_SNAPSHOT adds the values from before the WAL begins. TYPE is as for get.
With a NAME, it shows each version as a diff, and the command that undoes that change. The values of Secrets are masked.`,
  operands: { min: 1, max: Infinity, expected: "a PATH", complete: ["files"] },
  options: {
    ...CHANGE_FILTER,
    all: { help: "also list leases, events and status updates" },
    expand: { help: "also list the changes that followed from an entry, such as the deletions in a namespace" },
    diff: { help: "show the diff of every change" },
    "older-snapshot": olderSnapshot,
    ...READING,
  },
  examples: ["backup history snapshot.db -n shop", "backup history snapshot.db configmaps --diff"],
};

const undo: CommandDefinition = {
  name: "backup undo",
  synopsis: "PATH [OLDER_SNAPSHOT] [TYPE [NAME]]",
  summary: "Plan the undo of a change, and keep later changes",
  description: `It prints a plan, and writes a script for kubectl or etcdctl. It changes no cluster. The plan reverts only the fields that the change touched, and creates deleted objects again. It checks the result, and holds back what would be invalid or would break a reference. The script changes only values that are still as in the copy, and stops if it cannot verify the cluster. The operands and filters are those of history.
Exits with 1 if an object is missing from the plan because it cannot be decrypted or decoded, or because no input has its earlier value.`,
  operands: { min: 1, max: Infinity, expected: "a PATH", complete: ["files"] },
  options: {
    change: {
      value: "REVISION",
      multiple: true,
      help: "the revision in a row of history, or a range such as 260..270; repeat it for more rows",
    },
    ...CHANGE_FILTER,
    force: {
      value: "ID",
      multiple: true,
      help: "also do what the plan lists under this ID, such as reverting a conflict",
    },
    "delete-created": {
      help: "delete the objects that the changes created, unless that can destroy data or later work",
    },
    output: { ...file("the script (default: undo-REVISION.sh)"), short: "o" },
    "older-snapshot": olderSnapshot,
    ...READING,
  },
  examples: ["backup undo snapshot.db --change 2880", "backup undo snapshot.db --change 2870..2890 -n legacy"],
};

const extract: CommandDefinition = {
  name: "backup extract",
  synopsis: "FILE [TYPE [NAME...] | PREFIX...]",
  summary: "Export objects for kubectl, or keys for etcdctl",
  description: `It exports a namespace, a Helm release, or objects by type, name or label, with the CustomResourceDefinitions and PersistentVolumes that they need. TYPE can also be a list (deploy,svc), all, or TYPE/NAME. Whatever was deleted is exported as it was before its deletion began, and a deleted CustomResourceDefinition comes with all its objects. The file begins with its notes and the command that applies it. Standard error has those too, and what was left out.
For keys that are not Kubernetes objects, it takes prefixes, and prints a shell script of etcdctl commands that puts them back.
Exits with 1 if an object is missing because it cannot be decrypted or decoded, or because no input has its earlier value.`,
  operands: { min: 1, max: Infinity, expected: "a FILE", complete: ["files", undefined] },
  options: {
    namespace: namespace("the namespace; without a TYPE, everything in it"),
    "all-namespaces": { short: "A", help: "all namespaces" },
    selector: { short: "l", value: "SELECTOR", help: "only objects with these labels" },
    "helm-release": { value: "NAME", help: "a Helm release with its history, even if it was uninstalled" },
    deleted: {
      help: "in a data directory, also search free pages for objects that were deleted before its history begins; with a PREFIX, include deleted keys",
    },
    "include-owned": { help: "also objects that have an owner, and all that the selected objects own" },
    ...MOMENT,
    "no-secrets": { help: "leave out Secrets; by default their values are in the YAML" },
    ...READING,
  },
  examples: [
    "backup extract snapshot.db -n shop > shop.yaml",
    "backup extract snapshot.db -n shop deployments",
    "backup extract snapshot.db deploy,svc -A",
  ],
};

const diff: CommandDefinition = {
  name: "backup diff",
  synopsis: "OLD [NEW]",
  summary: "Show what a restore of OLD would lose",
  description:
    "It lists the objects that were added, removed and changed, with a YAML diff of the changed ones. Leases and events are only counted, and the values of Secrets are masked. Differences do not change the exit code.",
  operands: {
    min: 1,
    max: 2,
    expected: "two files, OLD and NEW, or one with --at or --revision",
    complete: ["files", "files"],
  },
  options: {
    namespace: namespace("compare only this namespace"),
    summary: { help: "list the objects without their diffs" },
    revision: {
      value: "N",
      multiple: true,
      help: "with one file: compare this revision with the newest, or with a second",
    },
    at: { ...MOMENT["at"]!, multiple: true },
    "older-snapshot": olderSnapshot,
    ...READING,
  },
  examples: ["backup diff snapshot.db later.db --summary"],
};

const serve: CommandDefinition = {
  name: "backup serve",
  synopsis: "FILE",
  summary: "Serve a backup as a read-only Kubernetes API",
  description:
    "It listens on 127.0.0.1, for kubectl, k9s and helm, until Ctrl-C. It prints a kubeconfig, whose token gives access to everything in the backup, Secrets included.",
  operands: one("one FILE", "files"),
  options: {
    port: { value: "N", help: "the port (default: any free one)" },
    kubeconfig: file("write the kubeconfig to a new file instead, which is removed at exit"),
    ...MOMENT,
    ...READING,
  },
  examples: ["backup serve snapshot.db --kubeconfig backup.kubeconfig"],
};

const rehearse: CommandDefinition = {
  name: "backup rehearse",
  synopsis: "FILE",
  summary: "Rehearse a recovery, and write a runbook",
  description:
    "The rehearsal runs in a private lab with your cluster's names, paths and data. Exits with 0 if every scenario is passed.",
  operands: fileAndConfigPaths,
  options: {
    scenario: { value: "NAME", choices: SCENARIOS, help: "the incident (default: the first; with --auto, all)" },
    auto: { help: "run the runbook's commands unattended, instead of opening a shell" },
    runbook: file("write the runbook, as Markdown"),
    preflight: file("also write the runbook's preflight as a file for source"),
    "skip-rehearsal": { help: "start no lab, and only write the runbook, marked as not rehearsed" },
    config: config("after FILE: etcd's manifest, or its unit with its environment or configuration file"),
    distribution: { value: "NAME", choices: DISTRIBUTIONS, help: "how the cluster was installed (default: detected)" },
    set: {
      value: "[MEMBER:]KEY=VALUE",
      multiple: true,
      help: `decide a fact, whatever the backup and --config say. Repeat it for more; the last one wins.
For all members or one: data-dir, wal-dir, client-url, cacert, cert, key.
For one member: name, peer-urls, host.
For the cluster: members, learners (both as in --initial-cluster), unit, owner, etcd-version, control-plane-hosts, control-plane (static-pods or units), and the file with etcd's settings: manifest, flags-file, environment-file or config-file`,
    },
    etcd: directory("run the etcd, etcdctl and etcdutl in this directory, instead of the built-in ones"),
    namespace: namespace("the namespace that deleted-namespace deletes (default: one of typical size)"),
    keep: { help: "keep each scenario's lab in the library, instead of deleting it" },
    ...COMMON,
  },
  examples: [
    "backup rehearse snapshot.db --scenario total-loss",
    "backup rehearse snapshot.db --auto --runbook runbook.md",
    "backup rehearse snapshot.db --skip-rehearsal --runbook runbook.md",
  ],
};

export const backup: CommandGroup = {
  name: "backup",
  summary: "Check, read and compare etcd backups, and rehearse a recovery",
  description:
    "FILE is an etcd snapshot, a copy of member/snap/db or a data directory, also inside gzip, zstd, zip or tar. It is never changed.",
  commands: [check, size, get, history, undo, extract, diff, serve, rehearse],
};
