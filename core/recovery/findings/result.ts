/** What a rule returns, and how it becomes a finding. */
import { formatCount } from "../../base/text/numbers.ts";
import type { Finding, FindingStatus } from "../../contract/backups/report.ts";

const EVIDENCE_MAX = 10;

export interface Result
  extends Pick<Finding, "status" | "message">, Partial<Pick<Finding, "threshold" | "fix" | "steps">> {
  /** the most important line first; the report has only the first few */
  readonly evidence?: readonly string[];
  /** for an error or a warning: continues the verdict's "Will restore, but ..." */
  readonly caveat?: string;
  /** what must be kept beside the backup */
  readonly keep?: readonly string[];
}

const SEVERITY: readonly FindingStatus[] = ["error", "warning", "info", "not-checked", "passed"];

/** @param results by rule ID @returns the most severe first */
export function findingsOf(results: Iterable<readonly [string, Result]>): Finding[] {
  return [...results].map(([id, result]) => findingOf(id, result)).sort(bySeverity);
}

export function bySeverity(a: Finding, b: Finding): number {
  return SEVERITY.indexOf(a.status) - SEVERITY.indexOf(b.status);
}

function findingOf(rule: string, result: Result): Finding {
  const { status, message, evidence = [], threshold = "", fix = "", steps } = result;
  const more = evidence.length - EVIDENCE_MAX;
  return {
    rule,
    status,
    message,
    evidence: more > 1 ? [...evidence.slice(0, EVIDENCE_MAX), `and ${formatCount(more)} more`] : evidence,
    threshold,
    fix,
    ...(steps && { steps }),
  };
}

export function notChecked(subject: string, needs: string): Result {
  return { status: "not-checked", message: `${subject}: not checked: needs ${needs}.` };
}
