/** Tests how a starting member shortens its wait for a leader. */
import { describe, expect, it } from "vitest";
import { type InitialElectionParts, speedUpInitialElection } from "./initial-election.ts";

/** A member's first seconds on a clock that advances only in pauses. Events are recorded as "name@ms". */
async function firstSeconds(
  parts: Partial<Omit<InitialElectionParts, "waiting">> & {
    waiting?: (now: number) => boolean;
    reach?: (id: bigint, now: number) => boolean;
  },
): Promise<string[]> {
  let now = 0;
  const reported: string[] = [];
  const { reach = () => true, waiting = () => true, ...others } = parts;
  await speedUpInitialElection({
    localId: 1n,
    preVote: true,
    electionTicks: 10,
    heartbeatMs: 100,
    silenceMs: 0,
    now: () => now,
    pause: (ms) => {
      now += ms;
      return Promise.resolve();
    },
    voters: () => [1n, 2n, 3n],
    inReach: (id) => reach(id, now),
    activePeers: () => 0,
    campaign: () => reported.push(`asks@${now}`),
    advanceTicks: (ticks) => reported.push(`+${ticks}@${now}`),
    ...others,
    waiting: () => waiting(now),
  });
  return reported;
}

describe("the initial election", () => {
  it("the member with the smallest ID campaigns as soon as it reaches a quorum", async () => {
    const reported = await firstSeconds({ reach: (id, now) => id === 3n && now >= 200, waiting: (now) => now < 250 });
    expect(reported).toEqual(["asks@200"]);
  });

  it("retries after a heartbeat interval if no member won, a limited number of times", async () => {
    const reported = await firstSeconds({});
    expect(reported.slice(0, 3)).toEqual(["asks@10", "asks@120", "asks@230"]);
    expect(reported.at(-1)).toBe("asks@4960");
  });

  it("a member that reaches a smaller ID does not campaign", async () => {
    expect(await firstSeconds({ localId: 2n })).toEqual([]);
    expect(await firstSeconds({ localId: 3n })).toEqual([]);
  });

  it("the smallest reachable ID campaigns, so a member that is down does not delay the others", async () => {
    expect((await firstSeconds({ localId: 2n, reach: (id) => id !== 1n })).length).toBeGreaterThan(0);
    expect(await firstSeconds({ localId: 3n, reach: (id) => id !== 1n })).toEqual([]);
  });

  it("no member campaigns without a reachable quorum", async () => {
    expect(await firstSeconds({ reach: () => false })).toEqual([]);
    expect(await firstSeconds({ voters: () => [1n, 2n, 3n, 4n], reach: (id) => id === 2n })).toEqual([]);
    expect((await firstSeconds({ voters: () => [1n, 2n, 3n, 4n], reach: (id) => id <= 3n })).length).toBeGreaterThan(0);
  });

  it("a sole voter and a non-voter do not campaign early", async () => {
    expect(await firstSeconds({ voters: () => [1n] })).toEqual([]);
    expect(await firstSeconds({ localId: 1n, voters: () => [2n, 3n] })).toEqual([]);
  });

  it("without pre-vote the random timeout applies, because a campaign would depose a live leader", async () => {
    expect(await firstSeconds({ preVote: false })).toEqual([]);
  });

  it("a restarted member first waits for a heartbeat, from when a quorum is reachable", async () => {
    const reported = await firstSeconds({ silenceMs: 150, reach: (_, now) => now >= 300, waiting: (now) => now < 500 });
    expect(reported).toEqual(["asks@450"]);
  });

  it("losing the quorum restarts that wait", async () => {
    const reported = await firstSeconds({
      silenceMs: 150,
      reach: (_, now) => now !== 100,
      waiting: (now) => now < 300,
    });
    expect(reported).toEqual(["asks@260"]);
  });

  it("a member that learns of a leader stops campaigning", async () => {
    expect(await firstSeconds({ silenceMs: 150, waiting: (now) => now < 160 })).toEqual([]);
  });

  it("with several reachable peers the first election timeout is shortened, once", async () => {
    const reported = await firstSeconds({ localId: 3n, activePeers: () => 2 });
    expect(reported).toEqual(["+8@10"]);
    expect(await firstSeconds({ localId: 3n, activePeers: () => 1 })).toEqual([]);
  });
});
