/** `quorum-lab backup diff`. */
import { type Backup, diffBackups, diffObject, gapsAt, type Revisions } from "../../recovery/backup/index.ts";
import { checkpoint } from "../../recovery/etcd-files/index.ts";
import { formatCount, plural } from "../../base/text/numbers.ts";
import { plainJson } from "../../base/text/plain-json.ts";
import { plainLine } from "../../base/text/plain-line.ts";
import type { BackupChange, BackupObjectName, DiffReport } from "../../contract/backups/report.ts";
import { nameOf } from "../../recovery/findings/index.ts";
import { UsageError } from "../syntax/usage-error.ts";
import { positiveInteger } from "./call.ts";
import type { BackupCall, BackupCommand } from "./command.ts";
import { asksForPast, checkTime, openWithHistory, resolveMoment } from "./moment.ts";
import { table } from "./table.ts";

export const diff: BackupCommand = {
  async run(call) {
    const namespace = call.text("namespace");
    if (namespace === "") throw new UsageError("--namespace must not be empty");
    const { old, next, revisions } = await openSides(call);
    const report = await diffBackups(old, next, { ...call.task, namespace, revisions });
    const diffOf = call.flag("summary")
      ? undefined
      : ({ key }: BackupChange): string => diffObject(old, next, key, revisions);
    if (call.json) await printJson(call, report, diffOf);
    else await printText(call, report, namespace, diffOf);
    return 0;
  },
};

/** Two files, or one file with one or two moments. */
async function openSides(call: BackupCall): Promise<{ old: Backup; next: Backup; revisions: Revisions }> {
  const [oldFile = "", newFile] = call.input.operands;
  if (newFile !== undefined) {
    if (asksForPast(call))
      throw new UsageError("--at, --revision and --older-snapshot compare two moments of one FILE");
    return { old: await call.open(oldFile), next: await call.open(newFile), revisions: {} };
  }
  const [times, numbers] = [call.list("at"), call.list("revision")];
  if (![1, 2].includes(times.length + numbers.length))
    throw new UsageError("backup diff takes two files, OLD and NEW, or one FILE with --at or --revision once or twice");
  for (const time of times) checkTime("at", time);
  const moments = [...times, ...numbers.map((text) => positiveInteger("revision", text))];
  const backup = await openWithHistory(call, oldFile);
  const found: number[] = [];
  for (const moment of moments) found.push(await resolveMoment(call, backup, moment));
  const [old, next] = found.sort((a, b) => a - b);
  for (const gap of gapsAt(backup, old!)) call.note(`note: ${gap}`);
  return { old: backup, next: backup, revisions: { old, new: next } };
}

/** Without control characters, but with its tabs and line breaks. */
export const plainDiff = (diff: string): string =>
  diff.replace(/[^\t\n]+/g, (text) => plainLine(text.replaceAll("\r", "\\r")));

type DiffOf = ((change: BackupChange) => string) | undefined;

/** One change at a time, because all diffs together can be as large as the backups. */
async function printJson(call: BackupCall, { changes, ...rest }: DiffReport, diffOf: DiffOf): Promise<void> {
  await call.print(`${plainJson(rest).slice(0, -2)},\n  "changes": [`);
  for (const [index, change] of changes.entries()) {
    await checkpoint(call.task, "comparing", index, changes.length);
    const text = plainJson({ ...change, diff: diffOf?.(change) }).replaceAll("\n", "\n    ");
    await call.print(`${index > 0 ? "," : ""}\n    ${text}`);
  }
  await call.print(`${changes.length > 0 ? "\n  " : ""}]\n}\n`);
}

async function printText(
  call: BackupCall,
  report: DiffReport,
  namespace: string | undefined,
  diffOf: DiffOf,
): Promise<void> {
  const { changes, notCompared, summarized, notes } = report;
  const row = (change: string, one: BackupObjectName): string[] => [change, one.namespace, nameOf(one)];
  const rows = [
    ...["added", "removed", "changed"].flatMap((type) =>
      changes.filter(({ change }) => change === type).map((one) => row(type, one)),
    ),
    ...notCompared.map((one) => row("unknown", one)),
  ];
  const counted = summarized.map(({ resource, added, removed, changed }) => [
    resource,
    ...[added, removed, changed].map(formatCount),
  ]);
  const sections = [
    [
      verdict(report, namespace, call.input.operands.length === 1),
      countsLine(report),
      ...notes.map((note) => `note: ${note}`),
    ]
      .map((line) => `${plainLine(line)}\n`)
      .join(""),
    rows.length === 0 ? "" : table([["CHANGE", "NAMESPACE", "NAME"], ...rows]),
    counted.length === 0 ? "" : table([["ONLY COUNTED", "ADDED", "REMOVED", "CHANGED"], ...counted], [1, 2, 3]),
  ];
  await call.print(sections.filter((section) => section !== "").join("\n"));
  if (diffOf === undefined) return;
  for (const [index, change] of changes.entries()) {
    await checkpoint(call.task, "comparing", index, changes.length);
    if (change.change !== "changed") continue;
    const subject = plainLine(change.namespace === "" ? nameOf(change) : `${nameOf(change)} in ${change.namespace}`);
    const body = plainDiff(diffOf(change));
    await call.print(`\n--- ${subject} (old)\n+++ ${subject} (new)\n${body}`);
  }
}

function verdict(report: DiffReport, namespace: string | undefined, isOneFile: boolean): string {
  const { added, changed, removed, notCompared, summarized } = report;
  const noun = report.old.prefixes.length + report.new.prefixes.length > 0 ? "object" : "key";
  const effects = [
    ...(added > 0 ? [`lose ${plural(added, `added ${noun}`)}`] : []),
    ...(changed > 0 ? [`revert ${plural(changed, `changed ${noun}`)}`] : []),
    ...(removed > 0 ? [`bring back ${plural(removed, `removed ${noun}`)}`] : []),
  ];
  const subject = isOneFile ? `Going back to revision ${report.old.revision}` : `Restoring ${report.old.file.name}`;
  const scope = namespace === undefined ? "" : ` in the namespace ${namespace}`;
  const unknown = `${plural(notCompared.length, noun)} could not be compared`;
  if (effects.length > 0) {
    const list = [effects.slice(0, -1).join(", "), effects.at(-1)].filter((part) => part !== "").join(" and ");
    return `${subject} would ${list}${scope}${notCompared.length > 0 ? `; ${unknown}` : ""}.`;
  }
  if (notCompared.length > 0) return `${subject} may lose changes${scope}: ${unknown}, and the others are the same.`;
  return `${subject} would lose nothing${scope}${summarized.length > 0 ? " except leases, events and the like" : ""}.`;
}

function countsLine({ old, new: next, unchanged }: DiffReport): string {
  return (
    `Compared revision ${old.revision} with revision ${next.revision} of ${next.file.name}; ` +
    `${formatCount(unchanged)} unchanged.`
  );
}
