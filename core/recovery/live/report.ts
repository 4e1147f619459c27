/** Applies the rules to an observation, and words the verdict. */
import { plural } from "../../base/text/numbers.ts";
import type { Finding } from "../../contract/backups/report.ts";
import type { DetectedPlatform, Platform } from "../../contract/diagnosis/platforms.ts";
import { findingsOf, isUnavailable, notChecked, type Result } from "../findings/index.ts";
import { Cluster } from "./cluster.ts";
import type { Observation, Status } from "./observation.ts";
import { detectPlatform } from "./platform.ts";
import { clusterId, endpoints, leader, quorum } from "./rules/availability.ts";
import { certificates } from "./rules/certificates.ts";
import { data } from "./rules/data.ts";
import { backendCommit, peerLatency, walFsync } from "./rules/latency.ts";
import { elections, LINKS_ARE_LATE, metricsSources, peerLinks } from "./rules/peers.ts";
import { lag, memberLists, members } from "./rules/replication.ts";
import { alarms, fragmentation, quota } from "./rules/space.ts";
import { version, versionSkew } from "./rules/versions.ts";

/** The output of `quorum-lab check --json`: its field names are a public interface. */
export interface LiveReport {
  /** whether a member served a linearizable read */
  readonly available: boolean;
  readonly verdict: string;
  /** whose commands the fixes have; absent if it is not known */
  readonly platform?: DetectedPlatform;
  /** each member that answered */
  readonly members: readonly (Omit<Status, "quotaBytes" | "downgradeTo"> & {
    readonly endpoint: string;
    readonly name: string;
  })[];
  /** the most severe first */
  readonly findings: readonly Finding[];
}

/** @returns undefined if it does not apply */
type Rule = (cluster: Cluster) => Result | undefined;

/** Without any answer, it would only repeat the finding on the endpoints. */
const ofAnswers =
  (rule: Rule): Rule =>
  (cluster) =>
    cluster.answers.length === 0 ? undefined : rule(cluster);

const ofOneCluster = (subject: string, rule: Rule): Rule =>
  ofAnswers((cluster) =>
    cluster.clusterIds.length > 1 ? notChecked(subject, "endpoints of one cluster") : rule(cluster),
  );

/** By ID, which scripts rely on. Findings of the same status are in this order. */
const RULES: Readonly<Record<string, Rule>> = {
  "cluster-id": ofAnswers(clusterId),
  alarms: ofAnswers(alarms),
  data: ofOneCluster("Equal data", data),
  quorum: ofOneCluster("Quorum", quorum),
  endpoints,
  leader: ofOneCluster("Leader", leader),
  "peer-links": ofOneCluster("Links between peers", peerLinks),
  elections: ofOneCluster("Elections", elections),
  lag: ofOneCluster("Lag", lag),
  "member-lists": ofOneCluster("Agreement on the member list", memberLists),
  members: ofOneCluster("Members", members),
  quota: ofAnswers(quota),
  fragmentation: ofAnswers(fragmentation),
  "version-skew": ofOneCluster("Version skew", versionSkew),
  version: ofAnswers(version),
  metrics: ofAnswers(metricsSources),
  "wal-fsync": ofAnswers(walFsync),
  "backend-commit": ofAnswers(backendCommit),
  "peer-latency": ofOneCluster("Peer round trip", peerLatency),
  certificates,
};

export const RULE_IDS: readonly string[] = Object.keys(RULES);

export function reportOf(observation: Observation, chosen?: Platform): LiveReport {
  const platform = chosen === undefined ? detectPlatform(observation) : { id: chosen, from: "" };
  const cluster = new Cluster(observation, platform?.id);
  const findings = findingsOf(
    Object.entries(RULES).flatMap(([id, rule]) => {
      const result = rule(cluster);
      return result === undefined ? [] : [[id, result] as const];
    }),
  );
  return {
    available: cluster.hasQuorum,
    verdict: verdictOf(cluster, findings),
    ...(platform && { platform }),
    members: cluster.answers.map(({ endpoint, status: { quotaBytes: _, downgradeTo: __, ...status } }) => ({
      endpoint,
      name: cluster.nameOf(status.memberId),
      ...status,
    })),
    findings,
  };
}

function verdictOf(cluster: Cluster, findings: readonly Finding[]): string {
  const [failure] = cluster.observation.failures;
  if (cluster.answers.length === 0) return `Not checked. ${failure!.endpoint}: ${failure!.cause}`;
  const having = (wanted: Finding["status"]): Finding[] => findings.filter(({ status }) => status === wanted);
  const [errors, warnings] = [having("error"), having("warning")];
  const majority = findings.find(({ rule }) => rule === "quorum")!;
  if (cluster.clusterIds.length > 1) return `Unhealthy. ${errors[0]!.message}`;
  if (majority.status === "not-checked") return "Not checked. Only learners answered: add a voting member's endpoint.";
  if (!cluster.hasQuorum) return `Unavailable. ${majority.message}`;
  // No number of failures is tolerated by members with different data.
  if (errors.some(({ rule }) => rule === "data")) return `Unhealthy. ${errors[0]!.message}`;
  if (errors.length > 0) return `Unhealthy. ${[...new Set([errors[0]!.message, majority.message])].join(" ")}`;
  const gaps = gapsOf(cluster, findings);
  const unchecked = gaps.length > 0 ? ` Not checked: ${gaps.join(", ")}.` : "";
  if (warnings.length > 0) {
    const rules = warnings.map(({ rule }) => rule).join(", ");
    return `Available, with ${plural(warnings.length, "warning")} (${rules}). ${majority.message}${unchecked}`;
  }
  const reliesOnLinks = findings.some(({ rule, status }) => rule === "peer-links" && status === "passed");
  const caveat = reliesOnLinks ? ` ${LINKS_ARE_LATE}` : "";
  if (majority.status === "passed" && gaps.length === 0) return `Healthy. ${majority.message}${caveat}`;
  return `Healthy as far as checked. ${majority.message}${unchecked}${caveat}`;
}

/** The rules that compare members, and so miss nothing in a cluster of one. */
const COMPARISONS = ["data", "lag", "member-lists", "version-skew"];

/** What "Healthy" would claim without an observation. */
function gapsOf(cluster: Cluster, findings: readonly Finding[]): string[] {
  const rules = findings
    .filter(
      ({ rule, status }) => status === "not-checked" && (cluster.members.length > 1 || !COMPARISONS.includes(rule)),
    )
    .map(({ rule }) => rule);
  const learners = cluster.members.filter(({ id, isLearner }) => isLearner && cluster.answerOf(id) === undefined);
  const unread = cluster.answers.filter(({ metrics }) => isUnavailable(metrics));
  return [
    ...learners.map(({ name }) => `the learner ${name}`),
    ...(unread.length > 0 ? [`the metrics of ${unread.map((one) => cluster.label(one)).join(" and ")}`] : []),
    ...rules,
  ];
}
