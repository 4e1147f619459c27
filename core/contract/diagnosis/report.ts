/**
 * The reports of `quorum-lab diagnose` and `quorum-lab salvage`. `--json` prints them and the Your cluster view shows
 * them, so their field names are a public interface. None of them contains a stored value, a password or a token.
 */
import type { ChainLink, ChainReport } from "./chain.ts";
import type { DetectedPlatform } from "./platforms.ts";

/** A line of a log, or a place in a file of a data directory. */
export interface Evidence {
  /** the input as the user named it, followed by the path in it */
  readonly file: string;
  /** in a log, from 1 */
  readonly line?: number;
  /** in a binary file, in bytes */
  readonly offset?: number;
  readonly text: string;
  /** only with a chain: how many seconds before the observation the line was logged, or the file was changed */
  readonly ageSeconds?: number;
}

export interface FixStep {
  readonly text: string;
  /** for bash; "" if the step has none */
  readonly command: string;
  /** Such as "With a quorum". Steps with different conditions are alternatives, and follow those without one. */
  readonly when?: string;
  /** present on the steps of the alternative that applies most often */
  readonly likeliest?: true;
}

export interface Cause {
  /** stable, such as "database-behind-snapshot" */
  readonly id: string;
  /** one sentence in plain words */
  readonly summary: string;
  /** the affected members, by name or ID; empty if the input does not show them */
  readonly members: readonly string[];
  readonly evidence: readonly Evidence[];
  readonly dataAtRisk: "yes" | "no" | "unknown";
  /** a sentence that explains `dataAtRisk` */
  readonly risk: string;
  /** Present if the cause damages no data. If `dataAtRisk` is "unknown", the data was only not confirmed. */
  readonly harmless?: true;
  /** what not to do, and why */
  readonly avoid: readonly string[];
  readonly fix: readonly FixStep[];
  /** the drill that practices the fix; "" if there is none */
  readonly drill: string;
  /** only with a chain: the broken link, and the `host` of that chain */
  readonly link?: ChainLink;
  readonly host?: string;
  /** only with a chain: the file, with its line if that is known, or the unit, object or setting that is wrong */
  readonly place?: string;
}

/** A message that a cause explains, or that shows no cause by itself. */
export interface Symptom {
  readonly id: string;
  readonly summary: string;
  readonly count: number;
  readonly evidence: readonly Evidence[];
}

/** Consecutive lines of one log that match one rule. */
export interface LogEvent {
  /** the first line, from 1 */
  readonly line: number;
  readonly count: number;
  /** milliseconds since the epoch; absent if the log has no times */
  readonly time?: number;
  readonly role: "cause" | "symptom" | "context";
  /** of the cause or symptom; "" for context */
  readonly id: string;
  readonly text: string;
}

/** One member's log. A file with the lines of several members gives one for each. */
export interface LogReport {
  readonly file: string;
  /** its name or ID; "" if the log does not show it */
  readonly member: string;
  /** "" if the log does not show it */
  readonly etcdVersion: string;
  readonly lines: number;
  /** in the order of the log; a bounded selection that includes all evidence */
  readonly events: readonly LogEvent[];
}

export interface DirectoryReport {
  /** the input as the user named it, followed by the path in it */
  readonly path: string;
  /** These four are "" if they are unreadable. IDs are hexadecimal. */
  readonly member: string;
  readonly memberId: string;
  readonly clusterId: string;
  readonly etcdVersion: string;
  /** Whether etcd starts on these files. "as-new-member": it starts, but without its Raft history. */
  readonly starts: "yes" | "no" | "as-new-member" | "not-checked";
  /** a sentence that explains `starts` */
  readonly reason: string;
  /** present if etcd was writing to the files, which is why they were not checked */
  readonly running?: true;
  /** of the database, if it is fully readable */
  readonly revision?: number;
  readonly appliedIndex?: number;
  /** of the WAL, as far as it is readable */
  readonly lastEntry?: { readonly term: number; readonly index: number };
}

export interface DirectoryComparison {
  readonly sameCluster: "yes" | "no" | "not-checked";
  readonly agree: "yes" | "no" | "not-checked";
  /** the paths of the directories with the newest data; empty if that cannot be decided */
  readonly newest: readonly string[];
  /** what was compared and found, a sentence each */
  readonly details: readonly string[];
}

/** What `diagnose` without arguments found on its host. */
export interface HostReport {
  /** completes "found from ...", such as "the unit /etc/systemd/system/etcd.service" */
  readonly from: string;
  /** paths, and commands such as "journalctl -u etcd" */
  readonly read: readonly string[];
  /** what is missing or could not be read, and what to do about it */
  readonly notRead: readonly string[];
}

export interface DiagnosisReport {
  /** one line: the most likely cause, or that none was found */
  readonly verdict: string;
  /** One for each host that was examined or collected. The first cause is then the first broken link. */
  readonly chains?: readonly ChainReport[];
  /** most likely first */
  readonly causes: readonly Cause[];
  readonly symptoms: readonly Symptom[];
  /** whose commands the report has; absent if the input does not show it */
  readonly platform?: DetectedPlatform;
  /** only if no input was named */
  readonly host?: HostReport;
  /** If no cause was found: how to fetch the evidence that decides. */
  readonly next?: FixStep;
  readonly logs: readonly LogReport[];
  readonly directories: readonly DirectoryReport[];
  /** for two or more directories */
  readonly comparison?: DirectoryComparison;
  /** what was not read or not checked, a sentence each */
  readonly notes: readonly string[];
}

/** A key whose salvaged state may differ from the cluster's. */
export interface DoubtfulKey {
  readonly key: string;
  /** such as "deployments shop/web"; "" if it is not a Kubernetes object */
  readonly object: string;
  /** altered: its value may be damaged */
  readonly doubt: "missing" | "outdated" | "back-from-deletion" | "altered";
}

export interface SalvageReport {
  /** one line, which begins with "Exact up to revision N", "Complete up to revision N, but not verified" or "Partial" */
  readonly verdict: string;
  /** Nothing is known to be missing or in doubt up to `revision`. */
  readonly complete: boolean;
  /** It is complete, and a checksum or a second copy has confirmed its values, users, roles and leases. */
  readonly exact: boolean;
  readonly revision: number;
  readonly keys: number;
  readonly etcdVersion: string;
  /** the snapshot that was written */
  readonly file: string;
  /** what it was made from, a sentence each */
  readonly sources: readonly string[];
  /** what is known to be missing after `revision`, a sentence each */
  readonly missing: readonly string[];
  readonly doubtfulKeys: readonly DoubtfulKey[];
  /** Keys that were written or deleted at these revisions may differ too. Without `to`: all later revisions. */
  readonly lostRevisions: readonly { readonly from: number; readonly to?: number }[];
  /** doubts that cannot be tied to a key, a sentence each */
  readonly warnings: readonly string[];
  /** files and directories beside the data that were not read, such as `member.bak` */
  readonly unusedFiles: readonly string[];
  readonly next: readonly FixStep[];
  /** Only with --revision or --at. The later writes are then left out on purpose, so `missing` is empty. */
  readonly rollback?: {
    /** how many revisions the files show after `revision` */
    readonly laterRevisions: number;
  };
}
