/** Formats the output of `systemctl status`. */
import { KERNEL } from "../../kernel/log.ts";
import { posix } from "node:path";
import { formatSpan } from "../../../base/schedule/time-span.ts";
import type { JournalLine, UnitStatus } from "../../world.ts";

const MONTHS = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
const DAYS = ["Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"];
const two = (value: number): string => String(value).padStart(2, "0");

/** "Nov 24 04:15:09", the journal's format, in UTC */
function journalTime(at: number): string {
  const time = new Date(at);
  return `${MONTHS[time.getUTCMonth()]} ${two(time.getUTCDate())} ${clock(time)}`;
}

function clock(time: Date): string {
  return `${two(time.getUTCHours())}:${two(time.getUTCMinutes())}:${two(time.getUTCSeconds())}`;
}

/** "Mon 2026-11-24 04:15:09 UTC" */
export function unitTime(at: number): string {
  const time = new Date(at);
  return `${DAYS[time.getUTCDay()]} ${time.getUTCFullYear()}-${two(time.getUTCMonth() + 1)}-${two(time.getUTCDate())} ${clock(time)} UTC`;
}

/** "1h 2min ago" */
function ago(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  if (seconds < 60) return `${seconds}s ago`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes}min ${seconds % 60}s ago`;
  const hours = Math.floor(minutes / 60);
  return hours < 48 ? `${hours}h ${minutes % 60}min ago` : `${Math.floor(hours / 24)} days ago`;
}

/** The source of a journal line. systemd itself has PID 1. */
/** Matches a unit name as users type it: with or without its suffix, and with `*` and `?`. */
export function unitPattern(name: string): RegExp {
  const pattern = name
    .replace(/[.+^${}()|[\]\\]/g, "\\$&")
    .replaceAll("*", ".*")
    .replaceAll("?", ".");
  return new RegExp(`^${pattern}(\\.service)?$`);
}

export function journalTag(line: JournalLine): string {
  return line.tag ?? (line.pid === 1 ? "systemd" : line.unit.replace(/\.service$/, ""));
}

export function journalText(line: JournalLine, host: string): string {
  return `${journalTime(line.at)} ${host} ${journalTag(line)}${line.unit === KERNEL ? "" : `[${line.pid}]`}: ${line.text}`;
}

const ESC = { green: "\x1b[0;1;32m", red: "\x1b[0;1;31m", off: "\x1b[0m", none: "" } as const;

/** The block that `systemctl status` prints, without the journal. */
export function statusBlock(unit: UnitStatus, now: number, colour: boolean): string {
  const tone = !colour ? "none" : unit.activity === "active" ? "green" : unit.activity === "failed" ? "red" : "none";
  const off = tone === "none" ? "" : ESC.off;
  const dot = unit.activity === "failed" ? "×" : unit.activity === "inactive" ? "○" : "●";
  const lines = [
    `${ESC[tone]}${dot}${off} ${unit.name} - ${unit.description}`,
    `     Loaded: ${loadedText(unit)}`,
    ...dropInLines(unit.dropIns ?? []),
    `     Active: ${ESC[tone]}${unit.activity}${unit.substate === unit.activity ? "" : ` (${unit.substate})`}${off}${(unit.outcome ?? "success") === "success" ? "" : ` (Result: ${unit.outcome!})`} since ${unitTime(unit.since)}; ${ago(now - unit.since)}`,
  ];
  const program = unit.command.split(" ")[0]?.split("/").at(-1) ?? unit.name;
  for (const [at, timer] of (unit.triggeredBy ?? []).entries())
    lines.push(`${at === 0 ? "TriggeredBy:" : "            "} ● ${timer}`);
  if (unit.pid !== null) lines.push(`   Main PID: ${unit.pid} (${program})`);
  else if (unit.lastPid !== undefined)
    lines.push(
      `    Process: ${unit.lastPid} ExecStart=${unit.command} (${endOf(unit)})`,
      `   Main PID: ${unit.lastPid} (${endOf(unit)})`,
    );
  if (unit.timer !== undefined) {
    const { next, triggers } = unit.timer;
    lines.push(
      `    Trigger: ${next === null ? "n/a" : `${unitTime(next)}; ${formatSpan(next - now)} left`}`,
      `   Triggers: ● ${triggers}`,
    );
  }
  if (unit.statusText !== "") lines.push(`     Status: "${unit.statusText}"`);
  return `${lines.join("\n")}\n`;
}

function loadedText(unit: UnitStatus): string {
  if (fileStateOf(unit) === "masked") return `masked (Reason: Unit ${unit.name} is masked.)`;
  return unit.flaw === undefined
    ? `loaded (${unit.file}; ${fileStateOf(unit)}; preset: enabled)`
    : `${unit.flaw.state} (Reason: ${unit.flaw.reason})`;
}

/** The journal's wording, except for signal numbers and for exit codes whose meaning depends on the program. */
function endOf({ result }: UnitStatus): string {
  return result
    .replace(/^code=killed, status=\d+\//, "code=killed, signal=")
    .replace(/(status=(?!0\/|1\/|203\/)\d+)\/.*/, "$1");
}

function fileStateOf(unit: UnitStatus): string {
  return unit.fileState ?? (unit.enabled ? "enabled" : "disabled");
}

/** Lists drop-ins in order of application, grouping consecutive files by directory. */
function dropInLines(files: readonly string[]): string[] {
  const lines: string[] = [];
  for (const [at, file] of files.entries()) {
    const [directory, name] = [posix.dirname(file), posix.basename(file)];
    if (at > 0 && directory === posix.dirname(files[at - 1]!)) lines.push(`${lines.pop()!}, ${name}`);
    else lines.push(`${at === 0 ? "    Drop-In:" : "            "} ${directory}`, `             └─${name}`);
  }
  return lines;
}

export function staleWarning(unit: UnitStatus): string {
  return `Warning: The unit file, source configuration file or drop-ins of ${unit.name} changed on disk. Run 'systemctl daemon-reload' to reload units.\n`;
}
