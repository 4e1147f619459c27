/** The `command` check: the exit code and output of a shell command on a host. */
import * as v from "valibot";
import { boolean, number, pattern, text } from "../fields.ts";
import { type ArgsOf, polledKind } from "../kind.ts";
import { short, type Verdict } from "../verdict.ts";

type Args = ArgsOf<typeof kind>;

/** The lowest exit code of a command that timed out or was killed. */
const INTERRUPTED = 124;

/** A script may print a matching message before it fails on purpose, so a pattern counts only if it was interrupted. */
function looksRight(args: Args, out: string, status: number): boolean {
  if (args.prints !== undefined) return out.trim() === args.prints.trim();
  return status >= INTERRUPTED && args.matches !== undefined && args.matches.test(out);
}

export const kind = polledKind({
  name: "command",
  runs: "seldom",
  quotesCommand: true,
  args: ({ host }) =>
    v.object({
      host,
      run: text,
      exit: v.optional(number),
      fails: v.optional(boolean),
      prints: v.optional(text),
      matches: v.optional(pattern),
    }),
  // it may depend on a controller, or on a load balancer's health checks
  lags: (args) => /\b(kubectl|curl)\b/.test(args.run),
  async evaluate(args, inspector): Promise<Verdict> {
    const { host, run: line } = args;
    const { status, out, err } = await inspector.run(host, line);
    const lastError = err.trim().split("\n").at(-1) ?? "";
    const printed = out.trim().replaceAll("\n", " ");
    const output = short((status === 0 ? printed || lastError : lastError || printed) || "no output");
    const verdict = (passed: boolean, result: string): Verdict => ({
      passed,
      reason: `\`${short(line.trim())}\` on ${host} ${result}`,
      output,
    });
    const exited = `exited with code ${status} (${output})`;
    if (args.fails && status === 0) return verdict(false, "succeeded, but it should fail");
    if (args.exit !== undefined ? status !== args.exit : !args.fails && status !== 0) {
      // The author's reason would present the expected output as the mistake. An error replaces that reason.
      if (lastError === "" && printed !== "" && looksRight(args, out, status))
        throw new Error(
          `not checked: the command on ${host} printed the expected output, but exited with code ${status}`,
        );
      return verdict(false, exited);
    }
    const got = printed === "" ? "printed nothing" : `printed "${short(printed)}"`;
    if (args.prints !== undefined && out.trim() !== args.prints.trim())
      return verdict(false, `${got}; expected "${short(args.prints.trim())}"`);
    if (args.matches !== undefined && !args.matches.test(out))
      return verdict(false, `${got}, which is not the expected output`);
    return verdict(
      true,
      args.fails ? `failed as it should (${output})` : status !== 0 ? exited : printed === "" ? "succeeded" : got,
    );
  },
});
