/** The parts of fixes that depend on the state of the cluster. */
import { argument } from "../../findings/format.ts";
import type { Cluster } from "../cluster.ts";
import type { Answer, ListedMember } from "../observation.ts";

/** A command that connects as the check did. @param via by default, a member that has a quorum */
export function etcdctl(
  cluster: Cluster,
  words: string,
  via: readonly Answer[] = cluster.withQuorum.slice(0, 1),
): string {
  const { program, flags } = cluster.observation.etcdctl;
  const endpoints = argument(via.map(({ endpoint }) => endpoint).join(","));
  return `\`${[program, words, "--endpoints", endpoints, ...flags].join(" ")}\``;
}

/** For a fix that goes through Raft, and so times out without a quorum. */
export function onceQuorate(cluster: Cluster, fix: () => string): string {
  return cluster.hasQuorum ? fix() : "Restore the quorum first, then run the check again.";
}

/** etcdctl's default of 5 seconds is too short for a large database. */
export const LONG = "--command-timeout 10m";

/** @param via a voting member that stays */
export function replacement(cluster: Cluster, { id, name, peerUrls, isLearner }: ListedMember, via: Answer): string {
  const add = `member add ${argument(name)} --peer-urls ${argument(peerUrls.join(","))}${isLearner ? " --learner" : ""}`;
  return (
    `${etcdctl(cluster, `member remove ${id}`, [via])}, stop ${name} and move its data directory away, ` +
    `${etcdctl(cluster, add, [via])}, and start it with the settings that this prints.`
  );
}
