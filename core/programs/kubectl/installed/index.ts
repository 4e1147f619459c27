/**
 * Kubernetes' own kubectl on a lab's hosts, where the user has one. It knows nothing of hosts, so it is handed what it needs: a kubeconfig
 * made of the host's, and the real places of the files that the line names. It never sees a host's kubeconfig itself, whose `exec` could
 * start any program of the machine. Ours does what needs the host's own programs, and all that could not be handed over safely.
 */
import type { Program, ProgramIo } from "../../program.ts";
import { KubectlError } from "../failures.ts";
import { kubectl as ours } from "../index.ts";
import { findKubectl, type Search, VARIABLE } from "./find.ts";
import { NotHandedOver } from "./files.ts";
import { type HandedLine, handOver } from "./line.ts";
import { runInstalled } from "./run.ts";

/** The oldest that Kubernetes supports with an API server of 1.32. */
const OLDEST_MINOR = 31;

export function installedKubectl(search: Search): Program {
  let chosen: Promise<string | undefined> | undefined;
  let unsaid = "";
  const choose = async (io: ProgramIo, line: HandedLine): Promise<string | undefined> => {
    const { program, isNamed } = findKubectl(search);
    if (isNamed) return program;
    const minor = program === undefined ? undefined : await minorOf(program, io, line);
    if (minor !== undefined && minor >= OLDEST_MINOR) return program;
    const why =
      minor === undefined
        ? "none is installed on your machine"
        : `your machine's is 1.${minor}, too old for this cluster`;
    unsaid = `lab: this kubectl is the lab's own, as ${why}. It knows the usual commands; ${VARIABLE} names another.\n`;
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

function handed(io: ProgramIo): HandedLine | undefined {
  try {
    return handOver(io);
  } catch (error) {
    // of what is wrong with a kubeconfig ours says the same
    if (error instanceof NotHandedOver || error instanceof KubectlError) return undefined;
    throw error;
  }
}

async function minorOf(program: string, io: ProgramIo, line: HandedLine): Promise<number | undefined> {
  let said = "";
  const output = { isTerminal: false, write: (data: Buffer | string) => void (said += data.toString()) };
  const asking = { ...io, stdout: output, stderr: output, signal: AbortSignal.timeout(30_000) };
  await runInstalled(program, { ...line, words: ["version", "--client"], readsInput: false }, asking);
  const minor = /v1\.(\d+)\./.exec(said)?.[1];
  return minor === undefined ? undefined : Number(minor);
}
