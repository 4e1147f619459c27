/**
 * Runs upstream kubectl on lab hosts if the user has it installed. It is not aware of lab hosts, so it receives a
 * kubeconfig derived from the host's and private copies of the files on the command line. It never sees the host's own
 * kubeconfig, whose `exec` could start any program on the computer. The built-in kubectl handles commands that need the
 * host's programs or cannot be delegated safely.
 */
import { firstPositionalIndex } from "../../cobra/command.ts";
import type { Program, ProgramIo } from "../../program.ts";
import { KubectlError } from "../failures.ts";
import { GLOBAL } from "../global-flags.ts";
import { kubectl as ours } from "../index.ts";
import { absentCommands } from "../verbs/absent.ts";
import { findKubectl, type Search, VARIABLE } from "./find.ts";
import { CannotDelegateError, CopiedFiles } from "./files.ts";
import { KustomizationError } from "./kustomization.ts";
import { type DelegatedCommand, delegateCommand } from "./command-line.ts";
import { runInstalled } from "./run.ts";

/**
 * The oldest that Kubernetes supports with the oldest lab, 1.32. The limit is the same for newer labs: the lab's API
 * server still answers such a kubectl, which has commands that the built-in kubectl lacks.
 */
const OLDEST_MINOR = 31;

export function installedKubectl(search: Search): Program {
  let chosen: Promise<string | undefined> | undefined;
  let unsaid = "";
  const choose = async (io: ProgramIo): Promise<string | undefined> => {
    const { program, isNamed } = findKubectl(search);
    if (isNamed) return program;
    const minor = program === undefined ? undefined : await minorOf(program, io);
    if (minor !== undefined && minor >= OLDEST_MINOR) return program;
    const why =
      program === undefined
        ? "none is installed on your computer"
        : minor === undefined
          ? `${program} does not run without your PATH and home directory`
          : `the one on your computer is 1.${minor}, and the lab needs 1.${OLDEST_MINOR} or later`;
    unsaid = `lab: using the lab's built-in kubectl, because ${why}. It supports the common commands; set ${VARIABLE} to use another one.\n`;
    return undefined;
  };
  return async (io) => {
    // the installed kubectl would validate certificates by the local computer's clock
    const line = (io.clockSkewMs?.() ?? 0) === 0 ? delegated(io) : undefined;
    const program = line && (await (chosen ??= choose(io)));
    if (line !== undefined && program !== undefined) {
      if (!(line instanceof CannotDelegateError)) return runInstalled(program, line, io);
      io.stderr.write(`error: the lab does not pass this to your computer's kubectl: ${line.message}\n`);
      return 1;
    }
    // print the notice only to a terminal, not into a script's input
    if (unsaid !== "" && io.stderr.isTerminal) {
      io.stderr.write(unsaid);
      unsaid = "";
    }
    return ours(io);
  };
}

/** @returns undefined if the built-in kubectl runs the command; the refusal if neither can */
function delegated(io: ProgramIo): DelegatedCommand | CannotDelegateError | undefined {
  const at = firstPositionalIndex(io.argv, GLOBAL);
  const verb = io.argv[at] ?? "";
  try {
    return delegateCommand(verb, io.argv.toSpliced(at, 1), io);
  } catch (error) {
    if (error instanceof CannotDelegateError)
      return error instanceof KustomizationError || absentCommands.some(({ name }) => name === verb)
        ? error
        : undefined;
    // The built-in kubectl reports an invalid kubeconfig with the same message.
    if (error instanceof KubectlError) return undefined;
    throw error;
  }
}

async function minorOf(program: string, io: ProgramIo): Promise<number | undefined> {
  let printed = "";
  const output = { isTerminal: false, write: (data: Buffer | string) => void (printed += data.toString()) };
  const asking = { ...io, stdout: output, stderr: output, signal: AbortSignal.timeout(30_000) };
  await runInstalled(
    program,
    { words: ["version", "--client"], files: new CopiedFiles(io), readsInput: false },
    asking,
  );
  const minor = /v1\.(\d+)\./.exec(printed)?.[1];
  return minor === undefined ? undefined : Number(minor);
}
