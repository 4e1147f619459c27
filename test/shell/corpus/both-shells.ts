/** Runs a script in real bash and in the lab's shell, each in its own empty directory, and compares the results. */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  rmSync,
  type Stats,
  lstatSync,
  writeFileSync,
} from "node:fs";
import { constants, tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { structuredPatch } from "diff";
import { ShellSession } from "../../../core/userland/shell-session.ts";
import { CapturingTerminal } from "../../../core/userland/terminal.ts";
import type { SmallWorld } from "../../../core/userland/testing/small-world.ts";
import { runUntilExit } from "../../peers/harness/run.ts";

const SCRIPT = "script.sh";
/**
 * Timeout for a script that hangs. Three scripts share a process, and on a slow, busy computer one can block the others
 * for ten seconds.
 */
const LIMIT_MS = 60_000;
/** Extra time for a shell that does not react to the timeout. */
const GRACE_MS = 1000;
/** Files up to this size are shown by content, so that a diff is readable. Larger ones are shown by hash. */
const SHOWN_BYTES = 400;
const DIFF_LINES = 40;
/**
 * Archives are not compared: their bytes depend on times, owners and the compressor. Scripts list or extract them
 * instead.
 */
const ARCHIVE = /\.(tar|t?gz|bz2|xz|zst)$/;

const PATH = "/usr/bin:/bin";

/** Programs that may not be installed. */
const OPTIONAL = [
  "bc",
  "bzip2",
  "column",
  "curl",
  "envsubst",
  "file",
  "flock",
  "jq",
  "logrotate",
  "openssl",
  "patch",
  "pgrep",
  "rsync",
  "strings",
  "wget",
  "xxd",
  "xz",
];

export const hasBash = spawnSync("bash", ["--norc", "-c", ":"]).status === 0;
const absent = OPTIONAL.filter(
  (name) =>
    hasBash &&
    spawnSync("bash", ["--norc", "-c", `type -P ${name}`], { env: { PATH: `${PATH}:/usr/sbin` } }).status !== 0,
);

/** @returns the programs that a script runs and that are not installed */
export function missingPrograms(script: string): readonly string[] {
  return absent.filter((name) => new RegExp(`(^|[|;&({]) *${name}\\b`, "m").test(script));
}

/**
 * Capabilities to drop when tests run as root, so that a script cannot change the real clock, network or kernel
 * modules.
 */
const DROPPED_CAPABILITIES = "-sys_time,-sys_boot,-sys_module,-sys_rawio,-sys_admin,-net_admin,-mknod";
const canDropCapabilities =
  process.getuid?.() === 0 && spawnSync("setpriv", ["--bounding-set", DROPPED_CAPABILITIES, "--", "true"]).status === 0;
const HARMLESS = canDropCapabilities ? ["setpriv", "--bounding-set", DROPPED_CAPABILITIES, "--"] : [];

/** Node's stdio streams are sockets, which cannot be opened through /dev/stderr. */
const THROUGH_PIPES = "> >(cat) 2> >(cat >&2)";

const environment = (home: string): Record<string, string> => ({ PATH, HOME: home, LC_ALL: "C.UTF-8", TZ: "UTC" });

/** @returns the outcome as text: exit code, both outputs, files left behind */
export async function inBash(script: string): Promise<string> {
  const directory = realpathSync(mkdtempSync(join(tmpdir(), "same-as-bash-")));
  try {
    writeFileSync(join(directory, SCRIPT), script);
    const [program = "", ...args] = [...HARMLESS, "bash", "-c", `exec bash ${SCRIPT} ${THROUGH_PIPES}`];
    const { code, signal, stdout, stderr } = await runUntilExit(program, args, {
      cwd: directory,
      env: environment(directory),
      limitMs: LIMIT_MS,
    });
    return outcome(
      signal === null || signal === "SIGKILL" ? code : 128 + constants.signals[signal],
      stdout,
      stderr,
      directory,
      directory,
    );
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

let directories = 0;
const unlessSooner = (ms: number): Promise<null> => sleep(ms, null, { ref: false });

/** Like `inBash`, but in the lab's shell on host m1. */
export async function inLab(world: SmallWorld, script: string): Promise<string> {
  const host = world.host("m1")!;
  const shown = `/root/${++directories}`;
  const directory = host.files.real(shown);
  mkdirSync(directory);
  writeFileSync(join(directory, SCRIPT), script);
  const terminal = new CapturingTerminal();
  const session = new ShellSession({ world, host, terminal, interactive: false });
  const end = new AbortController();
  const exports = Object.entries(environment(shown)).map(([name, value]) => `${name}=${value}`);
  const run = session.run(
    `cd ${shown}; unset OLDPWD; export ${exports.join(" ")}; bash ${SCRIPT} < /dev/null`,
    end.signal,
  );
  const limit = setTimeout(() => end.abort("SIGTERM"), LIMIT_MS);
  const late = unlessSooner(LIMIT_MS + GRACE_MS);
  try {
    const code = await Promise.race([run, late]);
    await session.settled(GRACE_MS);
    return outcome(code, terminal.stdout.toString(), terminal.stderr.toString(), directory, shown);
  } finally {
    clearTimeout(limit);
    await Promise.race([session.close(), unlessSooner(GRACE_MS)]);
    rmSync(directory, { recursive: true, force: true });
  }
}

/** @returns a short diff, or nothing when the outcomes are equal */
export function difference(real: string, ours: string): string {
  if (real === ours) return "";
  const { hunks } = structuredPatch("", "", real, ours, "", "", { context: 1 });
  const lines = hunks.flatMap((hunk) => hunk.lines);
  const rest = lines.length > DIFF_LINES ? [`... and ${lines.length - DIFF_LINES} lines`] : [];
  return ["- bash", "+ the lab", ...lines.slice(0, DIFF_LINES), ...rest].join("\n");
}

/** @param shown the directory's path as the script sees it */
function outcome(code: number | null, out: string, err: string, directory: string, shown: string): string {
  const parts = [
    `exit code ${code ?? "none: timed out"}`,
    `stdout:\n${out}`,
    `stderr:\n${err}`,
    `files:\n${tree(directory).join("\n")}\n`,
  ];
  return parts.join("\n").replaceAll(shown, "DIR");
}

/** Omits the script itself, which is the same on both sides. */
function tree(directory: string, under = ""): string[] {
  return readdirSync(join(directory, under))
    .filter((name) => name !== SCRIPT)
    .sort()
    .flatMap((name) => {
      const path = join(under, name);
      const stats = lstatSync(join(directory, path));
      const line = `${path} ${kindOf(stats)}`;
      if (stats.isDirectory()) return [line, ...tree(directory, path)];
      if (stats.isSymbolicLink()) return [`${line} to ${readlinkSync(join(directory, path))}`];
      return [stats.isFile() && !ARCHIVE.test(name) ? `${line} ${contents(join(directory, path))}` : line];
    });
}

function kindOf(stats: Stats): string {
  if (stats.isSymbolicLink()) return "link";
  const kind = stats.isDirectory() ? "folder" : stats.isFile() ? "file" : stats.isFIFO() ? "pipe" : "device";
  return `${kind} ${(stats.mode & 0o111).toString(8)}`;
}

function contents(path: string): string {
  const bytes = readFileSync(path);
  return bytes.length > SHOWN_BYTES
    ? createHash("sha256").update(bytes).digest("hex")
    : JSON.stringify(bytes.toString());
}
