/** The states of a cluster for which several final checks wait. */
import type { MemberStatus } from "./cluster-inspector.ts";
import { checkOf, observation } from "./evaluate.ts";
import { ELECTION_MS, type Grader } from "./grader.ts";
import { kind as healthy } from "./kinds/healthy.ts";
import { statuses } from "./queries.ts";
import { bad, good } from "./verdict.ts";

/** A split vote costs up to two election timeouts, and can happen several times in a row. */
export const SPLIT_VOTES_MS = 120_000;

export type Leader = MemberStatus & { readonly host: string };

/** Returns the hosts whose running etcd is in the cluster's member list. @throws Error when no member responds */
export async function awaitMembers(
  grader: Grader,
): Promise<{ voters: readonly string[]; learners: readonly string[] }> {
  const { inspector } = grader;
  let cluster = { voters: [] as string[], learners: [] as string[] };
  // an election at this moment must not decide the result
  const failure = await grader.awaitPassing([
    observation("The cluster responds", async () => {
      const rows = await inspector.members();
      const running = await statuses(inspector.hosts, inspector);
      const hostsOf = (learner: boolean): string[] =>
        running
          .filter(({ id }) => rows.some((row) => row.id === id && row.learner === learner))
          .map(({ host }) => host);
      cluster = { voters: hostsOf(false), learners: hostsOf(true) };
      return good("");
    }),
  ]);
  if (failure !== undefined) throw new Error(failure);
  return cluster;
}

/** Waits until all members that respond follow one leader. @throws Error if they never do */
export async function awaitLeader({ inspector, awaitValue }: Grader): Promise<Leader> {
  const leader = await awaitValue(SPLIT_VOTES_MS, async () => {
    const all = await statuses(inspector.hosts, inspector);
    return all.find(({ id, term }) => all.every((one) => one.leader === id && one.term === term));
  });
  if (leader === undefined) throw new Error("the members do not agree on a leader");
  return leader;
}

/** Waits for as long as an election could still succeed. @returns a host that acknowledged a write, if any did */
export async function awaitWrite(hosts: readonly string[], grader: Grader): Promise<string | undefined> {
  let accepting: string | undefined;
  const write = observation("A write is acknowledged", async () => {
    const answers = await Promise.all(hosts.map(grader.lab.acceptsWrite));
    accepting = hosts.find((_, at) => answers[at]);
    return accepting === undefined ? bad("") : good("");
  });
  await grader.awaitPassing([write], ELECTION_MS);
  return accepting;
}

/** Waits until the voters serve again, and the listed checks pass. @returns the failure, if there is one */
export function awaitRecovery(voters: readonly string[], grader: Grader): Promise<string | undefined> {
  return grader.awaitPassing([checkOf("Every voter is healthy", healthy, { hosts: voters }), ...grader.repeated]);
}
