/** `quorum-lab diagnose`. */
import { fstatSync } from "node:fs";
import { plainJson } from "../base/text/plain-json.ts";
import type { CommandInput } from "./syntax/input.ts";
import { UsageError } from "./syntax/usage-error.ts";
import type { DiagnosisReport } from "../contract/diagnosis/report.ts";
import { PLATFORMS } from "../contract/diagnosis/platforms.ts";
import { diagnose, diagnoseHost, diagnosisText } from "../recovery/diagnosis/index.ts";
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
  const options = { ...call.task, platform: call.input.choice("platform", PLATFORMS) };
  const inputs = paths.map((path) => ({ path }));
  const report = inputs.length > 0 ? await diagnose(inputs, options) : withUnreadInput(await diagnoseHost(options));
  await call.print(call.json ? `${plainJson(report)}\n` : diagnosisText(report, call.input.has("alternatives")));
  return report.causes.length > 0 ? 1 : 0;
}

/**
 * Standard input is never read without "-": under ssh or cron it may stay open forever, or be the rest of a script.
 * But someone who has piped a log must not take this host's report for that log's.
 */
function withUnreadInput(report: DiagnosisReport): DiagnosisReport {
  if (report.host === undefined || process.stdin.isTTY || fstatSync(0).isCharacterDevice()) return report;
  const notRead = [...report.host.notRead, "Standard input. If you piped a log, run `quorum-lab diagnose -`."];
  return { ...report, host: { ...report.host, notRead } };
}
