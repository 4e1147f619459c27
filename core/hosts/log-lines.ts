/** Parses the lines of a member's log (zap's JSON, as etcd writes it) into time, level, message and other fields. */
import type { JournalLine } from "../userland/world.ts";
import type { LogLevel, LogLineView } from "../contract/members/page.ts";

const LEVELS: ReadonlySet<string> = new Set<LogLevel>(["debug", "info", "warn", "error", "fatal"]);
const DETAIL_CHARS_MAX = 2000;
/** Fields that have their own column, or that only help someone who reads the source. */
const SHOWN_APART: ReadonlySet<string> = new Set(["level", "ts", "msg", "caller", "stacktrace"]);

type Fields = Readonly<Record<string, unknown>> & { readonly msg: string };

export function logLine(id: number, { at, text }: JournalLine): LogLineView {
  const fields = fieldsOf(text);
  return fields === undefined ? { id, at, level: "other", message: text, detail: "" } : structured(id, at, fields);
}

/** Extracts the reason for a member's exit from its last log line. */
export function exitReasonIn(text: string): string {
  const { msg, error } = fieldsOf(text) ?? { msg: text, error: undefined };
  return typeof error === "string" && error !== "" ? `${msg}: ${error}` : msg;
}

/** @returns undefined if the line is not zap's JSON, or is truncated */
function fieldsOf(text: string): Fields | undefined {
  if (!text.startsWith("{")) return undefined;
  try {
    const fields = JSON.parse(text) as Record<string, unknown>;
    return typeof fields["msg"] === "string" ? (fields as Fields) : undefined;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return undefined;
  }
}

function structured(id: number, at: number, fields: Fields): LogLineView {
  const level = String(fields["level"]);
  const reported = Date.parse(String(fields["ts"]));
  const detail = Object.entries(fields)
    .filter(([name]) => !SHOWN_APART.has(name))
    .map(([name, value]) => `${name}=${typeof value === "string" ? value : JSON.stringify(value)}`)
    .join("  ");
  return {
    id,
    at: Number.isNaN(reported) ? at : reported,
    level: LEVELS.has(level) ? (level as LogLevel) : level === "panic" || level === "dpanic" ? "fatal" : "other",
    message: fields.msg,
    detail: detail.length > DETAIL_CHARS_MAX ? `${detail.slice(0, DETAIL_CHARS_MAX)}…` : detail,
  };
}
