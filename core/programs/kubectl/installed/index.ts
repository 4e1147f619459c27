/**
 * Runs upstream kubectl on lab hosts if the user has it installed. It is not aware of lab hosts, so it receives a
 * kubeconfig derived from the host's and the real paths of the files on the command line. It never sees the host's own
 * kubeconfig, whose `exec` could start any program on the computer. The built-in kubectl handles commands that need the
 * host's programs or cannot be delegated safely.
 */
import type { Program, ProgramIo } from "../../program.ts";
import { KubectlError } from "../failures.ts";
import { kubectl as ours } from "../index.ts";
import { findKubectl, type Search, VARIABLE } from "./find.ts";
import { CannotDelegateError } from "./files.ts";
import { type DelegatedCommand, delegateCommand } from "./command-line.ts";
import { runInstalled } from "./run.ts";

/** The oldest that Kubernetes supports with an API server of 1.32. */
const OLDEST_MINOR = 31;

export function installedKubectl(search: Search): Program {
  let chosen: Promise<string | undefined> | undefined;
  let unsaid = "";
  const choose = async (io: ProgramIo, line: DelegatedCommand): Promise<string | undefined> => {
    const { program, isNamed } = findKubectl(search);
    if (isNamed) return program;
    const minor = program === undefined ? undefined : await minorOf(program, io, line);
    if (minor !== undefined && minor >= OLDEST_MINOR) return program;
    const why =
      minor === undefined
        ? "none is installed on your computer"
        : `the one on your computer is 1.${minor}, too old for this cluster`;
    unsaid = `lab: using the lab's built-in kubectl, because ${why}. It supports the common commands; set ${VARIABLE} to use another one.\n`;
    return undefined;
  };
  return async (io) => {
    // the installed kubectl would validate certificates by the machine's clock
    const line = (io.clockSkewMs?.() ?? 0) === 0 ? handed(io) : undefined;
    const program = line && (await (chosen ??= choose(io, line)));
    if (line !== undefined && program !== undefined) return runInstalled(program, line, io);
    // not into what a script reads
    if (unsaid !== "" && io.stderr.isTerminal) {
      io.stderr.write(unsaid);
      unsaid = "";
    }
    return ours(io);
  };
}

function handed(io: ProgramIo): DelegatedCommand | undefined {
  try {
    return delegateCommand(io);
  } catch (error) {
    // of what is wrong with a kubeconfig ours says the same
    if (error instanceof CannotDelegateError || error instanceof KubectlError) return undefined;
    throw error;
  }
}

async function minorOf(program: string, io: ProgramIo, line: DelegatedCommand): Promise<number | undefined> {
  let said = "";
  const output = { isTerminal: false, write: (data: Buffer | string) => void (said += data.toString()) };
  const asking = { ...io, stdout: output, stderr: output, signal: AbortSignal.timeout(30_000) };
  await runInstalled(program, { ...line, words: ["version", "--client"], readsInput: false }, asking);
  const minor = /v1\.(\d+)\./.exec(said)?.[1];
  return minor === undefined ? undefined : Number(minor);
}
