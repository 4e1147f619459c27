/** The output of a script in a lab, for a test that compares all of it. */
import type { CapturingTerminal } from "../core/userland/terminal.ts";

/** etcdctl logs this if an election happens during its request, and then succeeds. A final failure has its own line. */
const RETRY_WARNING = /^\{"level":"warn".*"msg":"retrying of unary invoker failed".*\n/gm;

/** @returns stdout followed by stderr, without the warnings that depend on the timing of elections */
export function outputOf({ stdout, stderr }: CapturingTerminal): string {
  return stdout.toString() + stderr.toString().replace(RETRY_WARNING, "");
}
