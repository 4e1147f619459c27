/** `quorum-lab backup extract`. */
import {
  DEFAULT_FILE,
  extractObjects,
  inNamespace,
  spansNamespaces,
  targetWords,
} from "../../recovery/backup/index.ts";
import { plainJson } from "../../base/text/plain-json.ts";
import { formatCount, plural } from "../../base/text/numbers.ts";
import type { BackupObjectName, ExtractReport, ExtractSelection } from "../../contract/backups/report.ts";
import { isUnavailable, nameOf } from "../../recovery/findings/index.ts";
import { writesOf } from "../../recovery/history/index.ts";
import { UsageError } from "../syntax/usage-error.ts";
import type { BackupCall, BackupCommand } from "./command.ts";
import { isPrefix, mayBePrefixes, printKeyScript } from "./extract-keys.ts";
import { shortOption } from "./get-options.ts";
import { openAtMoment } from "./moment.ts";
import { outputFile } from "./output-file.ts";

/** More objects than this are counted by resource instead of named. */
const NAMED_MAX = 5;

export const extract: BackupCommand = {
  async run(call) {
    const [file = "", ...words] = call.input.operands;
    const reading = { withHistory: true, withCompacted: call.flag("deleted") };
    const opened = mayBePrefixes(call, words) ? await openAtMoment(call, file, reading) : undefined;
    if (opened !== undefined && (opened.backup.summary.prefixes.length === 0 || words.every(isPrefix)))
      return printKeyScript(call, opened, words);
    const selection = selectionOf(call, words);
    const { backup, revision } = opened ?? (await openAtMoment(call, file, reading));
    const saved = call.json ? undefined : outputFile();
    const options = {
      ...call.task,
      secrets: !call.flag("no-secrets"),
      owned: call.flag("include-owned"),
      revision,
      describe: revision === undefined ? undefined : await writesOf(backup, call.task),
      file: saved,
    };
    const report = await extractObjects(backup, selection, options);
    await call.print(call.json ? `${plainJson(report)}\n` : report.yaml);
    if (!call.json) for (const line of [...summaryLines(report), ...commandLines(report, saved)]) call.note(line);
    if (report.unreadable === 0) return 0;
    call.note(
      `error: the export lacks ${plural(report.unreadable, "object")} that could not be decrypted or decoded, or whose value is unknown`,
    );
    return 1;
  },
};

function selectionOf(call: BackupCall, words: readonly string[]): ExtractSelection {
  const allNamespaces = call.flag("all-namespaces");
  const namespace = allNamespaces ? "" : (shortOption(call, "namespace") ?? "");
  const labels = shortOption(call, "selector");
  const helmRelease = call.text("helm-release");
  // An unset variable in a script must not select everything.
  if (labels === "" || helmRelease === "")
    throw new UsageError(`--${labels === "" ? "selector" : "helm-release"} is empty`);
  if (helmRelease !== undefined) {
    if (words.length > 0 || labels !== undefined)
      throw new UsageError("--helm-release cannot be combined with a TYPE or a selector");
    return { namespace, helmRelease };
  }
  if (words.length === 0 && namespace === "" && !allNamespaces)
    throw new UsageError("extract needs -n NAMESPACE or a TYPE, or else -A, --helm-release or a key PREFIX");
  const targets = words.length === 0 ? [] : targetWords(words);
  if (isUnavailable(targets)) throw new UsageError(targets.unavailable);
  if (labels !== undefined && targets.some(({ name }) => name !== undefined))
    throw new UsageError("a NAME cannot be combined with a selector");
  return { namespace, allNamespaces, targets, labels };
}

function commandLines({ commands }: ExtractReport, saved: string | undefined): string[] {
  if (commands.length === 0) return [];
  const heading = `To apply it, ${saved === undefined ? `save the YAML as ${DEFAULT_FILE} and ` : ""}run:`;
  return [heading, ...commands.map((command) => `  ${command}`)];
}

function summaryLines({ objects, leftOut, unreadable, notes }: ExtractReport): string[] {
  const withNamespaces = spansNamespaces([...objects, ...leftOut]);
  const name = (object: BackupObjectName): string =>
    inNamespace(nameOf(object), withNamespaces ? object.namespace : "");
  const listOf = (list: readonly BackupObjectName[]): string =>
    list.length <= NAMED_MAX ? list.map(name).join(", ") : countsOf(list);
  const byReason = new Map<string, BackupObjectName[]>();
  for (const object of leftOut.slice(unreadable))
    if (byReason.get(object.reason)?.push(object) === undefined) byReason.set(object.reason, [object]);
  return [
    `Exported ${plural(objects.length, "object")}${objects.length > 0 ? `: ${listOf(objects)}` : ""}.`,
    ...(leftOut.length > 0
      ? [`Left out ${plural(leftOut.length, "object")} (--json names them all; TYPE NAME exports one anyway):`]
      : []),
    ...leftOut.slice(0, unreadable).map((object) => `  ${name(object)}: ${object.reason}`),
    ...[...byReason].map(([reason, list]) => `  ${listOf(list)}: ${reason}`),
    ...notes.map((note) => `note: ${note}`),
  ];
}

function countsOf(objects: readonly BackupObjectName[]): string {
  const counts = new Map<string, number>();
  for (const { resource } of objects) counts.set(resource, (counts.get(resource) ?? 0) + 1);
  return [...counts].map(([resource, count]) => `${resource.split(".")[0]} (${formatCount(count)})`).join(", ");
}
