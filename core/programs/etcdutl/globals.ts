/** etcdutl's global flags, and its logger (zap's console format on stderr). */
import type { FlagDefinition, FlagSet } from "../cobra/flags.ts";
import { isSince37 } from "../../base/platform/etcd-versions.ts";
import type { ProgramIo } from "../program.ts";

/** One line as zap's console encoder prints it: time, level, message, fields, separated by tabs. */
export function consoleLog(
  io: ProgramIo,
  level: "INFO" | "WARN" | "ERROR",
  message: string,
  fields: Readonly<Record<string, unknown>> = {},
): void {
  const shown = Object.entries(fields).map(([name, value]) => `${JSON.stringify(name)}: ${fieldText(value)}`);
  io.stderr.write(
    `${localTime(new Date())}\t${level.toLowerCase()}\t${message}${shown.length === 0 ? "" : `\t{${shown.join(", ")}}`}\n`,
  );
}

function fieldText(value: unknown): string {
  return Array.isArray(value) ? `[${value.map(fieldText).join(", ")}]` : JSON.stringify(value);
}

/** RFC 3339 to the second, in local time. */
function localTime(at: Date): string {
  const two = (value: number): string => String(value).padStart(2, "0");
  const offset = -at.getTimezoneOffset();
  const zone =
    offset === 0
      ? "Z"
      : `${offset < 0 ? "-" : "+"}${two(Math.floor(Math.abs(offset) / 60))}:${two(Math.abs(offset) % 60)}`;
  return `${at.getFullYear()}-${two(at.getMonth() + 1)}-${two(at.getDate())}T${two(at.getHours())}:${two(at.getMinutes())}:${two(at.getSeconds())}${zone}`;
}

const writeOut: FlagDefinition = {
  name: "write-out",
  shorthand: "w",
  kind: "string",
  default: "simple",
  usage: "set the output format (fields, json, protobuf, simple, table)",
};

/** `--timeout` is new in 3.7; as 3.6, the default is to wait indefinitely. */
export function inheritedFlags(version: string): readonly FlagDefinition[] {
  const usage = "time to wait to obtain a file lock on db file, 0 to block indefinitely";
  return [writeOut, { name: "timeout", kind: "duration", default: isSince37(version) ? "10s" : "0", usage }];
}

/** How long to wait for a locked database. */
export function lockTimeoutOf(flags: FlagSet): { readonly limitMs: number } {
  return { limitMs: flags.durationMs("timeout") || Number.POSITIVE_INFINITY };
}
