/** Runs a process of this computer with the standard streams and signals of a host's shell. */
import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { once } from "node:events";
import { feed, pass } from "../programs/child-streams.ts";
import type { ProgramIo } from "../programs/program.ts";
import type { FileTree } from "./files/host-tree.ts";
import { killWithLab } from "./real-etcd/watchdog.ts";

/** After a signal, the time to release a lock or remove temporary files. */
const GRACE_MS = 2000;

export interface ForegroundCommand {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly readsInput: boolean;
  /** Its standard output has real paths, and contains no keys or values. */
  readonly printsPaths: boolean;
  /** Gives the process an IPC channel, and answers each of its messages. */
  readonly answer?: (message: unknown) => Promise<object>;
}

/** @returns the exit code @throws the error of `spawn` */
export async function runInForeground(
  program: string,
  command: ForegroundCommand,
  io: ProgramIo,
  files: FileTree,
): Promise<number> {
  // No path depends on the real working directory, and the shell's directory may have been deleted.
  const { args, env, answer } = command;
  const stdio = ["pipe", "pipe", "pipe", ...(answer ? (["ipc"] as const) : [])] as const;
  const options = { cwd: files.root, env, windowsHide: true, stdio: [...stdio] };
  const child = spawn(program, args, options) as ChildProcessWithoutNullStreams;
  // The process may have been stopped while it waited.
  child.on("message", (message) => void answer!(message).then((reply) => child.send(reply, () => undefined)));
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
