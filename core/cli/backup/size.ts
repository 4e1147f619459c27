/** `quorum-lab backup size`. */
import { measureSize } from "../../recovery/backup/index.ts";
import { formatBytes, formatCount, plural } from "../../base/text/numbers.ts";
import { plainJson } from "../../base/text/plain-json.ts";
import { plainLine } from "../../base/text/plain-line.ts";
import type { NamedUsage, SizeReport } from "../../contract/backups/report.ts";
import type { BackupCommand } from "./command.ts";
import { table } from "./table.ts";

const TOP = 10;

export const size: BackupCommand = {
  async run(call) {
    const file = call.input.operands[0]!;
    const top = call.count("top") ?? TOP;
    const report = await measureSize(await call.open(file), { ...call.task, top });
    await call.print(call.json ? `${plainJson(report)}\n` : sizeText(report, top));
    return 0;
  },
};

function leasesText({ count, keys }: SizeReport["leases"]): string {
  const unused = keys > 0 && count > keys ? `, so at least ${formatCount(count - keys)} without a key` : "";
  return `${plural(count, "lease")} with ${plural(keys, "key")} attached${unused}`;
}

function sizeText(report: SizeReport, top: number): string {
  const { backup, total, leases, afterDefragBytes, afterCompactAndDefragBytes } = report;
  const share = (bytes: number): string => `${Math.round((100 * bytes) / backup.databaseBytes)}%`;
  const part = (name: string, bytes: number, meaning: string): string[] => [
    name,
    formatBytes(bytes),
    share(bytes),
    meaning,
  ];
  const saving = (after: number): string =>
    `about ${formatBytes(backup.databaseBytes - after)}, leaving ${formatBytes(after)}`;
  const stored = total.liveBytes + total.historyBytes;
  const groups = (heading: string, list: readonly NamedUsage[]): string => {
    const rows = list
      .slice(0, top)
      .map(({ name, keys, liveBytes, historyBytes }) => [
        name,
        formatCount(keys),
        formatBytes(liveBytes),
        formatBytes(historyBytes),
        `${Math.round((100 * (liveBytes + historyBytes)) / stored)}%`,
      ]);
    const rest = list.length > top ? `and ${formatCount(list.length - top)} more\n` : "";
    return list.length === 0
      ? ""
      : table([[heading, "KEYS", "LIVE", "HISTORY", "OF DATA"], ...rows], [1, 2, 3, 4]) + rest;
  };
  const keys = (heading: readonly string[], rows: readonly string[][]): string =>
    rows.length === 0 ? "" : table([heading, ...rows], [0, 1]);
  const keyName = ({ name, keys: exists }: NamedUsage): string => (exists > 0 ? name : `${name} (deleted)`);
  return [
    `${plainLine(backup.file.name)}: ${formatBytes(backup.databaseBytes)}, ${plural(total.keys, "key")} at revision ${backup.revision}\n`,
    table(
      [
        part("Live", total.liveBytes, "current values"),
        part("History", total.historyBytes, `${plural(total.historyRecords, "older record")}, kept until a compaction`),
        ...(leases.count > 0 ? [part("Leases", leases.bytes, leasesText(leases))] : []),
        part("Overhead", total.overheadBytes - leases.bytes, "partly filled pages and metadata"),
        part(
          "Free",
          total.freeBytes,
          backup.damaged ? "free or unreadable pages" : "free pages, kept until a defragmentation",
        ),
      ],
      [1, 2],
    ),
    `Defragmentation would free ${saving(afterDefragBytes)}.\n` +
      `Compaction and defragmentation would free ${saving(afterCompactAndDefragBytes)}.\n`,
    groups(backup.prefixes.length > 0 ? "KIND" : "PREFIX", report.kinds),
    groups("NAMESPACE", report.namespaces),
    keys(
      ["LIVE", "HISTORY", "LARGEST KEYS"],
      report.largestKeys.map((key) => [formatBytes(key.liveBytes), formatBytes(key.historyBytes), keyName(key)]),
    ),
    keys(
      ["WRITES", "IN HISTORY", "KEYS THAT CHANGE MOST"],
      report.mostWrittenKeys.map((key) => [formatCount(key.writes), formatCount(key.historyRecords), keyName(key)]),
    ),
  ]
    .filter((section) => section !== "")
    .join("\n");
}
