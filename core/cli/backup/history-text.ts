/** Prints the report of `quorum-lab backup history`. */
import { type Backup, DEFAULT_FILE, DEFAULT_SCRIPT, DEFINITIONS } from "../../recovery/backup/index.ts";
import { diffChange, type HistoryFilter, isDeletion, timeText, zoneAt } from "../../recovery/history/index.ts";
import { formatCount, plural } from "../../base/text/numbers.ts";
import { plainJson } from "../../base/text/plain-json.ts";
import { plainLine } from "../../base/text/plain-line.ts";
import { visibleWord } from "../../base/text/shell-quote.ts";
import type { HistoryChange, HistoryEntry, HistoryPoint, HistoryReport } from "../../contract/backups/history.ts";
import { checkpoint, isUnknown } from "../../recovery/etcd-files/index.ts";
import { argument, nameOf } from "../../recovery/findings/index.ts";
import type { BackupCall } from "./command.ts";
import { plainDiff } from "./diff.ts";
import { TableOutput } from "./get-output.ts";

export interface HistoryView {
  /** as the user gave them, for the commands */
  readonly path: string;
  readonly olderSnapshot: string | undefined;
  readonly filter: HistoryFilter;
  readonly withDiffs: boolean;
  /** Then every version is shown, also inside a cascade. */
  readonly namesObject: boolean;
}

const lines = (texts: readonly string[]): string => texts.map((text) => `${plainLine(text)}\n`).join("");

export async function printHistory(
  call: BackupCall,
  backup: Backup,
  report: HistoryReport,
  view: HistoryView,
): Promise<void> {
  const { reach, entries } = report;
  const point = ({ revision, time }: HistoryPoint): string =>
    `revision ${revision}${time === null ? "" : ` (${timeText(time)})`}`;
  const zone = reach.to.time && `They are shown in ${zoneAt(Date.parse(reach.to.time.estimate))}.`;
  const notes = reach.notes.map((note) => (note.startsWith("Times are") ? `${note} ${zone}` : note));
  await call.print(`${lines([`The history reaches from ${point(reach.from)} to ${point(reach.to)}.`, ...notes])}\n`);
  if (entries.length === 0) await call.print(lines([nothingFound(backup, view.filter)]));
  else if (view.withDiffs) await printVersions(call, backup, entries, view);
  else await printTable(call, report);
  const footer = footerOf(call, report, view);
  if (footer.length > 0) await call.print(`${view.withDiffs && entries.length > 0 ? "" : "\n"}${lines(footer)}`);
}

/** One entry at a time, because all diffs together can be as large as the input. */
export async function printHistoryJson(
  call: BackupCall,
  backup: Backup,
  { entries, ...rest }: HistoryReport,
  withDiffs: boolean,
): Promise<void> {
  const withDiff = (change: HistoryChange): object =>
    withDiffs ? { ...change, diff: diffChange(backup, change.key, change.revision) } : change;
  await call.print(`${plainJson(rest).slice(0, -2)},\n  "entries": [`);
  for (const [index, entry] of entries.entries()) {
    await checkpoint(call.task, "comparing", index, entries.length);
    const text = plainJson({ ...withDiff(entry), cascade: entry.cascade.map(withDiff) });
    await call.print(`${index > 0 ? "," : ""}\n    ${text.replaceAll("\n", "\n    ")}`);
  }
  await call.print(`${entries.length > 0 ? "\n  " : ""}]\n}\n`);
}

async function printTable(call: BackupCall, { backup, reach, entries }: HistoryReport): Promise<void> {
  const [hasTimes, hasObjects] = [reach.to.time !== null, backup.prefixes.length > 0];
  const row = (
    time: string,
    revision: string,
    change: string,
    namespace: string,
    name: string,
    manager: string,
  ): string[] => [...(hasTimes ? [time] : []), revision, change, ...(hasObjects ? [namespace, manager, name] : [name])];
  const table = new TableOutput(
    row("TIME", "REVISION", "CHANGE", "NAMESPACE", hasObjects ? "OBJECT" : "KEY", "MANAGER"),
  );
  const add = (one: HistoryChange, indent: string, suffix: string): void =>
    table.add(
      row(
        one.time === null ? "" : timeText(one.time),
        String(one.revision),
        indent + one.change,
        one.namespace,
        nameOf(one) + suffix,
        one.manager,
      ),
    );
  const expands = call.flag("expand");
  for (const entry of entries) {
    add(entry, "", expands ? "" : cascadeText(entry));
    if (expands) for (const change of entry.cascade) add(change, "  ", "");
  }
  await table.print(call);
}

/** " (then 2 created, 14 deleted)", which counts each object by what happened to it last */
function cascadeText({ key, cascade }: HistoryEntry): string {
  const results = new Map<string, string>();
  for (const one of cascade) if (one.change !== "changed" || !results.has(one.key)) results.set(one.key, one.change);
  const isGone = results.get(key) === "deleted";
  results.delete(key);
  const counts = ["created", "changed", "written", "deleting", "deleted"].flatMap((change) => {
    const count = [...results.values()].filter((one) => one === change).length;
    return count === 0 ? [] : `${formatCount(count)} ${change}`;
  });
  if (isGone) return counts.length === 0 ? " (then deleted)" : ` (then deleted, with others: ${counts.join(", ")})`;
  return counts.length === 0 ? "" : ` (then others: ${counts.join(", ")})`;
}

async function printVersions(
  call: BackupCall,
  backup: Backup,
  entries: readonly HistoryEntry[],
  view: HistoryView,
): Promise<void> {
  const expands = view.namesObject || call.flag("expand");
  const changes = entries
    .flatMap((entry) => [entry, ...(expands ? entry.cascade : [])])
    .sort((a, b) => a.revision - b.revision);
  const terminating = new Set<string>();
  for (const [index, change] of changes.entries()) {
    await checkpoint(call.task, "comparing", index, changes.length);
    const { key, revision, time, namespace, manager } = change;
    const subject = `${nameOf(change)}${namespace && ` in ${namespace}`}`;
    const title = `=== Revision ${revision}${time === null ? "" : `, ${timeText(time)}`}: ${change.change} ${subject}`;
    const diff = plainDiff(diffChange(backup, key, revision));
    const advice = diff === "" || terminating.has(key) ? [] : adviceOn(call, backup, change, view);
    if (change.change === "deleting") terminating.add(key);
    else if (change.change === "deleted") terminating.delete(key);
    await call.print(
      `${lines([`${title}${manager && `, by ${manager}`}`])}${diff || "# The content is the same.\n"}${lines(advice)}\n`,
    );
  }
}

/** @returns nothing if the earlier value is unknown, and for the API server's own keys */
function adviceOn(call: BackupCall, backup: Backup, change: HistoryChange, view: HistoryView): string[] {
  const { key, resource, name, revision } = change;
  if (resource === "" && backup.summary.prefixes.some((prefix) => key.startsWith(`${prefix}/`))) return [];
  const undo = commandOf(call, "undo", view, ["--change", String(revision)]);
  if (change.change === "created") return [`To plan its deletion, run: ${undo} --delete-created`];
  const before = backup.objects.entry(key, revision - 1);
  if (before?.deletedAt !== 0 || isUnknown(before.record)) return [];
  const contents =
    resource === "namespaces"
      ? ["-n", name]
      : resource === DEFINITIONS
        ? ["-A", ...(name.startsWith("-") ? ["--"] : []), name]
        : undefined;
  const words = (isDeletion(change) ? contents : undefined) ?? objectWords(change);
  const extract = commandOf(call, "extract", view, ["--revision", String(revision - 1), ...words]);
  return [
    "To undo only this change, run:",
    `  ${undo}`,
    "To export the whole state before it, without any later change, run:",
    `  ${extract} > ${resource === "" ? DEFAULT_SCRIPT : DEFAULT_FILE}`,
  ];
}

function objectWords({ resource, namespace, name }: HistoryChange): string[] {
  const operands = resource === "" ? [name] : [resource, name];
  const end = operands.some((word) => word.startsWith("-")) ? ["--"] : [];
  return [...(namespace === "" ? [] : ["-n", namespace]), ...end, ...operands];
}

function commandOf(
  call: BackupCall,
  name: string,
  { path, olderSnapshot }: HistoryView,
  words: readonly string[],
): string {
  const inherited = ["encryption-config", "token-file", "prefix"].map((option) => [option, call.text(option)]);
  const options = [["older-snapshot", olderSnapshot], ...inherited].flatMap(([option, value]) =>
    value === undefined ? [] : [`--${option}`, pathWord(value)],
  );
  return ["quorum-lab backup", name, pathWord(path), ...options, ...words.map(visibleWord)].join(" ");
}

const pathWord = (path: string): string =>
  plainLine(path) === path ? argument(path) : visibleWord(path.replace(/^-/, "./-"));

function nothingFound(backup: Backup, { after, until, targets = [], namespace }: HistoryFilter): string {
  const period = (after ?? until) === undefined ? "in this history" : "in this period";
  const name = targets.length === 1 ? targets[0]!.name : undefined;
  const resource = name === undefined ? undefined : backup.objects.findResource(targets[0]!.type);
  if (resource === undefined) return `No listed change matches ${period}.`;
  const scope = resource.namespaced ? namespace : undefined;
  return backup.objects.list(resource.name, { name, namespace: scope, show: "all" }).length > 0
    ? `${resource.name}/${name} has no listed change ${period}.`
    : `The history has no ${resource.name}/${name}${scope === undefined ? "" : ` in ${scope}`}.`;
}

function footerOf(call: BackupCall, { entries, counted }: HistoryReport, view: HistoryView): string[] {
  const routine = [
    ...(counted.leases > 0 ? [`${plural(counted.leases, "write")} of leases`] : []),
    ...(counted.events > 0 ? [`${plural(counted.events, "write")} of events`] : []),
    ...(counted.statusUpdates > 0 ? [plural(counted.statusUpdates, "status update")] : []),
  ];
  const footer = routine.length === 0 ? [] : [`Not listed: ${routine.join(", ")}. --all lists them.`];
  if (entries.some(({ manager }) => manager !== ""))
    footer.push("A manager is the program that wrote the object, not a person. A deletion has none.");
  if (!call.flag("expand") && !view.namesObject && entries.some(({ cascade }) => cascade.length > 0))
    footer.push("--expand also lists the changes that followed from an entry.");
  if (view.withDiffs || entries.length === 0) return footer;
  const example =
    entries.findLast((one) => isDeletion(one) || (one.change === "changed" && !/^(kube-|$)/.test(one.manager))) ??
    entries.findLast(({ change }) => change !== "created") ??
    entries.at(-1)!;
  return [
    ...footer,
    "To see each version of an object, name the object. To plan the undo of a row, give its revision. For example:",
    `  ${commandOf(call, "history", view, objectWords(example))}`,
    `  ${commandOf(call, "undo", view, ["--change", String(example.revision)])}`,
  ];
}
