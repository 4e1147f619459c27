/** `quorum-lab backup check`. */
import { BackupError } from "../../etcd-files/backup-error.ts";
import { checkBackup, RULE_IDS, unreadableReport } from "../../backup/check/index.ts";
import { parseSpan } from "../../base/schedule/time-span.ts";
import type { CheckReport, UnreadableReport } from "../../contract/backups.ts";
import { PLATFORMS } from "../../contract/platforms.ts";
import { UsageError } from "../syntax/usage-error.ts";
import { failureTest, findingsText } from "../findings.ts";
import type { BackupCall, BackupCommand } from "./command.ts";
import { fileAndConfigPaths, rejectMisplacedFile } from "./file-operand.ts";

export const check: BackupCommand = {
  async run(call) {
    const fails = failureTest(call.text("fail-on"), call.list("ignore"), RULE_IDS);
    const report = await reportOf(call);
    await call.print(call.json ? `${JSON.stringify(report, null, 2)}\n` : findingsText(report));
    return report.restores && !report.findings.some(fails) ? 0 : 1;
  },
};

async function reportOf(call: BackupCall): Promise<CheckReport | UnreadableReport> {
  const { file, configPaths } = await fileAndConfigPaths(call.input);
  const platform = call.input.choice("platform", PLATFORMS);
  const maxAgeMs = maxAgeOf(call.text("max-age"));
  try {
    const backup = await call.open(file, { quiet: true });
    return await checkBackup(backup, { ...call.task, maxAgeMs, configPaths, platform });
  } catch (error) {
    if (!(error instanceof BackupError)) throw error;
    await rejectMisplacedFile(call.input);
    return unreadableReport(error);
  }
}

function maxAgeOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  // A number without a unit would be seconds, which nobody means.
  const ms = /^(\d+(\.\d+)?[smhdw])+$/.test(text) ? parseSpan(text)! : 0;
  if (ms === 0) throw new UsageError("--max-age takes a duration such as 90m, 36h or 2d");
  return ms;
}
