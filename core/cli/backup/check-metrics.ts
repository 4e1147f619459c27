/** `backup check --metrics-file`: the result in Prometheus' text format, for node_exporter's textfile collector. */
import { existsSync, realpathSync, statSync } from "node:fs";
import { basename } from "node:path";
import { goError } from "../../base/platform/errno-text.ts";
import { InputError } from "../../base/platform/input-text.ts";
import { MEBIBYTE, readInputFile } from "../../base/platform/node/input-file.ts";
import { replaceFile } from "../../base/platform/node/replace-file.ts";
import { plainLine } from "../../base/text/plain-line.ts";
import { REQUIREMENTS, type RequirementResult, SERIES_RESULTS } from "../../contract/backups/series.ts";
import type { Finding, FindingStatus } from "../../contract/backups/report.ts";
import { ALL_RULE_IDS, isMet, type Outcome, PKI_RULE_IDS, recall, type Recalled } from "../../recovery/backup/index.ts";
import { isSystemError } from "../../recovery/etcd-files/index.ts";
import { checkOutputFile, type OutputKind } from "../output-file.ts";
import { UsageError } from "../syntax/usage-error.ts";

export interface Measured extends Pick<Outcome, "results" | "newest" | "baseline"> {
  readonly passed: boolean;
  /** those that are not ignored */
  readonly findings: readonly Finding[];
  readonly requirements: readonly RequirementResult[];
  /** whether the files of --pki were compared with a backup */
  readonly isPkiChecked?: boolean;
}

/** A sample without a value is left out. */
type Sample = readonly [value: number | boolean | undefined, labels?: Readonly<Record<string, string>>];

const PREFIX = "quorum_lab_backup_";
/** The file is the job's memory too: it belongs to one job, and outlasts an upgrade. Prometheus skips this comment. */
const BASELINE = "# quorum-lab remembers: ";
/** No run has found a backup with data. A file without the comment has lost it. */
const NOTHING = "nothing";
const OUTPUT: OutputKind = {
  name: "the metrics",
  description: "a metrics file of backup check",
  isRenamed: true,
  recognizes: (head) => head.toString("latin1", 0, 100).startsWith(`# HELP ${PREFIX}`),
};

/** @param ignored the rules of --ignore */
export function measure(outcome: Outcome, passed: boolean, ignored: readonly string[]): Measured {
  const { findings, requirements, pki } = outcome.report;
  const heeded = findings.filter(({ rule }) => !ignored.includes(rule));
  return {
    ...outcome,
    passed,
    requirements,
    findings: heeded,
    isPkiChecked: pki !== undefined && pki.files.length > 0,
  };
}

/** Up to 0.6.0, the comment was left out if there was no baseline. Before 0.6.0, there were no requirements either. */
function hadComment(text: string): boolean {
  const hasObjects = /^quorum_lab_backup_newest_objects\{.*\} [1-9]/m.test(text);
  return text.includes('rule="memory"') || (hasObjects && text.includes(`${PREFIX}requirement_met`));
}

export class MetricsFile {
  /** What is written without a baseline. Damage is kept, so that the next run reports it too. */
  private comment = NOTHING;

  /** @param hasPki whether --pki was given @throws UsageError if the file cannot be written, or is something else */
  constructor(
    private readonly path: string,
    private readonly hasPki = false,
  ) {
    if (path === "" || path === "-") throw new UsageError("--metrics-file takes the path of a file");
    checkOutputFile(path, OUTPUT, (message) => new UsageError(message));
  }

  /** What the last run wrote. @throws UsageError if the file cannot be read */
  recall(): Recalled {
    const text = this.read();
    const line = text.split("\n").find((one) => one.startsWith(BASELINE));
    const comment = line?.slice(BASELINE.length) ?? (hadComment(text) ? "lost" : NOTHING);
    if (comment === NOTHING) return {};
    const recalled = recall(comment, this.path);
    if (recalled.damage !== undefined) this.comment = comment;
    return recalled;
  }

  private read(): string {
    try {
      return existsSync(this.path) ? readInputFile(this.path, MEBIBYTE).toString() : "";
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      throw new UsageError(`the metrics file ${error.message}`);
    }
  }

  /** @returns false after printing why it could not be written */
  write(measured: Measured, now: number): boolean {
    const { path } = this;
    try {
      // node_exporter runs as another user, so a new file must not get the job's umask.
      const [target, mode] = existsSync(path) ? [realpathSync(path), statSync(path).mode] : [path, 0o644];
      replaceFile(target, this.text(measured, now), mode);
      return true;
    } catch (error) {
      if (!isSystemError(error)) throw error;
      process.stderr.write(`quorum-lab: cannot write the metrics to ${plainLine(path)}: ${goError(error)}\n`);
      return false;
    }
  }

  private text(measured: Measured, now: number): string {
    const { passed, findings, requirements, results, newest, baseline } = measured;
    const has = (rule: string, severity: string): boolean =>
      findings.some((finding) => finding.rule === rule && finding.status === severity);
    const count = (result: string): number => results.filter((one) => one === result).length;
    const seconds = (ms: number | undefined): number | undefined => ms && Math.floor(ms / 1000);
    return [
      this.gauge("check_timestamp_seconds", "When the check last ran.", [seconds(now)]),
      this.gauge("check_success", "Whether the check passed.", [passed]),
      this.gauge("restorable", "Whether the check found a backup that will restore.", [newest !== undefined]),
      this.gauge(
        "requirement_met",
        "Whether the check has evidence that the newest backup meets a requirement of a usable backup.",
        ...REQUIREMENTS.map((requirement): Sample => [
          requirements.some((one) => one.requirement === requirement && isMet(one)),
          { requirement },
        ]),
      ),
      this.gauge("newest_timestamp_seconds", "When the newest restorable backup was taken.", [
        seconds(newest?.takenMs),
      ]),
      this.gauge("newest_size_bytes", "The size of the newest restorable backup.", [newest?.bytes]),
      this.gauge("newest_revision", "The etcd revision of the newest restorable backup.", [newest?.revision]),
      this.gauge("newest_objects", "The number of objects in the newest restorable backup.", [newest?.objects]),
      this.gauge(
        "files",
        "The number of backups with each result.",
        ...SERIES_RESULTS.map((result): Sample => [count(result), { result }]),
      ),
      this.hasPki ? this.pkiGauges(measured) : "",
      this.gauge(
        "finding",
        "Whether a rule that is not ignored reports an error or a warning.",
        ...ALL_RULE_IDS.flatMap((rule) =>
          ["error", "warning"].map((level): Sample => [has(rule, level), { rule, level }]),
        ),
      ),
      `${BASELINE}${baseline === undefined ? this.comment : JSON.stringify(baseline)}\n`,
    ].join("");
  }

  private pkiGauges({ findings, isPkiChecked = false }: Measured): string {
    const count = (status: FindingStatus): number =>
      findings.filter((finding) => finding.status === status && PKI_RULE_IDS.some((id) => id === finding.rule)).length;
    return [
      this.gauge("pki_complete", "Whether the check found no gap in the files that a rebuild needs.", [
        isPkiChecked && count("error") === 0,
      ]),
      this.gauge("pki_not_checked", "The number of rules about those files for which the backup has no evidence.", [
        isPkiChecked ? count("not-checked") : undefined,
      ]),
    ].join("");
  }

  private gauge(name: string, help: string, ...samples: readonly Sample[]): string {
    // The collector merges all files of its directory, in which only the file's name tells two jobs apart.
    const check = basename(this.path, ".prom");
    const lines = samples.flatMap(([value, labels]) => {
      const pairs = Object.entries({ check, ...labels }).map(
        ([label, text]) => `${label}="${text.replace(/["\\]/g, "\\$&").replaceAll("\n", "\\n")}"`,
      );
      return value === undefined ? [] : [`${PREFIX}${name}{${pairs.join(",")}} ${Number(value)}\n`];
    });
    return lines.length === 0
      ? ""
      : `# HELP ${PREFIX}${name} ${help}\n# TYPE ${PREFIX}${name} gauge\n${lines.join("")}`;
  }
}
