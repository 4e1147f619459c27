/** The observation of a healthy cluster of three etcd 3.6 members, for tests to vary. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Answer, Failure, Histogram, ListedMember, Metrics, Observation, Status } from "../observation.ts";

/** The series that the rules use, recorded from etcd 3.6.17. */
export const RECORDED_METRICS = readFileSync(join(import.meta.dirname, "metrics.txt"), "utf8");
export const NOW = Date.UTC(2026, 5, 1);

const endpointOf = (n: number): string => `https://m${n}.test:2379`;

/** Member n has the name `mn` and the ID `an`. */
export function listed(n: number, changes: Partial<ListedMember> = {}): ListedMember {
  const urls = { peerUrls: [`https://m${n}.test:2380`], clientUrls: [endpointOf(n)] };
  return { id: `a${n}`, name: `m${n}`, ...urls, isLearner: false, ...changes };
}

export function memberList(count: number): ListedMember[] {
  return Array.from({ length: count }, (_, at) => listed(at + 1));
}

/** Every sample took between 90% and 100% of `seconds`. */
export function histogram(seconds: number, count = 1000): Histogram {
  return [
    [0.9 * seconds, 0],
    [seconds, count],
    [Infinity, count],
  ];
}

export function metrics(changes: Partial<Metrics> = {}): Metrics {
  const fast = histogram(0.002);
  const disk = { walFsync: fast, backendCommit: fast };
  const peers = { memberId: "a1", activePeers: memberList(9).map(({ id }) => id), leaderChanges: 1 };
  return {
    ...peers,
    startedAtMs: NOW - 86_400_000,
    quotaBytes: 2 ** 31,
    ...disk,
    peerRoundTrip: { a2: fast },
    ...changes,
  };
}

export function answer(n: number, status: Partial<Status> = {}, changes: Partial<Answer> = {}): Answer {
  const sample = {
    status: {
      clusterId: "b53df222fb56feae",
      memberId: `a${n}`,
      leaderId: "a1",
      version: "3.6.18",
      isLearner: false,
      term: 2,
      revision: 90_000,
      committedIndex: 100_000,
      appliedIndex: 100_000,
      databaseBytes: 36_864,
      inUseBytes: 36_864,
      quotaBytes: 2 ** 31,
      downgradeTo: "",
      alarms: [],
      ...status,
    },
    members: "members" in changes ? changes.members : memberList(3),
  };
  const positions = [(changes.earlier ?? sample).status, sample.status];
  const details = { earlier: sample, readError: "", metrics: metrics(), positions, hash: undefined };
  return { endpoint: endpointOf(n), ...sample, ...details, ...changes };
}

export function failure(n: number, kind: Failure["kind"] = "network"): Observation["failures"][number] {
  return { endpoint: endpointOf(n), kind, cause: `a ${kind} problem`, fix: "Fix it." };
}

export function observation(answers: readonly Answer[], changes: Partial<Observation> = {}): Observation {
  const etcdctl = { program: "etcdctl", flags: [] };
  return { atMs: NOW, etcdctl, metricsFailures: [], answers, failures: [], certificates: [], ...changes };
}
