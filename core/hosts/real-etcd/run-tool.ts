/** Runs the real etcdctl or etcdutl with the standard streams of a host's shell. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { VERSION_VARIABLE } from "../../base/platform/etcd-versions.ts";
import { feed, pass } from "../../programs/child-streams.ts";
import type { ProgramIo } from "../../programs/program.ts";
import type { FileTree } from "../files/host-tree.ts";
import { type HostReleases, programOf, RealEtcdError } from "./releases.ts";
import { type RealTool, realToolCommand, type ToolCommand } from "./tool-command.ts";
import { killWithLab } from "./watchdog.ts";

/** After a signal, the time for `lock` and `elect` to release what they hold. */
const GRACE_MS = 2000;

/** @returns the exit code, or the reason why the built-in program has to run the command */
export async function runRealTool(
  tool: RealTool,
  io: ProgramIo,
  releases: HostReleases,
  files: FileTree,
): Promise<number | string> {
  try {
    const command = realToolCommand(tool, io);
    if (typeof command === "string") return command;
    const program = programOf(releases, tool, io.env[VERSION_VARIABLE] ?? releases.installed.version);
    for (const notice of command.notices) io.stderr.write(notice);
    return await run(program, command, io, files);
  } catch (error) {
    const isOfSpawn = (error as NodeJS.ErrnoException).syscall?.startsWith("spawn") === true;
    if (!(error instanceof RealEtcdError || isOfSpawn)) throw error;
    io.stderr.write(`lab: ${files.shownText((error as Error).message)}\n`);
    return 126;
  }
}

async function run(program: string, command: ToolCommand, io: ProgramIo, files: FileTree): Promise<number> {
  // Every path in the command is absolute, and the shell's directory may have been deleted.
  const child = spawn(program, command.args, { cwd: files.root, env: command.env, windowsHide: true });
  child.once("exit", killWithLab(child.pid));
  let timer: NodeJS.Timeout | undefined;
  const stop = (): void => {
    child.kill(io.signal.reason === "SIGINT" || io.signal.reason === "SIGKILL" ? io.signal.reason : "SIGTERM");
    timer = setTimeout(() => child.kill("SIGKILL"), GRACE_MS);
  };
  if (io.signal.aborted) stop();
  else io.signal.addEventListener("abort", stop, { once: true });
  // Reading the input fails when the command is interrupted.
  feed(child.stdin, command.readsInput ? io.stdin : []).catch(() => child.stdin.destroy());
  const shown = (data: Buffer): string => files.shownText(data.toString("utf8"));
  try {
    const [[code]] = await Promise.all([
      once(child, "close"),
      pass(child.stdout, io.stdout, command.printsPaths ? shown : (data) => data),
      pass(child.stderr, io.stderr, shown),
    ]);
    return (
      (code as number | null) ?? (child.signalCode === "SIGINT" ? 130 : child.signalCode === "SIGKILL" ? 137 : 143)
    );
  } finally {
    clearTimeout(timer);
    io.signal.removeEventListener("abort", stop);
    // It is still running if its output could not be written, as after `| head`.
    child.kill("SIGKILL");
  }
}
