/** `quorum-lab backup check`. */
import { BackupError } from "../../backup/backup-error.ts";
import { checkBackup, RULE_IDS, unreadableReport } from "../../backup/check/index.ts";
import { parseSpan } from "../../base/schedule/time-span.ts";
import type { CheckReport, UnreadableReport } from "../../contract/backups.ts";
import { UsageError } from "../arguments.ts";
import { failureTest, findingsText } from "../findings.ts";
import type { BackupCall, BackupCommand } from "./command.ts";

export const check: BackupCommand = {
  synopsis: "check FILE [--token-file FILE] [--config PATH...] [--max-age AGE] [--fail-on warning] [--ignore RULE,...]",
  help: `Say whether the backup will restore and what else must be kept to use it, then list the findings.
Exits with 0, with 1 if there are errors, and with 2 for wrong usage.
  --token-file FILE   the K3s or RKE2 server token, to check that it fits
  --config PATH...    files or directories: static pod manifests, systemd units, environment files, the
                      configuration file of etcd, K3s or RKE2, and certificates
  --max-age AGE       an older backup is an error; for example 90m, 36h or 2d
  --fail-on warning   also exit with 1 if there are warnings
  --ignore RULE,...   still list the findings of these rules, but do not exit with 1 because of them`,
  options: {
    "token-file": { type: "string" },
    config: { type: "string", multiple: true },
    "max-age": { type: "string" },
    "fail-on": { type: "string" },
    ignore: { type: "string", multiple: true },
  },
  async run(call) {
    const fails = failureTest(call.text("fail-on"), call.list("ignore"), RULE_IDS);
    const report = await reportOf(call);
    await call.print(call.json ? `${JSON.stringify(report, null, 2)}\n` : findingsText(report));
    return report.restores && !report.findings.some(fails) ? 0 : 1;
  },
};

async function reportOf(call: BackupCall): Promise<CheckReport | UnreadableReport> {
  // The parser gives an option one value, so the further paths of `--config a b c` arrive as positionals.
  const [file, ...morePaths] = call.positionals;
  const paths = call.list("config");
  if (file === undefined || (morePaths.length > 0 && paths.length === 0)) throw new UsageError("check takes one FILE");
  const maxAgeMs = maxAgeOf(call.text("max-age"));
  const tokenFile = call.text("token-file");
  try {
    const token = tokenFile === undefined ? undefined : call.readText(tokenFile);
    if (token?.trim() === "") throw new BackupError("invalid", `the token file ${tokenFile} is empty`);
    const backup = await call.open(file, { quiet: true });
    return await checkBackup(backup, { ...call.task, token, maxAgeMs, configPaths: [...paths, ...morePaths] });
  } catch (error) {
    if (!(error instanceof BackupError)) throw error;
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
