/** The `failover` check: powers off the leader's zone, after which writes must resume. */
import * as v from "valibot";
import { awaitLeader, awaitMembers, awaitRecovery, type Leader, SPLIT_VOTES_MS } from "../cluster-waits.ts";
import { type Duration, duration, words } from "../fields.ts";
import { finalKind } from "../final-kind.ts";
import type { Grader } from "../grader.ts";
import { statuses } from "../queries.ts";
import { bad, good, seconds, type Verdict } from "../verdict.ts";

/** Only the start has a strict limit: the settings decide it, whereas chance decides how many votes are split. */
async function awaitFailover(
  leader: Leader,
  hosts: readonly string[],
  startsWithin: Duration,
  { inspector, lab, clock, awaitValue }: Grader,
): Promise<Verdict> {
  const startedAt = clock.monotonic();
  const noticed = await awaitValue(startsWithin.ms, async () =>
    (await statuses(hosts, inspector)).find((one) => one.leader !== leader.id),
  );
  const loss = `the leader, ${leader.host}, was powered off`;
  if (noticed === undefined) return bad(`no member started an election within ${startsWithin.text} after ${loss}`);
  const accepting = await awaitValue(SPLIT_VOTES_MS, async () =>
    (await Promise.all(hosts.map(lab.acceptsWrite))).find(Boolean),
  );
  return accepting === undefined
    ? bad(`no write was acknowledged after ${loss}`)
    : good(`writes resumed ${seconds(clock.monotonic() - startedAt)} after ${loss}`);
}

export const kind = finalKind({
  name: "failover",
  runs: "at-end",
  needs: ["zones"],
  args: () => v.object({ "starts-within": duration, checks: words }),
  action: () => "powering off the leader's zone",
  async perform(args, grader): Promise<Verdict> {
    const { voters } = await awaitMembers(grader);
    const leader = await awaitLeader(grader);
    const zone = grader.inspector.zones().find(({ hosts }) => hosts.includes(leader.host));
    if (zone === undefined) throw new Error(`the leader, ${leader.host}, is in no zone`);
    const remaining = voters.filter((host) => !zone.hosts.includes(host));
    grader.show(`${zone.name} is powered off: waiting for a new leader`);
    const powerOn = await grader.lab.zones.powerOff(zone);
    const verdict = await awaitFailover(leader, remaining, args["starts-within"], grader).finally(powerOn);
    if (!verdict.passed) return verdict;
    grader.show(`${zone.name} is powered on again: waiting for its members`);
    const failure = await awaitRecovery(voters, grader);
    return failure === undefined ? verdict : bad(`after ${zone.name} was powered on again, ${failure}`);
  },
});
