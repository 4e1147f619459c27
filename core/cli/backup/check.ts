/** `quorum-lab backup check`. */
import { isAbsolute, join } from "node:path";
import { BackupError } from "../../recovery/etcd-files/index.ts";
import {
  type CachePlace,
  checkSeries,
  factsOf,
  RULE_IDS,
  runRules,
  SERIES_RULE_IDS,
  unreadableReport,
} from "../../recovery/backup/index.ts";
import { plainJson } from "../../base/text/plain-json.ts";
import { parseSpan } from "../../base/schedule/time-span.ts";
import type { SeriesReport } from "../../contract/backup-series.ts";
import type { CheckReport, UnreadableReport } from "../../contract/backups.ts";
import { PLATFORMS } from "../../contract/platforms.ts";
import { bySeverity } from "../../recovery/findings/index.ts";
import { thisBuild, versionLine } from "../build-identity.ts";
import { UsageError } from "../syntax/usage-error.ts";
import { failureTest, findingsText } from "../findings.ts";
import { MetricsFile, type Measured } from "./check-metrics.ts";
import { seriesText } from "./check-series-text.ts";
import type { BackupCall, BackupCommand } from "./command.ts";
import { fileAndConfigPaths, rejectMisplacedFile } from "./file-operand.ts";

const RULES = [...SERIES_RULE_IDS, ...RULE_IDS];

interface Outcome extends Pick<Measured, "results" | "newest"> {
  readonly report: CheckReport | UnreadableReport | SeriesReport;
}

export const check: BackupCommand = {
  async run(call) {
    const fails = failureTest(call.text("fail-on"), call.list("ignore"), RULES);
    const isAlert = failureTest("warning", call.list("ignore"), RULES);
    const metricsPath = call.text("metrics-file");
    const metrics = metricsPath === undefined ? undefined : new MetricsFile(metricsPath, RULES);
    const { report, ...measured } = await outcomeOf(call).catch((error: unknown) => {
      // The last run's metrics would go on saying that all is in order.
      if (!call.task.signal.aborted) metrics?.write({ passed: false, findings: [], results: [] });
      throw error;
    });
    const passed = report.restores && !report.findings.some(fails);
    const isWritten = metrics?.write({ ...measured, passed, findings: report.findings.filter(isAlert) }) ?? true;
    if (call.json) await call.print(`${plainJson(report)}\n`);
    else await call.print("backups" in report ? seriesText(report) : findingsText(report));
    return passed && isWritten ? 0 : 1;
  },
};

async function outcomeOf(call: BackupCall): Promise<Outcome> {
  const { file, configPaths } = await fileAndConfigPaths(call.input);
  const platform = call.input.choice("platform", PLATFORMS);
  const options = { ...call.task, maxAgeMs: maxAgeOf(call.text("max-age")), configPaths, platform };
  try {
    const series = await checkSeries(file, { ...call.backupOptions(), ...options, cache: cachePlace() });
    if (series !== undefined && series.summary === undefined) return seriesOutcome(series.report);
    const run = await runRules(await call.open(file, { quiet: true }), options);
    if (series?.summary !== undefined) {
      const findings = [series.summary, ...run.report.findings].sort(bySeverity);
      // The metrics are those of the backups, because a running member's data directory is always fresh.
      return { ...seriesOutcome(series.report), report: { ...run.report, findings } };
    }
    const { contents, dataMs = run.context.fileTime?.ms } = factsOf(run);
    const newest = contents && { ...contents, takenMs: dataMs, bytes: run.report.backup.file.bytes };
    return { report: run.report, results: [newest === undefined ? "fails" : "restores"], newest };
  } catch (error) {
    if (!(error instanceof BackupError)) throw error;
    await rejectMisplacedFile(call.input);
    return { report: unreadableReport(error), results: [] };
  }
}

function seriesOutcome(report: SeriesReport): Outcome {
  const row = report.restores ? report.backups.find(({ result }) => result === "restores") : undefined;
  const newest = row && { ...row, takenMs: Date.parse(row.takenAt) };
  return { report, results: report.backups.map(({ result }) => result), newest };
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
