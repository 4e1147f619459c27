/** The script of `quorum-lab sh`, or the solution of a drill. */
import { addAbortSignal } from "node:stream";
import { MEBIBYTE, readInputText, readStreamText } from "../base/platform/node/input-file.ts";

const SCRIPT_BYTES_MAX = 16 * MEBIBYTE;

/** @param path "-" is standard input @returns undefined if the signal interrupted the reading @throws InputError */
export async function readScript(path: string, signal: AbortSignal): Promise<string | undefined> {
  try {
    // A synchronous read of standard input would ignore Ctrl-C.
    const text =
      path === "-"
        ? await readStreamText(addAbortSignal(signal, process.stdin), "standard input", SCRIPT_BYTES_MAX)
        : readInputText(path, SCRIPT_BYTES_MAX);
    return text.replaceAll("\r\n", "\n");
  } catch (error) {
    if (signal.aborted) return undefined;
    throw error;
  }
}
