/** `quorum-lab salvage`. */
import { salvage, salvageText } from "../recovery/salvage/index.ts";
import { plainJson } from "../base/text/plain-json.ts";
import type { CommandInput } from "./syntax/input.ts";
import { UsageError } from "./syntax/usage-error.ts";
import type { BackupCall } from "./backup/command.ts";
import { runCommand } from "./backup/index.ts";

/** @returns the exit code @throws UsageError */
export function runSalvage(input: CommandInput, signal: AbortSignal): Promise<number> {
  return runCommand({ run }, input, signal);
}

async function run(call: BackupCall): Promise<number> {
  const { operands } = call.input;
  const output = call.text("output") ?? "";
  if (output === "" || output === "-" || output.endsWith("/"))
    throw new UsageError("salvage needs -o FILE, the snapshot to write");
  if (operands.includes("")) throw new UsageError("a DIRECTORY is empty");
  const inputs = [...new Set(operands)].map((path) => ({ path }));
  const [at, given] = [call.text("at"), call.count("revision")];
  if (at !== undefined && given !== undefined) throw new UsageError("--at cannot be combined with --revision");
  const revision = at === undefined ? given : (await import("./salvage-time.ts")).revisionFinder(call, at);
  const report = await salvage(inputs, { path: output }, { ...call.task, revision });
  await call.print(call.json ? `${plainJson(report)}\n` : salvageText(report));
  return 0;
}
