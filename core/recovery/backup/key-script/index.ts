/** Exports keys that are not Kubernetes objects, as a script of `etcdctl` commands that puts them back. */
import { formatBytes, plural } from "../../../base/text/numbers.ts";
import { quote } from "../../../base/text/shell-quote.ts";
import type { KeyScriptReport } from "../../../contract/backups/report.ts";
import { BackupError, checkpoint, isUnknown } from "../../etcd-files/index.ts";
import type { Unavailable } from "../../findings/index.ts";
import type { Backup } from "../backup.ts";
import { checklist } from "../extract/notes.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import { isConfidentialKey } from "../objects/secrets.ts";
import { type Put, scriptOf } from "./script.ts";
import { type KeySelection, selectKeys, type SelectOptions } from "./select.ts";

export const DEFAULT_SCRIPT = "keys.sh";
/** For a script that is kept in one string. */
const SCRIPT_BYTES_MAX = 200_000_000;

interface KeyScriptOptions extends SelectOptions {
  /** false leaves out the keys that hold secrets by their name */
  readonly secrets: boolean;
  /** the name of the script in the command that runs it */
  readonly scriptFile?: string | undefined;
}

interface KeyExport extends Omit<KeyScriptReport, "script"> {
  /** the script in parts; the values are read as it is consumed */
  readonly parts: Iterable<string>;
}

/** @throws BackupError if there is nothing to export */
export async function streamKeys(
  backup: Backup,
  selection: KeySelection,
  options: KeyScriptOptions,
): Promise<KeyExport> {
  const { entries, notes } = await selectKeys(backup, selection, options);
  // A list of keys may be a whole search result, in which the user has not looked at each one.
  const named = new Set(
    "prefixes" in selection ? selection.prefixes : selection.keys.length === 1 ? selection.keys : [],
  );
  const included: ObjectEntry[] = [];
  const unknown: { key: string; reason: string }[] = [];
  const omitted: typeof unknown = [];
  for (const entry of entries) {
    const reason = reasonToOmit(backup, entry, named.has(entry.key), options.secrets);
    if (reason !== undefined) omitted.push({ key: entry.key, reason });
    else if (!isUnknown(entry.record)) included.push(entry);
    else unknown.push({ key: entry.key, reason: (backup.objects.plainValue(entry.record) as Unavailable).unavailable });
  }
  const leftOut = [...unknown, ...omitted];
  if (included.length === 0) {
    const [first] = leftOut;
    const others = unknown.slice(1).map(({ key }) => key);
    throw new BackupError(
      "not-found",
      `no key to export${first === undefined ? "" : `: ${first.key} is ${first.reason}`}` +
        (others.length > 0 ? `. Also unknown: ${checklist(others)}` : ""),
    );
  }
  const leased = included.filter(({ record }) => record.leased).length;
  return {
    parts: scriptOf(putsOf(backup, included), included.length),
    keys: included.map(({ key, record }) => ({ key, revision: record.revision })),
    leftOut,
    notes: [
      ...(unknown.length > 0 ? [`The script lacks ${plural(unknown.length, "key")} whose value is unknown.`] : []),
      ...notes,
      ...(leased > 0 ? [`${plural(leased, "key")} had a lease, and will no longer expire.`] : []),
      "The script overwrites keys of the same name, and deletes nothing. The keys get new revisions.",
      "The script's arguments go to etcdctl: add your --endpoints and TLS flags, or set the ETCDCTL_ variables.",
    ],
    commands: [`sh ${quote((options.scriptFile ?? DEFAULT_SCRIPT).replace(/^-/, "./-"))}`],
  };
}

/** As `streamKeys`, with the script in memory. @throws BackupError */
export async function extractKeys(
  backup: Backup,
  selection: KeySelection,
  options: KeyScriptOptions,
): Promise<KeyScriptReport> {
  const { parts, ...report } = await streamKeys(backup, selection, options);
  let script = "";
  for (const part of parts) {
    await checkpoint(options, "decoding", 0, 0);
    script += part;
    if (script.length > SCRIPT_BYTES_MAX)
      throw new BackupError(
        "too-large",
        `the script is larger than ${formatBytes(SCRIPT_BYTES_MAX)}. ${backup.worded({ cli: "Export it on the command line, without --json.", ui: "Export fewer keys at once." })}`,
      );
  }
  return { script, ...report };
}

/** @returns the end of the sentence "<key> is ...", if no script may write that key */
export function whyNotWritable({ objects, database }: Backup, key: string): string | undefined {
  const { prefixes, otherPrefixes } = objects.layout;
  if ([...prefixes, ...otherPrefixes].some((prefix) => key.startsWith(`${prefix}/`)))
    return "stored by Kubernetes, which must write it itself; export objects by type and name";
  if (key.includes("\\x") && !database.escapedKeys.has(key)) return "a binary key from a damaged part of the file";
  return undefined;
}

/** @returns the end of the sentence "<key> is ..." */
function reasonToOmit(
  backup: Backup,
  { key, record }: ObjectEntry,
  isNamed: boolean,
  secrets: boolean,
): string | undefined {
  const problem = whyNotWritable(backup, key);
  if (problem !== undefined) return problem;
  if (!secrets && isConfidentialKey(key)) return "named like a secret, and secrets were not included";
  if (record.leased && !isNamed)
    return "attached to a lease, as locks and registrations are, and would never expire; name the whole key to export it anyway";
  return undefined;
}

function* putsOf({ database }: Backup, entries: readonly ObjectEntry[]): Generator<Put> {
  for (const { key, record } of entries)
    yield { key: database.escapedKeys.get(key) ?? Buffer.from(key), value: database.value(record) };
}
