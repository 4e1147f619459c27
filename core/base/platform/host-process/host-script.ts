/** Runs a shell script on the host of this process. On a lab's host, that is the lab's shell and not this computer's. */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { rootIn } from "../confinement/server-process.ts";

const OUTPUT_BYTES_MAX = 256 * 1024 ** 2;

/** What the process sends to its lab, which answers with a `ScriptResult`. */
export interface ScriptRequest {
  readonly script: string;
}

export interface ScriptResult {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Run one script at a time. @throws the signal's reason */
export async function runHostScript(script: string, signal?: AbortSignal): Promise<ScriptResult> {
  const result = await (rootIn(process.env) === undefined ? inShell(script, signal) : inLab(script, signal));
  signal?.throwIfAborted();
  return result;
}

function inShell(script: string, signal: AbortSignal | undefined): Promise<ScriptResult> {
  return new Promise((resolve) => {
    const options = { maxBuffer: OUTPUT_BYTES_MAX, ...(signal && { signal }) };
    execFile("sh", ["-c", script], options, (error, stdout, stderr) =>
      resolve({ status: error === null ? 0 : typeof error.code === "number" ? error.code : 127, stdout, stderr }),
    );
  });
}

async function inLab(script: string, signal: AbortSignal | undefined): Promise<ScriptResult> {
  process.send!({ script } satisfies ScriptRequest);
  const [result] = await once(process, "message", signal && { signal });
  return result as ScriptResult;
}
