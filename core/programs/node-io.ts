/** Runs a program as a standalone Node.js process, with that process's arguments, streams, environment and signals. */
import { spawn } from "node:child_process";
import { constants } from "node:os";
import { resolve } from "node:path";
import { isatty } from "node:tty";
import { plainAddressBook } from "../base/platform/address-book.ts";
import { nameSources } from "../base/platform/node/source-stack.ts";
import type { Program, ProgramIo, ProgramOutput } from "./program.ts";

function output(stream: NodeJS.WriteStream): ProgramOutput {
  return {
    write: (data) => void stream.write(data),
    isTerminal: stream.isTTY === true,
    ...(stream.isTTY ? { columns: stream.columns } : {}),
  };
}

async function* input(): AsyncGenerator<Buffer> {
  for await (const chunk of process.stdin) yield chunk as Buffer;
}

/** Registered before the rest of the program loads, so that the program handles an early signal too. */
const abort = new AbortController();
const CAUGHT = ["SIGINT", "SIGTERM"] as const;
for (const signal of CAUGHT) process.once(signal, () => abort.abort(signal));
/** Signals that a launcher recorded while this module was loading. */
const noted = (globalThis as { readonly [name: symbol]: readonly string[] | undefined })[
  Symbol.for("quorum-lab.signals")
];
if (noted?.[0] !== undefined) abort.abort(noted[0]);

/** Exit code of a program that was stopped by a signal. */
const INTERRUPTED = 130;

/** Runs `program` on this process's arguments, streams and signals, and exits with its code. */
export async function runAsProcess(program: Program): Promise<void> {
  nameSources();
  // exit quietly on a closed pipe (`| head`), like any other program
  process.stdout.on("error", (error: NodeJS.ErrnoException) => process.exit(error.code === "EPIPE" ? 0 : 1));
  const io: ProgramIo = {
    argv: process.argv.slice(2),
    env: process.env,
    cwd: process.cwd(),
    stdin: input(),
    // check the file descriptor, because creating the stream takes longer than most commands do
    stdinIsTerminal: isatty(0),
    setEcho: (on) => void (process.stdin.isTTY && process.stdin.setRawMode(!on)),
    stdout: output(process.stdout),
    stderr: output(process.stderr),
    path: (name) => resolve(name),
    addressBook: plainAddressBook,
    signal: abort.signal,
    leaveSignals: () => {
      // if a signal has already arrived, the program finishes handling it
      if (!abort.signal.aborted) for (const signal of CAUGHT) process.removeAllListeners(signal);
    },
    spawn: (argv, env) =>
      new Promise((done, fail) => {
        const child = spawn(argv[0]!, argv.slice(1), { stdio: "inherit", env: { ...process.env, ...env } });
        child.once("error", fail);
        child.once("exit", (code, signal) => done(signal === null ? (code ?? 1) : 128 + constants.signals[signal]));
      }),
  };
  const code = await program(io);
  // what is still in the pipe must reach its reader before the process exits
  await new Promise<void>((done) => process.stdout.write("", () => done()));
  const signal = abort.signal.reason as NodeJS.Signals | undefined;
  if (signal !== undefined && code === INTERRUPTED) {
    // let the parent see the terminating signal, as for any program that does not catch it
    process.removeAllListeners(signal);
    process.kill(process.pid, signal);
    return;
  }
  process.exit(code);
}
