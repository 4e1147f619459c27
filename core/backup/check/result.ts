/** What a rule of `check` returns, and the pieces that its sentences are made of. */
import type { BackupObjectName, Finding, FindingStatus } from "../../contract/backups.ts";
import { quote } from "../../userland/shell/quote.ts";
import { formatCount } from "../format.ts";

const EVIDENCE_MAX = 10;
export const MIB = 1024 ** 2;
export const GIB = 1024 ** 3;
export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;

export interface Result extends Pick<Finding, "status" | "message">, Partial<Pick<Finding, "threshold" | "fix">> {
  /** the most important line first; the report has only the first few */
  readonly evidence?: readonly string[];
  /** for an error: continues the verdict's "Will restore, but ..." */
  readonly caveat?: string;
  /** what must be kept beside the backup */
  readonly keep?: readonly string[];
}

const SEVERITY: readonly FindingStatus[] = ["error", "warning", "info", "not-checked", "passed"];

/** @param results by rule ID @returns the most severe first */
export function findingsOf(results: Iterable<readonly [string, Result]>): Finding[] {
  return [...results]
    .map(([id, result]) => findingOf(id, result))
    .sort((a, b) => SEVERITY.indexOf(a.status) - SEVERITY.indexOf(b.status));
}

function findingOf(rule: string, result: Result): Finding {
  const { status, message, evidence = [], threshold = "", fix = "" } = result;
  const more = evidence.length - EVIDENCE_MAX;
  return {
    rule,
    status,
    message,
    evidence: more > 1 ? [...evidence.slice(0, EVIDENCE_MAX), `and ${formatCount(more)} more`] : evidence,
    threshold,
    fix,
  };
}

export function notChecked(subject: string, needs: string): Result {
  return { status: "not-checked", message: `${subject}: not checked: needs ${needs}.` };
}

/** "secrets shop/db-password" */
export function objectText({ resource, namespace, name }: BackupObjectName): string {
  return [resource, namespace === "" ? name : `${namespace}/${name}`].join(" ").trimStart();
}

/** One argument of a command in a fix. Names come from the backup, and must not run as code when they are pasted. */
export function argument(text: string): string {
  // A backup on standard input has no path to name.
  if (text === "-") return "FILE";
  return quote(text.startsWith("-") ? `./${text}` : text);
}

/** In the binary units in which etcd's limits are published: "1.5 MiB", "2 GiB". */
export function limitText(bytes: number): string {
  const [unit, name] = bytes >= GIB ? [GIB, "GiB"] : [MIB, "MiB"];
  return `${Number((bytes / unit).toFixed(2))} ${name}`;
}

export function percent(part: number, whole: number): string {
  const share = (100 * part) / whole;
  return share > 0 && share < 1 ? "less than 1%" : `${Math.floor(share)}%`;
}
