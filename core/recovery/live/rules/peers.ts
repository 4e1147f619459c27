/** Rules on what only the members' metrics show about the cluster: links between peers, and elections. */
import { formatSpan } from "../../../base/schedule/time-span.ts";
import { plural } from "../../../base/text/numbers.ts";
import { isUnavailable, notChecked, type Result } from "../../findings/index.ts";
import type { Cluster } from "../cluster.ts";
import { linkBetween, pairsOf } from "../links.ts";

const WINDOW_MS = 15 * 60_000;
const DAY_MS = 86_400_000;
const CHANGES_MAX = 3;
/** etcd keeps a peer active until its TCP connections fail. */
export const LINKS_ARE_LATE = "etcd can take minutes to notice a link that silently drops packets.";

export function metricsSources(cluster: Cluster): Result {
  const unread = cluster.answers.flatMap((answer) =>
    isUnavailable(answer.metrics) ? [`${cluster.label(answer)}: ${answer.metrics.unavailable}`] : [],
  );
  const unusable = cluster.observation.metricsFailures.map(({ url, cause }) => `${url}: ${cause}`);
  const read = `Read the metrics of ${cluster.answers.length - unread.length} of ${plural(cluster.answers.length, "member")}`;
  if (unread.length + unusable.length === 0) return { status: "passed", message: `${read}.` };
  return {
    status: unusable.length > 0 ? "warning" : "info",
    message:
      unusable.length > 0 ? `${read}; ${plural(unusable.length, "URL")} of --metrics-urls gave none.` : `${read}.`,
    evidence: [...unusable, ...unread],
    threshold: "/metrics on the client port, or at --metrics-urls",
    fix:
      "Pass the members' --listen-metrics-urls or --listen-client-http-urls as --metrics-urls. " +
      "K3s serves http://127.0.0.1:2381 on each server.",
  };
}

export function peerLinks(cluster: Cluster): Result | undefined {
  const subject = "Links between peers";
  if (cluster.members.length === 0) return notChecked(subject, "the endpoint of a voting member");
  const links = pairsOf(cluster.members.filter(({ name }) => name !== "")).map(([a, b]) => ({
    ends: [a, b],
    names: `${a.name} and ${b.name}`,
    state: linkBetween(cluster, a.id, b.id),
  }));
  if (links.length === 0) return undefined;
  const threshold = "every member is connected to every other (etcd_network_active_peers)";
  const missing = links.filter(({ state }) => state === "missing");
  if (missing.length > 0)
    return {
      status: "warning",
      message:
        missing.length === 1
          ? `${missing[0]!.names} are not connected.`
          : `${missing.length} of ${links.length} links between peers are missing.`,
      evidence: missing.map(({ ends }) => ends.map((one) => `${one.name} (${one.peerUrls.join(",")})`).join(" and ")),
      threshold,
      fix:
        "Start a member that is stopped. Otherwise let each reach the other's peer URL: " +
        '"prober detected unhealthy status" in their logs names the firewall, route or certificate error.',
    };
  const unknown = links.filter(({ state }) => state === "unknown").map(({ names }) => `${names}: not checked`);
  if (unknown.length > 0)
    return { ...notChecked(subject, "the metrics of all members but one"), evidence: unknown, threshold };
  return {
    status: "passed",
    message: `${links.length} of ${plural(links.length, "link")} connected. ${LINKS_ARE_LATE}`,
    threshold,
  };
}

/** The counter covers the life of the process, so only a count that no even spread can explain proves a burst. */
export function elections(cluster: Cluster): Result {
  const counts = cluster.answers.flatMap((answer) => {
    const { leaderChanges, startedAtMs } = cluster.metricsOf(answer.status.memberId) ?? {};
    if (leaderChanges === undefined || startedAtMs === undefined) return [];
    // etcd also counts the first leader that a process sees.
    const changes = Math.max(0, leaderChanges - 1);
    const ms = Math.max(1000, cluster.observation.atMs - startedAtMs);
    const exceeds = (windowMs: number): boolean => changes > CHANGES_MAX * Math.ceil(ms / windowMs);
    const text = `${cluster.label(answer)} saw ${plural(changes, "leader change")} in ${formatSpan(ms)}`;
    return [{ changes, exceeds, text }];
  });
  counts.sort((a, b) => b.changes - a.changes);
  const details = {
    evidence: counts.map(({ text }) => text),
    threshold: "warning at 4 in 15 minutes (etcd's alerts); info at 4 a day (Quorum Lab's own)",
  };
  const burst = counts.find(({ exceeds }) => exceeds(WINDOW_MS));
  const frequent = burst ?? counts.find(({ exceeds }) => exceeds(DAY_MS));
  if (frequent !== undefined)
    return {
      ...details,
      status: burst === undefined ? "info" : "warning",
      message: `Elections are frequent: ${frequent.text}.`,
      fix:
        'Unless restarts or move-leader explain them, look before "elected leader" in the logs for "slow fdatasync" ' +
        '(the disk) or "lost TCP streaming connection" (the network).',
    };
  if (counts.length === 0) return notChecked("Elections", "a member's metrics, with the start time of its process");
  return { ...details, status: "passed", message: `The most elections: ${counts[0]!.text}.` };
}
