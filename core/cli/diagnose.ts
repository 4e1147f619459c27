/** `quorum-lab diagnose`. */
import { goError } from "../base/platform/errno-text.ts";
import { plainJson } from "../base/text/plain-json.ts";
import type { CommandInput } from "./syntax/input.ts";
import { UsageError } from "./syntax/usage-error.ts";
import type { DiagnosisReport } from "../contract/diagnosis/report.ts";
import { type Platform, PLATFORMS } from "../contract/diagnosis/platforms.ts";
import { diagnose, diagnoseHost, diagnosisText, isTranscript, observationScript } from "../recovery/diagnosis/index.ts";
import type { BackupCall } from "./backup/command.ts";
import { runCommand } from "./backup/index.ts";
import { checkOutputFile, type OutputKind, writeOutputFile } from "./output-file.ts";

const COLLECTED: OutputKind = {
  name: "the observations",
  description: "an earlier file of diagnose --collect",
  isRenamed: true,
  recognizes: (head) => isTranscript(head.toString()),
};

/** @returns the exit code. 1 means that a cause was found, so unreadable input gives 2. @throws UsageError */
export function runDiagnose(input: CommandInput, signal: AbortSignal): Promise<number> {
  return runCommand({ run, failureCode: 2 }, input, signal);
}

async function run(call: BackupCall): Promise<number> {
  const { input } = call;
  const paths = [...new Set(input.operands)];
  if (paths.includes("")) throw new UsageError("a PATH is empty");
  if (paths.includes("-") && process.stdin.isTTY)
    throw new UsageError("standard input is a terminal; pipe a log into it, or name a file");
  const ofHost = ["collect", "script"].filter((option) => input.has(option));
  if (ofHost.length > 0 && paths.length > 0) throw new UsageError(`--${ofHost[0]!} is for a host, and takes no PATH`);
  if (ofHost.length > 1) throw new UsageError("--script only prints the script, so it cannot be used with --collect");
  if (input.has("script")) return call.print(observationScript(input.has("offline"))).then(() => 0);
  const platform = input.choice("platform", PLATFORMS);
  const inputs = paths.map((path) => ({ path }));
  const report = inputs.length > 0 ? await diagnose(inputs, { ...call.task, platform }) : await examine(call, platform);
  await call.print(call.json ? `${plainJson(report)}\n` : diagnosisText(report, input.has("alternatives")));
  const links = report.chains?.flatMap((chain) => chain.links) ?? [];
  return report.causes.length > 0 ? 1 : links.every(({ state }) => state === "working") ? 0 : 3;
}

async function examine(call: BackupCall, platform: Platform | undefined): Promise<DiagnosisReport> {
  const file = call.text("collect");
  if (file !== undefined) checkOutputFile(file, COLLECTED, (message) => new UsageError(message));
  call.showStep("examining this host");
  const { report, collected } = await diagnoseHost({ ...call.task, platform, isOffline: call.input.has("offline") });
  if (file === undefined) return report;
  // The disk of a broken host can be full, and the report is still needed.
  try {
    writeOutputFile(file, collected);
    call.note(
      `Wrote ${file}. It has no private keys and no data from etcd. It has settings and log lines, so read it before you publish it.`,
    );
  } catch (error) {
    await call.print(call.json ? "" : diagnosisText(report));
    throw new UsageError(`cannot write the observations to ${file}: ${goError(error)}`);
  }
  return report;
}
