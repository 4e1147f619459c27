import { describe, expect, test } from "vitest";
import { causeOf, causesOf, effectsOf } from "./causes.ts";
import { ALL_PEERS, type TimelineEvent } from "./state.ts";
import type { MemberView } from "../members/state.ts";

const members = ["m1", "m2", "m3"].map((host, at) => ({ host, id: `a${at + 1}` }) as MemberView);
let id = 0;
function event(
  at: number,
  host: string,
  what: TimelineEvent["what"],
  more: Partial<TimelineEvent> = {},
): TimelineEvent {
  return { id: ++id, at, host, kind: "note", term: 1, text: what, tone: "plain", what, peer: "", ...more };
}

describe("causes of events", () => {
  test("the leader's crash causes an election, and the election causes the new follower", () => {
    const killed = event(100, "m1", "down");
    const campaign = event(1400, "m3", "campaign", { peer: "a1", term: 2 });
    const elected = event(1420, "m3", "leader-elected", { term: 2 });
    const followed = event(1430, "m2", "leader-followed", { peer: "a3", term: 2 });
    // the follower's batch came first
    const state = { members, timeline: [event(10, "m2", "down"), killed, followed, campaign, elected] };
    expect(causeOf(state, campaign)).toBe(killed);
    expect(causeOf(state, elected)).toBe(campaign);
    expect(causeOf(state, followed)).toBe(elected);
    expect(effectsOf(state, killed)).toEqual([campaign]);
    expect(effectsOf(state, elected)).toEqual([followed]);
  });

  test("traces the whole chain: an election, a lost leader, a killed member", () => {
    const began = event(10, "m3", "started");
    const killed = event(100, "m1", "down");
    const asks = event(1400, "m3", "campaign", { peer: "a1" });
    const again = event(1405, "m3", "campaign");
    const votes = event(1410, "m3", "campaign");
    const elected = event(1420, "m3", "leader-elected", { term: 2 });
    const state = { members, timeline: [began, killed, asks, again, votes, elected] };
    expect(causesOf(state, elected)).toEqual([votes, asks, killed]);
    expect(
      causesOf({ members, timeline: [killed, event(200, "m3", "started"), votes] }, votes).map(({ what }) => what),
    ).toEqual(["started"]);
  });

  test("a cut link explains only the election at its far end, and the loss of leadership", () => {
    const cut = event(50, "m1", "link-fault", { peer: "m2" });
    const here = event(1500, "m2", "campaign", { peer: "a1" });
    const there = event(1500, "m3", "campaign", { peer: "a1" });
    const down = event(1600, "m1", "stepped-down");
    const state = { members, timeline: [cut, here, there, down] };
    const alone = event(1450, "m1", "link-fault", { peer: ALL_PEERS });
    expect(causeOf({ members, timeline: [cut, alone, here, there] }, there)).toBe(alone);
    expect(causeOf(state, here)).toBe(cut);
    expect(causeOf(state, there)).toBeUndefined();
    expect(causeOf(state, down)).toBe(cut);
  });

  test("an unexplained event has no cause: neither a first election nor a much later one", () => {
    const killed = event(0, "m1", "down");
    const first = event(5, "m2", "campaign");
    const late = event(700_000, "m2", "campaign", { peer: "a1" });
    const state = { members, timeline: [killed, first, late] };
    expect(causeOf(state, first)).toBeUndefined();
    expect(causeOf(state, late)).toBeUndefined();
    expect(causeOf(state, killed)).toBeUndefined();
  });

  test("a removed fault is no longer a cause, nor is the crash of a member that has restarted", () => {
    const [cut, slow] = [event(0, "m1", "link-fault", { peer: "m2" }), event(10, "m1", "disk-fault")];
    const [killed, back] = [event(20, "m1", "down"), event(30, "m1", "up")];
    const lost = event(9000, "m2", "leader-lost", { peer: "a1" });
    const cause = (...timeline: TimelineEvent[]): TimelineEvent | undefined => causeOf({ members, timeline }, lost);
    expect(cause(cut, slow, killed, back)).toBe(slow);
    expect(cause(cut, slow, event(40, "m1", "mended"))).toBe(cut);
    expect(cause(cut, slow, event(40, "m1", "mended", { peer: "m2" }))).toBe(slow);
    expect(cause(cut, slow, event(40, "", "mended"))).toBeUndefined();
    expect(cause(cut, event(8500, "", "mended"))).toBe(cut);
  });

  test("a leader steps down because its followers crashed, or because it saw a newer leader", () => {
    const [died, elected] = [event(10, "m2", "down"), event(1200, "m3", "leader-elected", { term: 2 })];
    const state = { members, timeline: [died, elected] };
    expect(causeOf(state, event(2000, "m1", "stepped-down"))).toBe(died);
    expect(causeOf(state, event(2000, "m1", "stepped-down", { term: 2 }))).toBe(elected);
  });

  test("a snapshot is installed because it was sent, and an fsync is slow because of a disk fault", () => {
    const sent = event(10, "m1", "snapshot-sent", { peer: "a3" });
    const received = event(20, "m3", "snapshot-received");
    const disk = event(30, "m2", "disk-fault");
    const slow = event(40, "m2", "slow-fsync");
    const state = { members, timeline: [sent, received, disk, slow] };
    expect(causeOf(state, received)).toBe(sent);
    expect(causeOf(state, slow)).toBe(disk);
    expect(causeOf(state, event(45, "m3", "slow-fsync"))).toBeUndefined();
  });
});

describe("causes of events in a control plane", () => {
  const part = (
    at: number,
    host: string,
    what: TimelineEvent["what"],
    peer: string,
    tone: TimelineEvent["tone"] = "bad",
  ): TimelineEvent => event(at, host, what, { kind: "service", peer, tone });

  test("a scheduler and a kubelet lose their leases when their etcd member has no leader", () => {
    const cut = event(100, "m1", "link-fault", { peer: ALL_PEERS });
    const alone = event(1500, "m1", "leader-lost", { peer: "a3" });
    const [lost, node] = [part(12_000, "m1", "part-down", "kube-scheduler"), part(40_000, "m1", "node-lost", "")];
    const state = { members, timeline: [cut, alone, lost, node] };
    expect([causesOf(state, lost), causeOf(state, node)]).toEqual([[alone, cut], alone]);
    expect(
      causeOf({ members, timeline: [alone, event(2000, "m1", "leader-followed", { peer: "a2" }), lost] }, lost),
    ).toBeUndefined();
  });

  test("a lease is acquired because its holder stopped, not because a standby did", () => {
    const held = part(0, "m1", "part-leads", "kube-scheduler", "good");
    const [gone, other] = [
      part(1000, "m1", "part-down", "kube-scheduler"),
      part(2000, "m2", "part-down", "kube-scheduler"),
    ];
    const taken = part(15_000, "m3", "part-leads", "kube-scheduler", "good");
    expect(causeOf({ members, timeline: [held, gone, other, taken] }, taken)).toBe(gone);
    expect(causeOf({ members, timeline: [held, other, taken] }, taken)).toBeUndefined();
  });

  test("powering off a host explains every exit on that host", () => {
    const off = event(100, "m2", "part-fault", { peer: ALL_PEERS });
    const ends = [part(110, "m2", "part-down", "kubelet", "warn"), event(120, "m2", "down")];
    expect(effectsOf({ members, timeline: [off, ...ends, event(130, "m1", "down")] }, off)).toEqual(ends);
  });

  test("a recovered node does not explain an eviction", () => {
    const [lost, evicted] = [part(0, "m2", "node-lost", ""), part(300_000, "", "evicted", "", "warn")];
    expect(causeOf({ members, timeline: [lost, evicted] }, evicted)).toBe(lost);
    expect(
      causeOf({ members, timeline: [lost, part(20_000, "m2", "", "", "good"), evicted] }, evicted),
    ).toBeUndefined();
  });
});
