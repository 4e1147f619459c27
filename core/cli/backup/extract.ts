/** `quorum-lab backup extract`. */
import { extractObjects } from "../../backup/extract/index.ts";
import { formatCount, plural } from "../../base/text/numbers.ts";
import type { BackupObjectName, ExtractReport } from "../../contract/backups.ts";
import { nameOf } from "../../findings/format.ts";
import { UsageError } from "../../command-line/usage-error.ts";
import type { BackupCommand } from "./command.ts";

/** More objects than this are counted by resource instead of named. */
const NAMED_MAX = 5;

export const extract: BackupCommand = {
  async run(call) {
    const [file = "", ...words] = call.input.operands;
    // As with kubectl, TYPE/NAME is the same as TYPE NAME.
    const [resource, name, ...rest] = words.length === 1 ? words[0]!.split("/") : words;
    const namespace = call.text("namespace") ?? "";
    if (words[0]?.startsWith("/") === true)
      throw new UsageError("extract exports Kubernetes objects; read keys with get");
    if (resource?.includes(",") === true) throw new UsageError("extract takes one TYPE at a time");
    if (rest.length > 0) throw new UsageError("extract takes a FILE, and at most a TYPE and a NAME");
    if (namespace === "" && resource === undefined) throw new UsageError("extract needs -n NAMESPACE or a TYPE");
    const options = { ...call.task, secrets: !call.flag("no-secrets"), revision: call.count("revision") };
    const report = await extractObjects(await call.open(file), { namespace, resource, name }, options);
    await call.print(call.json ? `${JSON.stringify(report, null, 2)}\n` : report.yaml);
    if (!call.json) for (const line of summaryLines(report)) call.note(line);
    if (report.unreadable === 0) return 0;
    call.note(`error: the export lacks ${plural(report.unreadable, "object")} that could not be decrypted or decoded`);
    return 1;
  },
};

function summaryLines({ objects, leftOut, unreadable, notes }: ExtractReport): string[] {
  const byReason = new Map<string, BackupObjectName[]>();
  for (const object of leftOut.slice(unreadable))
    if (byReason.get(object.reason)?.push(object) === undefined) byReason.set(object.reason, [object]);
  return [
    `Exported ${plural(objects.length, "object")}${objects.length > 0 ? `: ${listOf(objects)}` : ""}.`,
    ...(leftOut.length > 0
      ? [`Left out ${plural(leftOut.length, "object")} (--json names them all; TYPE NAME exports one anyway):`]
      : []),
    ...leftOut.slice(0, unreadable).map((object) => `  ${nameOf(object)}: ${object.reason}`),
    ...[...byReason].map(([reason, list]) => `  ${listOf(list)}: ${reason}`),
    ...notes.map((note) => `note: ${note}`),
  ];
}

function listOf(objects: readonly BackupObjectName[]): string {
  if (objects.length <= NAMED_MAX) return objects.map(nameOf).join(", ");
  const counts = new Map<string, number>();
  for (const { resource } of objects) counts.set(resource, (counts.get(resource) ?? 0) + 1);
  return [...counts].map(([resource, count]) => `${resource.split(".")[0]} (${formatCount(count)})`).join(", ");
}
