/** A backup is usable if it restores, is recent, and holds the cluster's data. This gathers the evidence for each. */
import { visibleWord } from "../../../base/text/shell-quote.ts";
import { plural } from "../../../base/text/numbers.ts";
import {
  type Requirement,
  REQUIREMENTS,
  type RequirementResult,
  type Usability,
} from "../../../contract/backups/series.ts";
import type { BackupSummary } from "../../../contract/backups/report.ts";
import type { Result } from "../../findings/index.ts";
import type { RuleId } from "../check/index.ts";
import { DEFAULT_MAX_AGE_MS, duration } from "../check/rules/age.ts";
import type { PkiRuleId } from "../pki/index.ts";
import { baselineText } from "./baseline.ts";
import type { Job } from "./job.ts";
import type { SeriesRuleId } from "./rules.ts";
import type { Restorable } from "./series.ts";

/**
 * What each rule is about. The example alerts must cover all rules but those about the "cluster".
 * job: the named backup may be usable, but the job needs attention.
 */
export const SUBJECTS: Readonly<Record<RuleId | SeriesRuleId | PkiRuleId, Requirement | "job" | "cluster">> = {
  "failed-backups": "job",
  cluster: "cluster-data",
  collapse: "cluster-data",
  schedule: "job",
  revision: "recent",
  "object-drop": "job",
  deltas: "job",
  unchecked: "job",
  "data-directory": "job",
  memory: "cluster-data",
  file: "restores",
  startup: "restores",
  pages: "restores",
  digest: "restores",
  wal: "cluster",
  "v2-keys": "cluster-data",
  partial: "cluster-data",
  contents: "cluster-data",
  "system-namespace": "cluster-data",
  decoding: "restores",
  alarms: "restores",
  age: "recent",
  token: "restores",
  "encryption-keys": "restores",
  authentication: "cluster",
  members: "cluster",
  quota: "cluster",
  fragmentation: "cluster",
  history: "cluster",
  "value-size": "cluster",
  "object-counts": "cluster",
  "plaintext-secrets": "cluster",
  certificates: "cluster",
  webhooks: "cluster",
  config: "cluster",
  flags: "cluster",
  version: "cluster",
  "config-certificates": "cluster",
  restore: "restores",
  pki: "job",
  "pki-ca": "job",
  "pki-front-proxy-ca": "job",
  "pki-etcd-ca": "job",
  "pki-service-account": "job",
  "pki-encryption": "job",
  "pki-files": "job",
};

export interface Evidence {
  /** by rule ID */
  readonly results: ReadonlyMap<string, Result>;
  readonly summary: BackupSummary;
  /** the cluster's backups, of which the last is named */
  readonly own: readonly Restorable[];
  /** undefined if nothing dates the backup */
  readonly takenMs: number | undefined;
}

type Answer = Omit<RequirementResult, "requirement">;

/** @param reason why no backup is named */
export function withoutBackup(reason: string, result: "no" | "unknown"): Usability {
  const answer = (requirement: Requirement): Answer =>
    requirement === "restores"
      ? { result, evidence: reason }
      : { result: "unknown", evidence: "There is no backup to examine." };
  return { usable: false, requirements: REQUIREMENTS.map((requirement) => ({ requirement, ...answer(requirement) })) };
}

export function usabilityOf(evidence: Evidence, job: Job): Usability {
  const positive: Readonly<Record<Requirement, Answer>> = {
    restores: restores(evidence),
    recent: recent(evidence, job),
    "cluster-data": clusterData(evidence, job),
  };
  const requirements = REQUIREMENTS.map((requirement) => ({
    requirement,
    ...(objection(requirement, evidence, job) ?? positive[requirement]),
  }));
  return { usable: requirements.every(isMet), requirements };
}

export const isMet = ({ result }: Answer): boolean => result === "yes" || result === "accepted";

/** A warning counts if it qualifies the verdict. Other warnings are about older backups, or about later versions. */
function objection(requirement: Requirement, { results }: Evidence, { ignored }: Job): Answer | undefined {
  const all = [...results].filter(
    ([rule, { status, caveat }]) =>
      SUBJECTS[rule as RuleId] === requirement &&
      (status === "error" || (status === "warning" && (caveat !== undefined || rule === "age"))),
  );
  const open = all.filter(([rule]) => !ignored.includes(rule));
  const first = open.find(([, { status }]) => status === "error") ?? open[0] ?? all[0];
  if (first === undefined) return undefined;
  const [rule, { status, message }] = first;
  if (open.length === 0) return { result: "accepted", evidence: `${message} (--ignore ${rule})` };
  return { result: status === "error" ? "no" : "unknown", evidence: message };
}

function restores({ summary }: Evidence): Answer {
  const digest = summary.digest === "valid" ? "Its SHA-256 matches" : "It has no SHA-256";
  const pages = summary.damaged ? "etcd tolerates its damage" : "every page and record was read without an error";
  return { result: "yes", evidence: `${digest}, and ${pages}.` };
}

function recent({ results, takenMs }: Evidence, { now, maxAgeMs, ignored }: Job): Answer {
  const { message } = results.get("age")!;
  if (takenMs === undefined) return { result: "unknown", evidence: message };
  if (maxAgeMs !== undefined || now - takenMs <= DEFAULT_MAX_AGE_MS) return { result: "yes", evidence: message };
  // Only a named file gets here. For a job, the rule `age` objects.
  const evidence = `${message} Without --max-age, the limit is ${duration(DEFAULT_MAX_AGE_MS)}, but a named file may be older and still pass.`;
  return { result: ignored.includes("age") ? "accepted" : "no", evidence };
}

function clusterData({ own }: Evidence, { baseline }: Job): Answer {
  const { objects, isKubernetes, clusterMarks } = own.at(-1)!.contents;
  const uid = clusterMarks[0]!.startsWith("no ") ? "no kube-system UID" : `the ${clusterMarks[0]!}`;
  const has = isKubernetes ? `${plural(objects, "object")} and ${uid}` : plural(objects, "key");
  const before = own.at(-2);
  const earlier = before === undefined ? baseline && baselineText(baseline) : visibleWord(before.name);
  const comparison =
    earlier === undefined
      ? ". No other backup is known, so this cluster is taken to be yours"
      : `, and is of the same cluster as ${earlier}`;
  return { result: "yes", evidence: `It has ${has}${comparison}.` };
}
