/** The `command` check: the exit code and output of a shell command on a host. */
import type { Args } from "../args.ts";
import type { CheckKind } from "../kind.ts";
import { type Evaluate, short, type Verdict } from "../verdict.ts";

/** The lowest exit code of a command that timed out or was killed. */
const INTERRUPTED = 124;

/** A script may print a matching message before it fails on purpose, so a pattern counts only if it was interrupted. */
function looksRight(args: Args, out: string, status: number): boolean {
  if (args.has("prints")) return out.trim() === args.text("prints").trim();
  return status >= INTERRUPTED && args.has("matches") && args.pattern("matches").test(out);
}

const evaluate: Evaluate = async (args, inspector) => {
  const [host, line] = [args.text("host"), args.text("run")];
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
  if (args.flag("fails") && status === 0) return verdict(false, "succeeded, but it should fail");
  if (args.has("exit") ? status !== args.number("exit") : !args.flag("fails") && status !== 0) {
    // The author's reason would present the expected output as the mistake. An error replaces that reason.
    if (lastError === "" && printed !== "" && looksRight(args, out, status))
      throw new Error(
        `not checked: the command on ${host} printed the expected output, but exited with code ${status}`,
      );
    return verdict(false, exited);
  }
  const got = printed === "" ? "printed nothing" : `printed "${short(printed)}"`;
  if (args.has("prints") && out.trim() !== args.text("prints").trim())
    return verdict(false, `${got}; expected "${short(args.text("prints").trim())}"`);
  if (args.has("matches") && !args.pattern("matches").test(out))
    return verdict(false, `${got}, which is not the expected output`);
  return verdict(
    true,
    args.flag("fails") ? `failed as it should (${output})` : status !== 0 ? exited : printed === "" ? "succeeded" : got,
  );
};

export const kind: CheckKind = {
  name: "command",
  takes: { host: "host!", run: "text!", exit: "number", fails: "boolean", prints: "text", matches: "pattern" },
  slow: true,
  // it may depend on a controller, or on a load balancer's health checks
  lags: (args) => /\b(kubectl|curl)\b/.test(args.text("run")),
  evaluate,
};
