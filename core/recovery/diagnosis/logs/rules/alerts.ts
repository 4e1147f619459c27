/**
 * The alerts of etcd's mixin, which kube-prometheus-stack includes, by name and by description. See
 * https://github.com/etcd-io/etcd/blob/main/contrib/mixin/alerts/alerts.libsonnet. Copies of the rules begin the names
 * with "etcd" or "Etcd", so the wordings leave that out.
 */
import type { Meaning } from "../problems.ts";
import { type Conditions, type Message, report } from "./message.ts";

const alert = (means: Meaning, wordings: readonly string[], conditions: Conditions = {}): Message =>
  report(means, wordings, {
    with: /etcd/i,
    notInside: "inactive-alert",
    topic: /instance[ =:"]{1,3}([\w.-]{1,253}:\d{4,5})/,
    ...conditions,
  });

export const ALERTS = [
  alert("slow-disk", ["HighFsyncDurations", "percentile fsync durations"], {
    summary: "The disk is too slow for etcd: an alert reports slow fsyncs of the WAL.",
  }),
  alert("slow-disk", ["HighCommitDurations", "percentile commit durations"], {
    summary: "The disk is too slow for etcd: an alert reports slow commits of the database.",
  }),
  alert("no-quorum", ["tcdNoLeader", "etcd cluster * member * has no leader", "etcd cluster has no leader"], {
    summary: "A member has no quorum: an alert reports that it has had no leader for a minute or more.",
  }),
  // These also fire when only the scrape fails, so they are no cause.
  alert("members-down", ["InsufficientMembers", "insufficient members (", "insufficient number of members"]),
  alert("members-down", ["tcdMembersDown", "members are down"]),
  alert("database-large", ["QuotaLowSpace", "database size exceeds the defined quota", "database is running full"]),
  alert("database-large", ["ExcessiveDatabaseGrowth", "Predicting running out of disk space", "growing very fast"]),
  alert("database-fragmented", ["HighFragmentationRatio", "database size in use"]),
  alert("frequent-elections", ["HighNumberOfLeaderChanges", "leader changes within", "number of leader changes"]),
  alert("slow-request", ["GRPCRequestsSlow", "percentile of gRPC requests", "grpc requests are slow"]),
  alert("peer-disconnected", ["MemberCommunicationSlow", "member communication with", "communication is slow"]),
  alert("client-error", ["HighNumberOfFailedGRPCRequests", "of requests for * failed on etcd instance"]),
  alert("client-error", ["HighNumberOfFailedProposals", "proposal failures"]),
];
