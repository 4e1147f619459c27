/** The parts of fixes that depend on the state of the cluster. */
import { argument } from "../../findings/index.ts";
import type { MemberFacts, Situation } from "../../procedures/index.ts";
import type { Cluster } from "../cluster.ts";
import type { Answer } from "../observation.ts";

/** etcdctl with the flags with which the check connected. */
function connect({ observation }: Cluster, endpoints: string, words = ""): string {
  const { program, flags } = observation.etcdctl;
  return [program, words || [], "--endpoints", argument(endpoints), flags].flat().join(" ");
}

export function command(cluster: Cluster, words: string, via: readonly Answer[]): string {
  return connect(cluster, via.map(({ endpoint }) => endpoint).join(","), words);
}

/** A command within a sentence. @param via by default, a member that has a quorum */
export function etcdctl(
  cluster: Cluster,
  words: string,
  via: readonly Answer[] = cluster.withQuorum.slice(0, 1),
): string {
  return `\`${command(cluster, words, via)}\``;
}

export const QUORUM_FIRST = "Restore the quorum first, then run the check again.";

/** For a fix that goes through Raft, and so times out without a quorum. */
export function onceQuorate(cluster: Cluster, fix: () => string): string {
  return cluster.hasQuorum ? fix() : QUORUM_FIRST;
}

/** A member and the others that answered, for the catalog of procedures. Their URLs are those that the check reached. */
export function situationOf(cluster: Cluster, member: Answer, others: readonly Answer[] = []): Situation {
  const factsOf = ({ endpoint, status: { memberId } }: Answer): MemberFacts => ({
    ...cluster.members.find(({ id }) => id === memberId),
    clientUrls: [endpoint],
  });
  return {
    ...factsOf(member),
    others: others.map(factsOf),
    platform: cluster.platform,
    etcdVersion: member.status.version,
    hasAlarm: cluster.answers.some(({ status }) => status.alarms.length > 0),
    connect: (endpoints) => connect(cluster, endpoints),
  };
}
