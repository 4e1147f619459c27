/** Turns what a real member reports into the records that the lab's own members send. */
import type { MetersRecord, StateRecord, TimelineEventRecord } from "../../base/probe/records.ts";
import type { StatusResponse } from "../../base/proto/gen/etcdserverpb.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import type { WalTail } from "./wal-tail.ts";

/** A /metrics page. */
export class Metrics {
  constructor(private readonly page: string) {}

  /** 0 if the page does not have it */
  value(name: string): number {
    return Number(new RegExp(`^${name} (\\S+)$`, "m").exec(this.page)?.[1] ?? 0);
  }

  /** The values of a metric with one label, by that label's value. */
  labeled(name: string): ReadonlyMap<string, number> {
    const rows = this.page.matchAll(new RegExp(`^${name}\\{\\w+="([^"]*)"\\} (\\S+)$`, "gm"));
    return new Map([...rows].map(([, label, value]) => [label!, Number(value)]));
  }

  /** "" until the member has one */
  get memberId(): string {
    return [...this.labeled("etcd_server_id").keys()][0] ?? "";
  }
}

export function metersOf(metrics: Metrics, at: number): MetersRecord {
  const histogram = (name: string): [number, number] => [
    metrics.value(`${name}_seconds_count`),
    metrics.value(`${name}_seconds_sum`) * 1000,
  ];
  const sums = metrics.labeled("etcd_network_peer_round_trip_time_seconds_sum");
  const counts = [...metrics.labeled("etcd_network_peer_round_trip_time_seconds_count")];
  return {
    kind: "meters",
    at,
    fsync: histogram("etcd_disk_wal_fsync_duration"),
    backendCommit: histogram("etcd_disk_backend_commit_duration"),
    roundTrip: Object.fromEntries(counts.map(([peer, count]) => [peer, [count, (sums.get(peer) ?? 0) * 1000]])),
    committed: metrics.value("etcd_server_proposals_committed_total"),
    pending: metrics.value("etcd_server_proposals_pending"),
    dbSize: metrics.value("etcd_mvcc_db_total_size_in_bytes"),
    dbSizeInUse: metrics.value("etcd_mvcc_db_total_size_in_use_in_bytes"),
    residentBytes: metrics.value("process_resident_memory_bytes"),
  };
}

export interface Reading {
  readonly metrics: Metrics;
  readonly meters: MetersRecord;
  /** undefined before the member serves gRPC, and if it requires a password that the lab does not have */
  readonly status: StatusResponse | undefined;
  readonly wal: Pick<WalTail, "hardState" | "lastIndex">;
  readonly leases: number;
  /** The member that last reported that it is the leader, for when there is no status. */
  readonly knownLeader: string;
}

/** @param before the previous reading of the same process */
export function stateOf(
  { metrics, meters, status, wal, leases, knownLeader }: Reading,
  before: { readonly state: StateRecord; readonly meters: MetersRecord } | undefined,
): StateRecord {
  const id = metrics.memberId;
  const hexOrNone = (member = 0n): string => (member === 0n ? "" : idHex(member));
  const hasLeader = metrics.value("etcd_server_has_leader") === 1;
  const byMetrics =
    metrics.value("etcd_server_is_leader") === 1 ? id : hasLeader && knownLeader !== id ? knownLeader : "";
  const lead = status === undefined ? byMetrics : hexOrNone(status.leader);
  const isLearner = status?.isLearner ?? metrics.value("etcd_server_is_learner") === 1;
  const commit = status?.raftIndex ?? Math.max(meters.committed, wal.hardState?.commit ?? 0);
  const [count, sumMs] = before?.meters.fsync ?? [0, 0];
  const alarms = status?.errors.flatMap((error) => /alarm:(\w+)/.exec(error)?.[1] ?? []);
  return {
    kind: "state",
    at: meters.at,
    role: lead === id ? "leader" : isLearner ? "learner" : "follower",
    // The status has the term of the last applied entry, which is still the old one just after an election.
    term: Math.max(status?.raftTerm ?? 0, wal.hardState?.term ?? 0),
    vote: hexOrNone(wal.hardState?.vote),
    lead,
    lastIndex: Math.max(wal.lastIndex, commit),
    durableIndex: wal.lastIndex,
    commit,
    applied: status?.raftAppliedIndex ?? metrics.value("etcd_server_proposals_applied_total"),
    revision: status?.header?.revision ?? metrics.value("etcd_debugging_mvcc_current_revision"),
    compactRevision: Math.max(0, metrics.value("etcd_debugging_mvcc_compact_revision")),
    dbSize: meters.dbSize,
    dbSizeInUse: meters.dbSizeInUse,
    // the mean since the previous reading
    fsyncMs:
      meters.fsync[0] > count ? (meters.fsync[1] - sumMs) / (meters.fsync[0] - count) : (before?.state.fsyncMs ?? 0),
    watchers: metrics.value("etcd_debugging_mvcc_watcher_total"),
    leases,
    keys: metrics.value("etcd_debugging_mvcc_keys_total"),
    alarms: alarms === undefined ? (before?.state.alarms ?? []) : [...new Set(alarms)],
    residentBytes: meters.residentBytes,
    // Real etcd does not report these.
    firstIndex: 0,
    electionElapsed: 0,
    electionTimeout: 0,
    tickMs: 0,
    stepping: false,
    votes: {},
    progress: [],
  };
}

/** The timeline events that two consecutive states imply. */
export function eventsBetween(before: StateRecord | undefined, now: StateRecord): TimelineEventRecord[] {
  const events: TimelineEventRecord[] = [];
  const add = (what: TimelineEventRecord["what"], text: string, peer?: string): void =>
    void events.push({ kind: "happening", at: now.at, term: now.term, what, text, ...(peer && { peer }) });
  const { lead = "", term = 0, alarms = [] } = before ?? {};
  if (now.lead === "") {
    if (before?.role === "leader") add("stepped-down", "is no longer the leader");
    else if (lead !== "") add("leader-lost", `lost leader ${lead}`, lead);
  } else if (now.lead !== lead || now.term !== term) {
    if (now.role === "leader") add("leader-elected", "was elected leader");
    else add("leader-followed", `follows leader ${now.lead}`, now.lead);
  }
  for (const alarm of now.alarms) if (!alarms.includes(alarm)) add("alarm-raised", `reports the ${alarm} alarm`);
  for (const alarm of alarms)
    if (!now.alarms.includes(alarm)) add("alarm-disarmed", `no longer has the ${alarm} alarm`);
  return events;
}
