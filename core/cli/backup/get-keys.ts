/** `quorum-lab backup get` with key prefixes. */
import {
  type Backup,
  compactionHint,
  keyDocument,
  keysWithPrefix,
  type ReadProblems,
} from "../../recovery/backup/index.ts";
import { checkpoint, isUnknown } from "../../recovery/etcd-files/index.ts";
import { formatBytes, plural } from "../../base/text/numbers.ts";
import { plainLine } from "../../base/text/plain-line.ts";
import { UsageError } from "../syntax/usage-error.ts";
import type { BackupCall } from "./command.ts";
import type { GetOptions } from "./get-options.ts";
import { DELETION_HEADER, ListOutput, TableOutput } from "./get-output.ts";

const HEADER = ["KEY", "CREATE-REVISION", "MOD-REVISION", "VERSION", "SIZE"];
const UNKNOWN = "<unknown>";

export async function getKeys(
  call: BackupCall,
  backup: Backup,
  prefixes: readonly string[],
  { format, scope, labels, fields, headers }: GetOptions,
  problems: ReadProblems,
): Promise<void> {
  const isPlain = backup.summary.prefixes.length === 0;
  if (labels !== "" || fields !== "" || call.text("namespace") !== undefined)
    throw new UsageError(
      `${isPlain ? "the backup has no Kubernetes objects, and " : ""}a key prefix takes no namespace or selector`,
    );
  const entries = await keysWithPrefix(backup, prefixes, scope, call.task);
  const list = format === "json" || format === "yaml" ? new ListOutput(call, format) : undefined;
  const table = new TableOutput(headers ? [...HEADER, ...(scope.deleted ? [DELETION_HEADER] : [])] : undefined);
  for (const [index, entry] of entries.entries()) {
    await checkpoint(call.task, "decoding", index, entries.length);
    const { key, createRevision, revision, version, valueBytes } = entry.record;
    const deletion = scope.deleted ? [entry.deletedAt] : [];
    if (list !== undefined) {
      const document = keyDocument(backup, entry, problems);
      if (document !== undefined) await list.add(document);
    } else if (format === "name") await call.print(`${plainLine(key)}\n`);
    else if (isUnknown(entry.record)) table.add([key, ...HEADER.slice(1).map(() => UNKNOWN), ...deletion]);
    else
      table.add([key, createRevision || UNKNOWN, revision, version || UNKNOWN, formatBytes(valueBytes), ...deletion]);
  }
  if (list !== undefined) await list.end();
  else if (format !== "name" && entries.length > 0) await table.print(call);
  if (entries.length === 0) {
    call.note(
      `No ${scope.deleted ? "deleted " : ""}keys begin with ${prefixes.map((one) => `"${one}"`).join(" or ")}.`,
    );
    const deleted = await keysWithPrefix(backup, prefixes, { ...scope, deleted: true }, call.task);
    if (deleted.length > 0)
      call.note(`The backup has ${plural(deleted.length, "deleted key")} with that prefix: add --deleted.`);
    else if (isPlain) call.note('The backup has no Kubernetes objects, so TYPE is a key prefix. "" lists all keys.');
    for (const hint of compactionHint(backup, scope)) call.note(hint);
  }
}
