/**
 * The `reboot` check: reboots the hosts together, and repeats the checks that it lists. Every etcd member must come
 * back with its data, and must do so again when its host is rebooted alone.
 */
import * as v from "valibot";
import { observation } from "../evaluate.ts";
import { duration, type HostSelection, words } from "../fields.ts";
import { finalKind } from "../final-kind.ts";
import { disabledRemark, ELECTION_MS, type Grader, type RunningMember } from "../grader.ts";
import { hostsIn } from "../queries.ts";
import { bad, good, list, type Verdict } from "../verdict.ts";

/** A member as it was before the reboot. */
interface Recorded extends Pick<RunningMember, "host" | "port" | "data"> {
  /** Its ID. Members that do not respond to the lab's client are grouped by their port instead. */
  readonly cluster: string;
  readonly hasLeader: boolean;
  readonly isLearner: boolean;
  readonly isMarked: boolean;
}

const nameOf = ({ host, port }: Recorded): string => `etcd on ${host} (port ${port})`;
const arePeers = (a: Recorded, b: Recorded): boolean => a.host !== b.host && a.cluster === b.cluster;

async function record(member: RunningMember): Promise<Recorded> {
  const { host, port, data } = member;
  const status = await member.status().catch(() => undefined);
  const { cluster = `port ${port}`, hasLeader = true, isLearner = false } = status ?? {};
  const known = { host, port, data, cluster, hasLeader, isLearner };
  if (status === undefined || !hasLeader || isLearner) return { ...known, isMarked: false };
  // The request fails if another member of the cluster was faster.
  await member.mark().catch(() => undefined);
  return { ...known, isMarked: await member.hasMarker().catch(() => false) };
}

/** Marks the data of every cluster. A member that is cut off or was removed has no leader, and is left out. */
async function recordMembers(grader: Grader): Promise<readonly Recorded[]> {
  let members: readonly Recorded[] = [];
  // an election at this moment must not decide what is checked
  const marking = observation("Every voter has the marker", async () => {
    const joined = grader.lab.members().filter(({ hasJoined }) => hasJoined);
    members = await Promise.all(joined.map(record));
    return members.every(({ isMarked, isLearner }) => isMarked || isLearner) ? good("") : bad("");
  });
  await grader.awaitPassing([marking], ELECTION_MS);
  return members.filter(({ hasLeader }) => hasLeader);
}

function find({ host, port }: Recorded, grader: Grader): RunningMember | undefined {
  return grader.lab.members().find((one) => one.host === host && one.port === port);
}

/** Waits until the members have rejoined, or one has lost its data. @returns the failure, if there is one */
async function awaitReturn(members: readonly Recorded[], grader: Grader): Promise<string | undefined> {
  let verdicts: readonly (Verdict | undefined)[] = [];
  const observe = async (): Promise<Verdict> => {
    verdicts = await Promise.all(members.map((member) => inspect(member, grader)));
    return verdicts.includes(undefined) && !verdicts.some((one) => one?.passed === false) ? bad("") : good("");
  };
  // The observation lags, because the lab does not notice when a second etcd on a host is starting.
  await grader.awaitPassing([observation("The members have rejoined", observe, true)], grader.serviceMs);
  const absent = members.find((_, at) => verdicts[at] === undefined);
  return (
    verdicts.find((one) => one?.passed === false)?.reason ?? (absent && `${nameOf(absent)} does not rejoin its cluster`)
  );
}

/** @returns undefined until the member has rejoined */
async function inspect(before: Recorded, grader: Grader): Promise<Verdict | undefined> {
  const now = find(before, grader);
  if (now === undefined) return undefined;
  const lost = `${nameOf(before)} has lost its data`;
  // The marker alone would miss a member that starts empty, and then gets a copy from the leader.
  if (before.data !== undefined && now.data !== undefined && now.data !== before.data)
    return bad(`${lost}: it started on a new data directory`);
  if (!now.hasJoined) return undefined;
  if (!before.isMarked) return good("");
  return now.hasMarker().then(
    (isMarked) => (isMarked ? good("") : bad(`${lost}: a lease from before the reboot is gone`)),
    () => undefined,
  );
}

/** Returns the rebooted hosts, as messages name them. */
function subjectOf(selection: HostSelection, all: readonly string[]): string {
  if (selection !== "all") return list(selection);
  return all.length > 1 ? "the hosts" : list(all);
}

export const kind = finalKind({
  name: "reboot",
  runs: "last",
  args: ({ hosts }) => v.object({ hosts, checks: words, within: v.optional(duration) }),
  action: (args, all) => `rebooting ${subjectOf(args.hosts, all)}`,
  waitsFor: "the services to start",
  async perform(args, grader): Promise<Verdict> {
    const { inspector, lab, isClosed } = grader;
    const [hosts, subject] = [hostsIn(args.hosts, inspector), subjectOf(args.hosts, inspector.hosts)];
    const all = await recordMembers(grader);
    const rebooted = all.filter(({ host }) => hosts.includes(host));
    const disabled = await lab.reboot(hosts);
    const failed = (failure: string): Verdict =>
      bad(`after a reboot of ${subject}, ${failure}${disabledRemark(disabled)}`);
    const failure = await grader.awaitPassing(grader.repeated);
    if (failure !== undefined) return failed(failure);
    // The listed checks decide whether a cluster may be gone, such as one that the learner ran to read a snapshot.
    const members = rebooted.filter((member) =>
      all.some((other) => (other === member || arePeers(other, member)) && find(other, grader) !== undefined),
    );
    const loss = await awaitReturn(members, grader);
    if (loss !== undefined) return failed(loss);
    // Members that start together can hide a mistake that keeps one of them from joining the others.
    const clustered = members.filter((one) => members.some((other) => arePeers(one, other)));
    const alone = [...new Set(clustered.map(({ host }) => host))];
    for (const host of alone) {
      if (isClosed()) break;
      grader.show(`rebooting only ${host}, and waiting for etcd to rejoin`);
      await lab.reboot([host]);
      const problem = await awaitReturn(
        members.filter((member) => member.host === host),
        grader,
      );
      if (problem !== undefined) return bad(`after a reboot of only ${host}, ${problem}`);
    }
    const unchecked = rebooted.filter((one) => !members.includes(one) || !(one.isMarked || one.data !== undefined));
    return good(
      [
        `the checks passed again after a reboot of ${subject}`,
        ...(unchecked.length < rebooted.length ? ["etcd kept its data"] : []),
        ...(alone.length > 0 ? [`${list(alone)} each rejoined after a reboot of only that host`] : []),
        ...(unchecked.length > 0 ? [`not checked: the data of ${list(unchecked.map(nameOf))}`] : []),
      ].join("; "),
    );
  },
});
