/** The tables that systemctl prints: units, unit files, timers and properties. */
import { formatSpan } from "../../../base/schedule/time-span.ts";
import type { UnitStatus } from "../../world.ts";
import { unitTime } from "./unit-status.ts";

export function listUnits(units: readonly UnitStatus[], legend: boolean): string {
  const width = Math.max(4, ...units.map((unit) => unit.name.length));
  const load = Math.max(6, ...units.map((unit) => unit.flaw?.state.length ?? 0));
  const lines = units.map(
    (unit) =>
      `${unit.activity === "failed" ? "●" : " "} ${unit.name.padEnd(width)} ${(unit.flaw?.state ?? "loaded").padEnd(load)} ${unit.activity.padEnd(8)} ${unit.substate.padEnd(7)} ${unit.description}\n`,
  );
  if (!legend) return lines.join("");
  return `  ${"UNIT".padEnd(width)} ${"LOAD".padEnd(load)} ACTIVE   SUB     DESCRIPTION\n${lines.join("")}\n${units.length} loaded units listed.\n`;
}

export function fileState(unit: UnitStatus): string {
  return unit.fileState ?? (unit.enabled ? "enabled" : "disabled");
}

export function listFiles(units: readonly UnitStatus[], legend: boolean): string {
  const width = Math.max(9, ...units.map((unit) => unit.name.length));
  const lines = units.map(
    (unit) =>
      `${unit.name.padEnd(width)} ${fileState(unit).padEnd(8)} ${fileState(unit) === "static" ? "-" : "enabled"}\n`,
  );
  return legend
    ? `${"UNIT FILE".padEnd(width)} STATE    PRESET\n${lines.join("")}\n${units.length} unit files listed.\n`
    : lines.join("");
}

export function listTimers(units: readonly UnitStatus[], now: number, all: boolean, legend: boolean): string {
  const timers = units.filter((unit) => unit.timer !== undefined && (all || unit.activity === "active"));
  timers.sort((a, b) => (a.timer!.next ?? Number.POSITIVE_INFINITY) - (b.timer!.next ?? Number.POSITIVE_INFINITY));
  const rows = timers.map((unit) => {
    const { next, last, triggers } = unit.timer!;
    return [
      next === null ? "-" : unitTime(next),
      next === null ? "-" : next < now ? `${formatSpan(now - next)} ago` : `${formatSpan(next - now)} left`,
      last === null ? "-" : unitTime(last),
      last === null ? "-" : `${formatSpan(now - last)} ago`,
      unit.name,
      triggers,
    ];
  });
  const head = ["NEXT", "LEFT", "LAST", "PASSED", "UNIT", "ACTIVATES"];
  const table = legend ? [head, ...rows] : rows;
  const widths = head.map((_name, at) => Math.max(...table.map((row) => row[at]!.length)));
  const text = table
    .map((row) => `${row.map((cell, at) => (at === row.length - 1 ? cell : cell.padEnd(widths[at]!))).join(" ")}\n`)
    .join("");
  return legend
    ? `${text}\n${rows.length} timers listed.\n${all ? "" : "Pass --all to see loaded but inactive timers, too.\n"}`
    : text;
}

/** @param names the properties to show, or empty for all. They are always printed in systemd's order. */
export function show(unit: UnitStatus, names: readonly string[], valueOnly: boolean): string {
  // a running unit has no exit status yet
  const status = unit.pid === null ? (/status=(\d+)/.exec(unit.result)?.[1] ?? "0") : "0";
  const properties: Record<string, string> = {
    ...(unit.timer !== undefined && {
      Unit: unit.timer.triggers,
      NextElapseUSecRealtime: unit.timer.next === null ? "" : unitTime(unit.timer.next),
      LastTriggerUSec: unit.timer.last === null ? "" : unitTime(unit.timer.last),
    }),
    MainPID: String(unit.pid ?? 0),
    StatusText: unit.statusText,
    Result: unit.outcome ?? "success",
    ...(unit.restarts !== undefined && { NRestarts: String(unit.restarts) }),
    ExecMainStartTimestamp: unit.pid === null ? "" : unitTime(unit.since),
    ExecMainPID: String(unit.pid ?? unit.lastPid ?? 0),
    ExecMainStatus: status,
    ExecStart: unit.command === "" ? "" : `{ path=${unit.command.split(" ")[0]} ; argv[]=${unit.command} }`,
    Environment: (unit.environment ?? [])
      .map((one) => (/[\s"'\\$]/.test(one) ? `"${one.replace(/["\\$`]/g, "\\$&")}"` : one))
      .join(" "),
    EnvironmentFiles: (unit.environmentFiles ?? [])
      .map(({ path, optional }) => `${path} (ignore_errors=${optional ? "yes" : "no"})`)
      .join(" "),
    User: unit.user === "root" ? "" : (unit.user ?? ""),
    Id: unit.name,
    Names: unit.name,
    ...(unit.timer !== undefined && { Triggers: unit.timer.triggers }),
    TriggeredBy: (unit.triggeredBy ?? []).join(" "),
    Description: unit.description,
    LoadState: fileState(unit) === "masked" ? "masked" : (unit.flaw?.state ?? "loaded"),
    ActiveState: unit.activity,
    SubState: unit.substate,
    FragmentPath: unit.file,
    DropInPaths: (unit.dropIns ?? []).join(" "),
    UnitFileState: fileState(unit),
    StateChangeTimestamp: unitTime(unit.since),
    ActiveEnterTimestamp: unit.activity === "active" ? unitTime(unit.since) : "",
    NeedDaemonReload: unit.stale ? "yes" : "no",
  };
  const wanted = Object.entries(properties).filter(([name]) => names.length === 0 || names.includes(name));
  return wanted.map(([name, value]) => `${valueOnly ? value : `${name}=${value}`}\n`).join("");
}
