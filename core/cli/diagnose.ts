/** `quorum-lab diagnose`. */
import type { CommandInput } from "./syntax/input.ts";
import { UsageError } from "./syntax/usage-error.ts";
import { PLATFORMS } from "../contract/platforms.ts";
import { diagnose } from "../diagnosis/index.ts";
import { diagnosisText } from "../diagnosis/text.ts";
import type { BackupCall } from "./backup/command.ts";
import { runCommand } from "./backup/index.ts";

/** @returns the exit code. 1 means that a cause was found, so unreadable input gives 2. @throws UsageError */
export function runDiagnose(input: CommandInput, signal: AbortSignal): Promise<number> {
  return runCommand({ run, failureCode: 2 }, input, signal);
}

async function run(call: BackupCall): Promise<number> {
  const paths = [...new Set(call.input.operands)];
  if (paths.includes("")) throw new UsageError("a PATH is empty");
  if (paths.includes("-") && process.stdin.isTTY)
    throw new UsageError("standard input is a terminal; pipe a log into it, or name a file");
  const report = await diagnose(
    paths.map((path) => ({ path })),
    { ...call.task, platform: call.input.choice("platform", PLATFORMS) },
  );
  await call.print(call.json ? `${JSON.stringify(report, null, 2)}\n` : diagnosisText(report));
  return report.causes.length > 0 ? 1 : 0;
}
