/** The pure functions behind a member's color, the members listed as faults, and the folding of repeated events. */
import { describe, expect, test } from "vitest";
import type { LabState } from "../../core/contract/state.ts";
import type { ActiveFault } from "../../core/contract/faults/state.ts";
import type { MemberView, RaftView } from "../../core/contract/members/state.ts";
import type { TimelineEvent } from "../../core/contract/timeline/state.ts";
import { clusterStatusOf } from "./cluster-status.ts";
import { downMembersOf } from "./down-members.ts";
import { foldEvents } from "./fold-events.ts";
import { healthOf } from "./member-health.ts";
import { recentEventsOf } from "./recent-events.ts";
import { axisOf } from "../state/history.ts";
import { RecordedLab } from "../testing/recorded-lab.ts";

/** m1 is the leader in term 2. */
const base = new RecordedLab({ members: 5, live: false, now: () => 1_000_000 }).state;

type MemberChange = Partial<Omit<MemberView, "raft">> & { readonly raft?: Partial<RaftView> };

function changed(changes: Readonly<Record<string, MemberChange>>): LabState {
  const members = base.members.map((member) => ({
    ...member,
    ...changes[member.host],
    raft: { ...member.raft!, ...changes[member.host]?.raft },
  }));
  return { ...base, members };
}

describe("a member's health", () => {
  const health = (state: LabState): string[] =>
    state.members.map((member) =>
      Object.values(healthOf(member, clusterStatusOf(state)))
        .join(" ")
        .trim(),
    );

  test("is good for the majority and not for an isolated member, whatever their terms", () => {
    const isolated = changed({ m5: { raft: { role: "pre-candidate", lead: "" } } });
    expect(health(isolated)).toEqual(["good", "good", "good", "good", "warn no leader"]);
    const deposed = changed({ m5: { raft: { role: "leader", term: 1 } } });
    expect(health(deposed)).toEqual(["good", "good", "good", "good", "warn no majority"]);
  });

  test("is good for no member without quorum", () => {
    const state = changed({ m3: { process: "paused" }, m4: { process: "killed" }, m5: { process: "failed" } });
    expect(health(state)).toEqual(["warn no majority", "warn no leader", "warn", "bad", "bad"]);
  });

  test("names an alarm, and is neutral on a host without etcd", () => {
    const state = changed({ m2: { raft: { alarms: ["NOSPACE"] } }, m5: { spare: true, process: "stopped" } });
    expect(health(state)).toEqual(["good", "warn NOSPACE alarm", "good", "good", "faint"]);
  });
});

describe("members that are down", () => {
  const down = (state: LabState): string[] => downMembersOf(state).map(({ host }) => host);
  const killed = changed({ m4: { process: "killed", processSince: 7 } });

  test("are faults, also on the time strip of a recording", () => {
    expect(down(changed({ m2: { process: "killed" }, m3: { process: "stopped" }, m4: { process: "failed" } }))).toEqual(
      ["m2", "m3", "m4"],
    );
    const moments = [
      { at: 10, state: killed },
      { at: 20, state: base },
    ];
    expect(axisOf(moments).faults).toMatchObject([{ since: 7, until: 20 }]);
  });

  test("exclude a powered-off host, which is listed already, a host without etcd, and a removed member", () => {
    const off: ActiveFault = { id: "f", kind: "powered-off", host: "m4", to: "", amount: 0, since: 7, text: "off" };
    expect(down({ ...killed, faults: [off] })).toEqual([]);
    expect(down(changed({ m4: { spare: true, process: "stopped" } }))).toEqual([]);
    expect(down(changed({ m4: { id: "dead", process: "stopped" } }))).toEqual([]);
  });

  test("are not listed while a drill conceals its cause", () => {
    const lab = { ...killed.lab, concealed: true as const };
    expect(down({ ...killed, lab })).toEqual([]);
  });
});

describe("repeated events", () => {
  type Line = readonly [host: string, kind: TimelineEvent["kind"], what: TimelineEvent["what"], text: string];
  const timeline = (lines: readonly Line[]): TimelineEvent[] =>
    lines.map(([host, kind, what, text], id) => ({
      id,
      at: id * 100,
      host,
      kind,
      what,
      text,
      term: 2,
      tone: "plain",
      peer: "",
    }));
  const folded = (...lines: Line[]): string[] =>
    foldEvents(timeline(lines)).map(({ event, times }) => `${event.id} x${times}`);
  const alarm = (host: string): Line => [host, "alarm", "alarm-raised", "raised the NOSPACE alarm"];
  const slow = (ms: number): Line => ["m1", "storage", "slow-fsync", `an fsync took ${ms} ms`];
  const command: Line = ["m1", "command", "", "etcdctl defrag"];

  test("are one line, even if they alternate or differ in a duration", () => {
    expect(folded(alarm("m1"), slow(250), alarm("m2"), alarm("m1"), slow(1251))).toEqual(["0 x2", "1 x2", "2 x1"]);
  });

  test("get a new line after a change, so that the order of cause and effect is kept", () => {
    expect(folded(alarm("m1"), command, command, alarm("m1"), command)).toEqual(["0 x1", "1 x2", "3 x1", "4 x1"]);
  });

  test("of a component's recovery come after its failure", () => {
    const runs: Line = ["m1", "service", "", "the API server is running"];
    const leads: Line = ["m1", "service", "part-leads", "the scheduler acquired the leader lease"];
    const stops: Line = ["m1", "service", "part-down", "the API server stopped"];
    expect(folded(runs, leads, stops, runs, leads)).toEqual(["0 x1", "1 x1", "2 x1", "3 x1", "4 x1"]);
  });

  test("of all members are one recent event, and do not push out the earlier ones", () => {
    const events = timeline([command, ...Array.from({ length: 300 }, (_, at) => alarm(`m${(at % 3) + 1}`))]);
    expect(recentEventsOf(events, 5)).toMatchObject([
      { event: { id: 1 }, times: 100, lastAt: 30_000, also: ["m2", "m3"] },
      { event: { id: 0 }, times: 1 },
    ]);
  });
});
