/** The lines of a journal or a container's log, and the errors among them. */
import type { Evidence } from "../../../../contract/diagnosis/report.ts";
import { evidenceText } from "../../logs/redaction.ts";
import type { HostFacts } from "./host-facts.ts";

const ERRORS_SHOWN = 3;
const REASON_LENGTH_MAX = 160;
/** A unit's last words and its exit are logged within this time. */
const EXIT_MS = 3000;
/** An error that still occurs has been logged within this time. */
const RECENT_MS = 60_000;

const PREFIX = /^(\S{20,40}) (?:std(?:out|err) [FP]|\S{1,253} ([^\s[:]{1,64})(?:\[\d+\])?:) ?/;
const KLOG = /^[IWEF]\d{4} [\d:.]{15} {1,8}\d{1,8} \S{1,80}\] /;
const FATAL =
  /^(?:F\d{4} |[Ee]rror: |panic: |fatal error: |containerd: |flag provided but not|invalid (?:boolean )?value |\[ALERT\])|"command failed"|"level":"(?:fatal|d?panic)"|level=fatal|"Failed to start ContainerManager"|failed to verify flags/;
const ERROR = /^[EW]\d{4} |"level":"(?:error|warn)"|level=(?:error|warning)|WARNING|[Ee]rror|[Ff]ailed/;

export interface LogLine {
  /** a path, or a command of journalctl */
  readonly source: string;
  readonly time: number;
  readonly isFromSystemd: boolean;
  readonly text: string;
}

function parsed(source: string, lines: readonly string[]): LogLine[] {
  return lines.flatMap((line) => {
    const [prefix, time = "", program] = PREFIX.exec(line) ?? [];
    if (prefix === undefined) return [];
    return { source, time: Date.parse(time), isFromSystemd: program === "systemd", text: line.slice(prefix.length) };
  });
}

export const journalOf = ({ seen }: HostFacts, unit: string): LogLine[] =>
  parsed(`journalctl -u ${unit}`, seen.lines("journal", unit));

export const logOf = ({ seen }: HostFacts, path: string): LogLine[] => parsed(path, seen.lines("log", path));

export const kernelLog = ({ seen }: HostFacts): LogLine[] => parsed("journalctl -k", seen.lines("kernel"));

export const recent = ({ now }: HostFacts, lines: readonly LogLine[], withinMs = RECENT_MS): LogLine[] =>
  lines.filter(({ time }) => now - time <= withinMs);

/** What a unit logged when it last failed. Earlier failures may have been repaired. */
export function beforeLastExit(journal: readonly LogLine[]): LogLine[] {
  const last = (pattern: RegExp): LogLine | undefined =>
    journal.findLast(({ isFromSystemd, text }) => isFromSystemd && pattern.test(text));
  const [exited, failed] = [last(/process exited/), last(/process exited|Failed with/)];
  // At its limit of restarts, a unit fails once more without a process.
  const exit = exited !== undefined && failed!.time - exited.time <= RECENT_MS ? exited : failed;
  if (exit === undefined) return [];
  const lines = journal.filter(({ time }) => time <= exit.time && exit.time - time <= EXIT_MS);
  const before = lines.slice(0, lines.indexOf(exit));
  return lines.slice(
    Math.max(
      0,
      before.findLastIndex(({ isFromSystemd, text }) => isFromSystemd && /^Starting |Scheduled restart/.test(text)),
    ),
  );
}

/** HAProxy's first alert has the reason, and so does Go's first panic. */
export function fatalLine(lines: readonly LogLine[]): LogLine | undefined {
  const fatal = lines.filter(({ isFromSystemd, text }) => !isFromSystemd && FATAL.test(text));
  const last = fatal.at(-1);
  return /^\[ALERT|^panic/.test(last?.text ?? "") ? fatal.find(({ time }) => last!.time - time <= EXIT_MS) : last;
}

/** The fatal line first, and then the newest errors that differ by more than their numbers. */
export function lastErrors(lines: readonly LogLine[]): LogLine[] {
  const own = lines.filter(({ isFromSystemd }) => !isFromSystemd);
  const errors = own.filter(({ text }) => ERROR.test(text)).toReversed();
  const found = [fatalLine(own) ?? [], errors].flat();
  const kinds = Map.groupBy(found.length > 0 ? found : lines.toReversed(), ({ text }) => text.replace(/\d+/g, ""));
  return [...kinds.values()].slice(0, ERRORS_SHOWN).map(([newest]) => newest!);
}

export const quoted = (facts: HostFacts, { source, time, text }: LogLine): Evidence => ({
  file: source,
  text: evidenceText(text.replace(KLOG, "")),
  ...facts.age(time),
});

/** The error itself, without the fields around it. Go puts the reason at its end. */
export function reasonIn({ text }: LogLine): string {
  const error = /\berr(?:or)?="((?:[^"\\]|\\.)*)/.exec(text)?.[1]?.replace(/\\+"/g, '"');
  const reason = evidenceText(error ?? text.replace(KLOG, "").replace(/^(?:\[ALERT\][^:]*|Error|containerd): /, ""));
  return reason.length > REASON_LENGTH_MAX
    ? reason.slice(-REASON_LENGTH_MAX).replace(/^.*?[:,] (?:error:? )?/, "")
    : reason;
}
