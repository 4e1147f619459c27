/** `quorum-lab backup extract` with key prefixes. */
import { DEFAULT_SCRIPT, extractKeys, streamKeys } from "../../recovery/backup/index.ts";
import { plainJson } from "../../base/text/plain-json.ts";
import { formatCount, plural } from "../../base/text/numbers.ts";
import { isUnknown } from "../../recovery/etcd-files/index.ts";
import { UsageError } from "../syntax/usage-error.ts";
import type { KeyScriptReport } from "../../contract/backups/report.ts";
import type { BackupCall } from "./command.ts";
import type { OpenedAt } from "./moment.ts";
import { outputFile } from "./output-file.ts";

const OBJECT_OPTIONS = ["namespace", "all-namespaces", "selector", "helm-release", "include-owned"];
const NAMED_MAX = 5;

/** Whether the operands are key prefixes, if the backup has no Kubernetes objects. @throws UsageError */
export function mayBePrefixes(call: BackupCall, words: readonly string[]): boolean {
  const option = OBJECT_OPTIONS.find((name) => call.flag(name));
  if (option !== undefined && words.some(isPrefix)) throw new UsageError(`a key prefix takes no --${option}`);
  return option === undefined && words.length > 0;
}

/** No type or name of Kubernetes has this form. */
export const isPrefix = (word: string): boolean => word.startsWith("/") || word.endsWith("/");

/** @returns the exit code */
export async function printKeyScript(
  call: BackupCall,
  { backup, revision }: OpenedAt,
  prefixes: readonly string[],
): Promise<number> {
  const root = backup.summary.prefixes.find((one) => prefixes.some((prefix) => `${prefix}/`.startsWith(`${one}/`)));
  if (root !== undefined)
    throw new UsageError(`${root} holds Kubernetes objects: export them by type and name, or read keys with get`);
  const file = call.json ? undefined : outputFile();
  const options = {
    ...call.task,
    secrets: !call.flag("no-secrets"),
    revision,
    deleted: call.flag("deleted"),
    scriptFile: file,
  };
  const exitCode = (omitted: KeyScriptReport["leftOut"]): number =>
    Number(omitted.some(({ key }) => isUnknown(backup.objects.entry(key, revision)?.record ?? { encoding: "" })));
  if (call.json) {
    const report = await extractKeys(backup, { prefixes }, options);
    await call.print(`${plainJson(report)}\n`);
    return exitCode(report.leftOut);
  }
  const { parts, keys, leftOut, notes, commands } = await streamKeys(backup, { prefixes }, options);
  for (const part of parts) await call.print(part);
  const lines = [
    `Exported ${plural(keys.length, "key")}.`,
    ...leftOutLines(leftOut),
    ...notes.map((note) => `note: ${note}`),
    `To put them back, ${file === undefined ? `save the script as ${DEFAULT_SCRIPT} and ` : ""}run:`,
    ...commands.map((command) => `  ${command}`),
  ];
  for (const line of lines) call.note(line);
  return exitCode(leftOut);
}

function leftOutLines(leftOut: KeyScriptReport["leftOut"]): string[] {
  return [...new Set(leftOut.map(({ reason }) => reason))].map((reason) => {
    const keys = leftOut.filter((one) => one.reason === reason).map(({ key }) => key);
    const more = keys.length > NAMED_MAX ? ` and ${formatCount(keys.length - NAMED_MAX)} more` : "";
    return `Left out ${keys.slice(0, NAMED_MAX).join(", ")}${more}: ${reason}.`;
  });
}
