/** `ls -l`: modes, link counts, owners, sizes and times in columns. */
import { largest } from "../../../../base/platform/long-lists.ts";
import { formatted as dateText } from "../../../tools/dates/format.ts";
import { permissionString } from "../../shared/modes.ts";
import { bytesOf, shortSize } from "../../shared/sizes.ts";
import type { Tool } from "../../shared/tool.ts";
import { type Entry, timeOf } from "./entry.ts";
import type { Database } from "../../../accounts.ts";
import type { FileInfo } from "../../../host-file-system.ts";

const HALF_YEAR_MS = 182 * 86_400_000;
const STYLES: Readonly<Record<string, string>> = {
  "full-iso": "%Y-%m-%d %H:%M:%S.%N %z",
  "long-iso": "%Y-%m-%d %H:%M",
};

export function modeText(info: FileInfo): string {
  return (
    (info.isDirectory ? "d" : info.isSymbolicLink ? "l" : "-") +
    permissionString(info.isSymbolicLink ? 0o777 : info.mode)
  );
}

function timeText(call: Tool, entry: Entry): string {
  const time = new Date(timeOf(call, entry));
  const style = call.has("full-time") ? "full-iso" : (call.value("time-style") ?? call.io.env["TIME_STYLE"] ?? "");
  const format = style.startsWith("+") ? style.slice(1) : STYLES[style];
  if (format !== undefined) return dateText(format, time);
  const recent = Math.abs(Date.now() - time.getTime()) < HALF_YEAR_MS;
  if (style === "iso") return dateText(recent ? "%m-%d %H:%M" : "%Y-%m-%d ", time);
  return dateText(recent ? "%b %e %H:%M" : "%b %e  %Y", time);
}

/** Disk usage in kilobytes. */
export function blocksOf({ info, stats }: Entry): number {
  return stats === undefined ? Math.ceil(info.size / 4096) * 4 : stats.blocks / 2;
}

export function sizeText(call: Tool, bytes: number, unit = 1): string {
  if (call.has("h") || call.has("si")) return shortSize(bytes, call.has("si") ? 1000 : 1024);
  const block = bytesOf((call.value("block-size") ?? "").replace(/^(?=[a-zA-Z])/, "1"));
  return String(Math.ceil(bytes / (block ?? unit)));
}

/** @param labels the names as they are shown */
export function longList(call: Tool, entries: readonly Entry[], labels: readonly string[]): string {
  // names are left-aligned, numbers right-aligned
  const column = (database: Database, id: "uid" | "gid"): string[] => {
    const names = entries.map(({ stats }) =>
      call.has("n") ? String(stats?.[id] ?? 0) : call.accounts.name(database, stats?.[id]),
    );
    const width = largest(names.map((name) => name.length));
    return names.map((name) => (/^\d+$/.test(name) ? name : name.padEnd(width)));
  };
  const [users, groups] = [column("passwd", "uid"), column("group", "gid")];
  const rows = entries.map((entry, at) => [
    ...(call.has("i") ? [String(entry.stats?.ino ?? 0)] : []),
    ...(call.has("s") ? [sizeText(call, blocksOf(entry) * 1024, 1024)] : []),
    modeText(entry.info),
    String(entry.stats?.nlink ?? 1),
    ...(call.has("g") ? [] : [users[at]!]),
    ...(call.has("G") || call.has("o") ? [] : [groups[at]!]),
    sizeText(call, entry.info.size),
    timeText(call, entry),
  ]);
  const widths = (rows[0] ?? []).map((_, column) => largest(rows.map((row) => row[column]!.length)));
  return rows
    .map((row, at) => {
      const { target } = entries[at]!;
      return `${row.map((cell, column) => cell.padStart(widths[column]!)).join(" ")} ${labels[at]!}${target === "" ? "" : ` -> ${target}`}\n`;
    })
    .join("");
}
