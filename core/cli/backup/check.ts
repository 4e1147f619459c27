/** `quorum-lab backup check`. */
import { isAbsolute, join } from "node:path";
import { BackupError } from "../../recovery/etcd-files/index.ts";
import {
  ALL_RULE_IDS,
  type CachePlace,
  checkJob,
  hasPassed,
  type JobOptions,
  type Outcome,
  PkiCopy,
  unreadableOutcome,
} from "../../recovery/backup/index.ts";
import { parseTime } from "../../recovery/history/index.ts";
import { plainJson } from "../../base/text/plain-json.ts";
import { parseSpan } from "../../base/schedule/time-span.ts";
import { PLATFORMS } from "../../contract/diagnosis/platforms.ts";
import { thisBuild, versionLine } from "../build-identity.ts";
import { rememberedBackupsDirectory } from "../directories.ts";
import { UsageError } from "../syntax/usage-error.ts";
import { failureTest, findingsText } from "../findings.ts";
import { measure, MetricsFile } from "./check-metrics.ts";
import { pkiText } from "./check-pki-text.ts";
import { requirementsText, seriesText } from "./check-series-text.ts";
import type { BackupCall, BackupCommand } from "./command.ts";
import { fileAndConfigPaths, rejectMisplacedFile } from "./file-operand.ts";

export const check: BackupCommand = {
  async run(call) {
    const fails = failureTest(call.text("fail-on"), call.list("ignore"), ALL_RULE_IDS);
    const ignored = call.list("ignore").flatMap((rules) => rules.split(","));
    const metricsPath = call.text("metrics-file");
    const metrics = metricsPath === undefined ? undefined : new MetricsFile(metricsPath, call.flag("pki"));
    const hasMetricsFile = metrics !== undefined;
    const job = { ignored, ...metrics?.recall(), hasMetricsFile, isWatching: hasMetricsFile || call.flag("max-age") };
    const outcome = await outcomeOf(call, job).catch((error: unknown) => {
      // The last run's metrics would go on saying that all is in order.
      const nothing = { passed: false, findings: [], requirements: [], results: [], baseline: job.baseline };
      if (!call.task.signal.aborted) metrics?.write(nothing, Date.now());
      throw error;
    });
    const { report } = outcome;
    const passed = hasPassed(outcome, fails);
    const isWritten = metrics?.write(measure(outcome, passed, ignored), Date.now()) ?? true;
    if (call.json) await call.print(`${plainJson(report)}\n`);
    else if ("backups" in report) await call.print(seriesText(report));
    else {
      const requirements = outcome.isJob ? [requirementsText(report)] : [];
      await call.print(findingsText(report, ...requirements, ...pkiText(report.pki)));
    }
    return passed && isWritten ? 0 : 1;
  },
};

async function outcomeOf(call: BackupCall, job: JobOptions): Promise<Outcome> {
  const { file, configPaths } = await fileAndConfigPaths(call.input);
  if (file === "") throw new UsageError("FILE is empty; was no backup found?");
  const platform = call.input.choice("platform", PLATFORMS);
  const limits = { maxAgeMs: maxAgeOf(call.text("max-age")), acceptBeforeMs: acceptanceOf(call.text("accept-before")) };
  const pkiPath = call.text("pki");
  if (pkiPath === "") throw new UsageError("--pki is empty; was no copy found?");
  if (pkiPath === "-" && file === "-") throw new UsageError("FILE and --pki cannot both be standard input");
  const pki = pkiPath === undefined ? undefined : await PkiCopy.read(pkiPath, call.task);
  try {
    return await checkJob(file, {
      ...call.backupOptions(),
      ...job,
      ...limits,
      configPaths,
      platform,
      pki,
      cache: cachePlace(),
      memories: rememberedBackupsDirectory(),
    });
  } catch (error) {
    if (!(error instanceof BackupError)) throw error;
    await rejectMisplacedFile(call.input);
    return unreadableOutcome(error, job);
  }
}

/** Beside the code caches of tools/launcher-caches.cjs. @returns undefined without a home directory */
function cachePlace(): CachePlace | undefined {
  const { HOME = "", LOCALAPPDATA = "", XDG_CACHE_HOME = "" } = process.env;
  const bases: Partial<Record<string, string>> = { darwin: join(HOME, "Library", "Caches"), win32: LOCALAPPDATA };
  const base = bases[process.platform] ?? (XDG_CACHE_HOME || join(HOME, ".cache"));
  if (!isAbsolute(base)) return undefined;
  return { directory: join(base, "quorum-lab", "backup-checks"), version: versionLine(thisBuild()) };
}

function maxAgeOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  // A number without a unit would be seconds, which nobody means.
  const ms = /^(\d+(\.\d+)?[smhdw])+$/.test(text) ? parseSpan(text)! : 0;
  if (ms === 0) throw new UsageError("--max-age takes a duration such as 90m, 36h or 2d");
  return ms;
}

function acceptanceOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  // A time that moves with the clock, or a time in the future, would accept the next loss too.
  const ms = /^\d{4}-\d\d-\d\d/.test(text) ? (parseTime(text, 0) ?? parseTime(`${text} 00:00`, 0)) : undefined;
  if (ms === undefined) throw new UsageError("--accept-before takes a date or a time such as 2027-01-04T02:00:00Z");
  if (ms > Date.now()) throw new UsageError("--accept-before takes a time in the past");
  return ms;
}
