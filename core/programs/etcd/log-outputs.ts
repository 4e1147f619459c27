/** Log destinations (embed/config_logging.go): standard streams, files, rotating files and the systemd journal. */
import { goError } from "../../base/platform/errno-text.ts";
import { spawn } from "node:child_process";
import { RotatingFile } from "./rotating-file.ts";
import { existsSync, openSync, writeSync } from "../../base/platform/permissions/fs.ts";
import { isConfined } from "../../base/platform/confinement/roots.ts";

/** An output that cannot be opened; the message is etcd's or Go's. */
export class LogOutputError extends Error {
  override readonly name = "LogOutputError";
  readonly code = "etcd.log";
}

/** `--log-rotation-config-json`. */
export interface RotationSettings {
  /** in MB */
  readonly maxSize: number;
  /** in days; 0 for no limit */
  readonly maxAge: number;
  /** 0 keeps all */
  readonly maxBackups: number;
  readonly localTime: boolean;
  readonly compress: boolean;
}

type LogWriter = (line: string, level: string) => void;

const JOURNAL_SOCKET = "/run/systemd/journal/socket";

/** The journal priority of each log level (sd-daemon(3)). */
const priorities: Readonly<Record<string, number>> = {
  debug: 7,
  info: 6,
  warn: 4,
  error: 3,
  dpanic: 2,
  panic: 2,
  fatal: 2,
};

/** One writer for each distinct output; /dev/null discards everything. @throws LogOutputError */
export function openOutputs(outputs: readonly string[], rotation: RotationSettings | undefined): readonly LogWriter[] {
  if (outputs.includes("/dev/null")) return [];
  const names = new Set(outputs.map((output) => (output === "default" ? "stderr" : output)));
  return [...names].sort().map((name): LogWriter => {
    if (name === "stdout") return (line) => void process.stdout.write(line);
    if (name === "stderr") return (line) => void process.stderr.write(line);
    if (name === "systemd/journal") return journal();
    if (rotation !== undefined) return rotating(name, rotation);
    const file = open(name);
    return (line) => void writeSync(file, line);
  });
}

function open(name: string): number {
  try {
    return openSync(name.replace(/^file:\/\//, ""), "a", 0o666);
  } catch (error) {
    throw new LogOutputError(`open sink ${JSON.stringify(name)}: open ${name}: ${goError(error)}`, { cause: error });
  }
}

function rotating(name: string, rotation: RotationSettings): LogWriter {
  const file = new RotatingFile(name, rotation);
  return (line) => file.write(line);
}

/**
 * The journal reads lines with a priority prefix from a unit's stderr. If stderr is not such a stream, systemd-cat
 * provides one.
 */
function journal(): LogWriter {
  // A lab host's journal takes standard error. The computer's journal is outside the host.
  if (isConfined()) return (line) => void process.stderr.write(line);
  if (!existsSync(JOURNAL_SOCKET))
    throw new LogOutputError(
      `can't find journal (dial unixgram ${JOURNAL_SOCKET}: connect: no such file or directory)`,
    );
  const marked = (line: string, level: string): string => `<${priorities[level] ?? 6}>${line}`;
  if (process.env.JOURNAL_STREAM !== undefined) return (line, level) => void process.stderr.write(marked(line, level));
  const child = spawn("systemd-cat", ["--identifier=etcd", "--level-prefix=true"], {
    stdio: ["pipe", "ignore", "inherit"],
  });
  let gone = false;
  // if the journal is unavailable, fall back to stderr
  child.on("error", () => {
    gone = true;
  });
  child.stdin.on("error", () => {
    gone = true;
  });
  child.unref();
  return (line, level) => {
    if (gone) process.stderr.write(line);
    else child.stdin.write(marked(line, level));
  };
}
