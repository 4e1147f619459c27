/** Rules on the latency of disks and peers, from histograms that cover the whole life of each member's process. */
import { formatSpan } from "../../../base/schedule/time-span.ts";
import { formatCount, plural } from "../../../base/text/numbers.ts";
import { HOUR_MS, isUnavailable, notChecked, type Result } from "../../findings/index.ts";
import type { Cluster } from "../cluster.ts";
import type { Histogram, Metrics } from "../observation.ts";

/** With fewer, the 99th percentile is only the slowest sample. */
const SAMPLES_MIN = 100;
/** A bound of etcd's histogram, and more than two heartbeats at the default interval. */
const SLOW_SECONDS = 0.256;
const SLOW_MIN = 10;
const SLOW_SHARE = 1e-4;
const DISK_FIX =
  "Give etcd a faster disk that nothing else uses. To see whether it is slow now, compare two readings of /metrics.";

interface Measure {
  readonly subject: string;
  /** each histogram, with what follows the member's name */
  series(metrics: Metrics): readonly (readonly [suffix: string, histogram: Histogram])[];
  /** in seconds, the most severe first */
  readonly limits: readonly (readonly [Result["status"], number])[];
  readonly threshold: string;
  readonly fix: string;
}

export function walFsync(cluster: Cluster): Result {
  const result = latency(cluster, {
    subject: "WAL fsync",
    series: (metrics) => [["", metrics.walFsync]],
    limits: [
      ["error", 1],
      ["warning", 0.5],
      ["info", 0.01],
    ],
    threshold: "should be below 10 ms (etcd FAQ); warning above 500 ms, error above 1 s (etcd's alerts)",
    fix: DISK_FIX,
  });
  return result.status === "passed" || result.status === "info" ? withSlowFsyncs(cluster, result) : result;
}

/** A disk that stalls now and then delays heartbeats, and has a good percentile all the same. */
function withSlowFsyncs(cluster: Cluster, result: Result): Result {
  const tails = cluster.answers
    .flatMap((answer) => {
      if (isUnavailable(answer.metrics)) return [];
      const { walFsync: histogram, startedAtMs = -Infinity } = answer.metrics;
      const all = histogram.at(-1)?.[1] ?? 0;
      const slow = all - (histogram.find(([bound]) => bound >= SLOW_SECONDS)?.[1] ?? all);
      const hours = (cluster.observation.atMs - startedAtMs) / HOUR_MS;
      const isFrequent = slow >= SLOW_MIN && (slow >= all * SLOW_SHARE || slow >= hours);
      const text = `${formatCount(slow)} of ${plural(all, "fsync")} on ${cluster.label(answer)} took more than 256 ms`;
      return slow > 0 ? [{ slow, isFrequent, text }] : [];
    })
    .sort((a, b) => Number(b.isFrequent) - Number(a.isFrequent) || b.slow - a.slow);
  const [worst] = tails;
  if (worst === undefined) return result;
  return {
    status: worst.isFrequent ? "warning" : "info",
    message: `${result.message} ${worst.text}.`,
    evidence: [...tails.map(({ text }) => text), ...(result.evidence ?? [])],
    threshold: "warning at 10 fsyncs above 256 ms, if that is 1 in 10,000 or 1 an hour (Quorum Lab's own)",
    fix: DISK_FIX,
  };
}

export function backendCommit(cluster: Cluster): Result {
  return latency(cluster, {
    subject: "Backend commit",
    series: (metrics) => [["", metrics.backendCommit]],
    limits: [
      ["warning", 0.25],
      ["info", 0.025],
    ],
    threshold: "should be below 25 ms (etcd FAQ); warning above 250 ms (etcd's alerts)",
    fix: DISK_FIX,
  });
}

export function peerLatency(cluster: Cluster): Result | undefined {
  const { members } = cluster;
  if (members.length === 1) return undefined;
  return latency(cluster, {
    subject: "Peer round trip",
    // The series of a removed member stays until the process ends.
    series: ({ peerRoundTrip }) =>
      Object.entries(peerRoundTrip)
        .filter(([peer]) => members.length === 0 || members.some(({ id }) => id === peer))
        .map(([peer, histogram]) => [` to ${cluster.nameOf(peer)}`, histogram]),
    limits: [["warning", 0.15]],
    threshold: "warning above 150 ms (etcd's alerts)",
    fix: "Check the network and the CPU load of these members. Keep --election-timeout above 10 round trips.",
  });
}

function latency(cluster: Cluster, measure: Measure): Result {
  const measured: { seconds: number; name: string; line: string }[] = [];
  const skipped: string[] = [];
  for (const answer of cluster.answers) {
    const { metrics } = answer;
    const member = cluster.label(answer);
    if (isUnavailable(metrics)) {
      skipped.push(`${member}: cannot read /metrics: ${metrics.unavailable}`);
      continue;
    }
    const { startedAtMs } = metrics;
    const span = startedAtMs === undefined ? "" : ` in ${formatSpan(cluster.observation.atMs - startedAtMs)}`;
    const series = measure.series(metrics);
    if (series.length === 0) skipped.push(`${member}: no samples`);
    for (const [suffix, histogram] of series) {
      const [name, count] = [member + suffix, histogram.at(-1)?.[1] ?? 0];
      const seconds = percentile99(histogram);
      if (count < SAMPLES_MIN) skipped.push(`${name}: too few samples (${count})`);
      else
        measured.push({
          seconds,
          name,
          line: `${name}: ${timeText(seconds)}, of ${formatCount(count)} samples${span}`,
        });
    }
  }
  const [worst] = measured.sort((a, b) => b.seconds - a.seconds);
  const details = { evidence: [...measured.map(({ line }) => line), ...skipped], threshold: measure.threshold };
  if (worst === undefined) {
    const needs = cluster.answers.every(({ metrics }) => isUnavailable(metrics))
      ? "a member's metrics (--metrics-urls)"
      : `${SAMPLES_MIN} samples, and there are fewer so far`;
    return { ...details, ...notChecked(measure.subject, needs) };
  }
  const gaps = skipped.length > 0 ? `; ${skipped.length} of ${details.evidence.length} not measured` : "";
  const message =
    `${measure.subject}: 99th percentile of ${timeText(worst.seconds)} since the process started ` +
    `(slowest: ${worst.name}${gaps}).`;
  const status = measure.limits.find(([, limit]) => worst.seconds > limit)?.[0];
  return status === undefined
    ? { ...details, status: "passed", message }
    : { ...details, status, message, fix: measure.fix };
}

/** Interpolated within its bucket as by Prometheus' histogram_quantile, for which the thresholds are published. */
function percentile99(histogram: Histogram): number {
  const rank = 0.99 * (histogram.at(-1)?.[1] ?? 0);
  let [lower, below] = [0, 0];
  for (const [bound, count] of histogram) {
    if (count >= rank && bound !== Infinity) return lower + ((bound - lower) * (rank - below)) / (count - below);
    if (bound !== Infinity) [lower, below] = [bound, count];
  }
  return lower;
}

function timeText(seconds: number): string {
  return seconds >= 1 ? `${Number(seconds.toPrecision(3))} s` : `${Number((seconds * 1000).toPrecision(3))} ms`;
}
