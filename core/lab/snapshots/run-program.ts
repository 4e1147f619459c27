/** Runs etcdctl or etcdutl as if from a host's shell, and captures its output. */
import type { Program, ProgramOutput } from "../../programs/program.ts";
import type { ShellHost } from "../../userland/world.ts";

const OUTPUT_CHARS_MAX = 64 * 1024;

export interface ProgramResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

export async function runProgram(
  program: Program,
  argv: readonly string[],
  host: ShellHost,
  signal: AbortSignal,
): Promise<ProgramResult> {
  const printed = { stdout: "", stderr: "" };
  const output = (name: keyof typeof printed): ProgramOutput => ({
    write: (data) => void (printed[name] = (printed[name] + data.toString()).slice(-OUTPUT_CHARS_MAX)),
    isTerminal: false,
  });
  const code = await program({
    argv,
    env: {},
    cwd: "/root",
    stdin: nothing(),
    stdinIsTerminal: false,
    stdout: output("stdout"),
    stderr: output("stderr"),
    path: (name) => host.files.real(name, "/root"),
    addressBook: host.addressBook,
    clockSkewMs: () => host.clock?.skewMs ?? 0,
    signal,
  });
  return { code, ...printed };
}

async function* nothing(): AsyncGenerator<Buffer> {
  // there is no terminal to read from
}
