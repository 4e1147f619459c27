import { describe, expect, it } from "vitest";
import { ManualClock } from "../../base/platform/testing/manual-clock.ts";
import type { MessageRecord, ProbeRecord, StateRecord } from "../../base/probe/records.ts";
import { ChangeFeed } from "./change-feed.ts";
import type { ChangesFrame } from "../../contract/backend.ts";
import type { Change } from "../../contract/changes.ts";
import type { LabState } from "../../contract/state.ts";
import { LOG_WINDOW } from "../../contract/raft/state.ts";
import type { MemberView, RaftView } from "../../contract/members/state.ts";
import { RaftRequestTraces } from "./request-traces.ts";
import { Telemetry } from "./telemetry.ts";
import { Timeline } from "./timeline.ts";

const empty: LabState = {
  lab: { name: "t", folder: "/t", version: "0", startedAt: 0 },
  members: [],
  faults: [],
  mail: { stepping: false, letters: [] },
  logs: [],
  timeline: [],
  services: [],
  terminals: [],
};

function make() {
  const clock = new ManualClock();
  const feed = new ChangeFeed(clock, empty);
  const frames: ChangesFrame[] = [];
  feed.subscribe((frame) => frames.push(frame));
  const rafts: [string, number][] = [];
  const progress: [string, object][] = [];
  const telemetry = new Telemetry(
    feed,
    new Timeline(1, (event) => feed.event(event), {
      hostOf: (id) => (id === "8e9e05c52164694d" ? "m1" : undefined),
      shownOn: (host, text) => text.replace(`/labs/a/hosts/${host}`, ""),
    }),
    new RaftRequestTraces(),
    { accept: () => undefined },
    clock,
    {
      onHello: () => undefined,
      onMeters: () => undefined,
      onWatching: () => undefined,
      onProgress: (host, numbers) => progress.push([host, numbers]),
      onRaft: (host, raft) => rafts.push([host, raft.term]),
    },
  );
  const report = (host: string, records: ProbeRecord[], dropped = 0): void =>
    telemetry.accept(host, { type: "records", records, dropped });
  const changes = (): readonly Change[] => {
    clock.advanceSync(100);
    return frames.splice(0).flatMap((frame) => frame.changes);
  };
  return { clock, feed, frames, telemetry, report, changes, rafts, progress };
}

function message(direction: MessageRecord["direction"], at: number, more: Partial<MessageRecord> = {}): MessageRecord {
  return {
    kind: "message",
    at,
    direction,
    type: "MsgApp",
    from: "a1",
    to: "a2",
    term: 1,
    logTerm: 1,
    index: 5,
    entries: 1,
    commit: 4,
    bytes: 100,
    reject: false,
    ...more,
  };
}
const entry = (index: number, term = 1): ProbeRecord => ({
  kind: "entry",
  at: index,
  index,
  term,
  operation: "put",
  key: "k",
  bytes: 10,
  request: "",
});
const state = (term: number): StateRecord => ({
  kind: "state",
  at: 1,
  role: "follower",
  term,
  vote: "",
  lead: "",
  firstIndex: 1,
  lastIndex: 1,
  durableIndex: 0,
  commit: 1,
  applied: 1,
  revision: 1,
  compactRevision: 0,
  electionElapsed: 0,
  electionTimeout: 10,
  tickMs: 100,
  stepping: false,
  votes: {},
  progress: [],
  dbSize: 0,
  dbSizeInUse: 0,
  fsyncMs: 0,
  watchers: 0,
  leases: 0,
  keys: 0,
  alarms: [],
  residentBytes: 0,
});

describe("messages", () => {
  it("become one mark when both ends have reported them, in either order", () => {
    const { report, changes } = make();
    report("m1", [message("sent", 10)]);
    expect(changes()).toEqual([]);
    report("m2", [message("received", 12), message("received", 14, { type: "MsgVote" })]);
    report("m1", [message("sent", 13, { type: "MsgVote" })]);
    const [change] = changes();
    expect(change).toMatchObject({
      type: "messages",
      unsampled: 0,
      marks: [
        { at: 10, outcome: "delivered" },
        { at: 13, type: "MsgVote" },
      ],
    });
  });
  it("on the same link in quick succession are merged into one mark that covers their entries", () => {
    const { report, changes, clock } = make();
    const lost = (index: number, entries: number): MessageRecord => message("dropped", index, { index, entries });
    report("m1", [lost(5, 1)]);
    clock.advanceSync(20);
    report("m1", [lost(6, 2), lost(8, 1), lost(9, 0), message("dropped", 9, { to: "a3" })]);
    clock.advanceSync(100);
    const marks = changes().flatMap((change) => (change.type === "messages" ? change.marks : []));
    expect(marks.map(({ to, index, entries, bytes, like }) => [to, index, entries, bytes, like])).toEqual([
      ["a2", 5, 1, 100, undefined],
      ["a2", 6, 3, 300, 3],
      ["a3", 5, 1, 100, undefined],
    ]);
  });
  it("that are heartbeats are shown for all links every three seconds, or singly if they are rare", () => {
    const { report, clock, frames } = make();
    const beat = (at: number): void =>
      report(
        "m1",
        ["a2", "a3"].map((to) => message("dropped", at, { type: "MsgHeartbeat", entries: 0, index: 0, to })),
      );
    for (let at = 0; at < 70; at++) {
      beat(at);
      clock.advanceSync(100);
    }
    const reported = frames.splice(0).map((frame) => frame.changes);
    expect(
      reported.map((one) =>
        one.map((change) => (change.type === "messages" ? change.marks.map(({ to, like }) => [to, like]) : [])),
      ),
    ).toEqual([
      [
        [
          ["a2", undefined],
          ["a3", undefined],
        ],
      ],
      [
        [
          ["a2", 29],
          ["a3", 29],
        ],
      ],
      [
        [
          ["a2", 29],
          ["a3", 29],
        ],
      ],
    ]);
    clock.advanceSync(400);
    for (let at = 0; at < 3; at++) {
      beat(at);
      clock.advanceSync(1000);
    }
    expect(frames).toHaveLength(3);
  });
  it("that were dropped are reported immediately, with the reason", () => {
    const { report, changes } = make();
    report("m1", [message("dropped", 10, { reason: "cut" })]);
    expect(changes()[0]).toMatchObject({ marks: [{ outcome: "dropped", reason: "cut" }] });
  });
  it("with no reported outcome produce no mark, and are discarded", () => {
    const { report, changes, clock } = make();
    report("m1", [message("sent", 10)]);
    clock.advanceSync(10_000);
    report("m1", [message("sent", 20, { index: 9 })]);
    report("m2", [message("received", 30)]);
    expect(changes()).toEqual([]);
  });
  it("are sampled when there are too many, important ones first, and the rest are counted", () => {
    const { report, changes } = make();
    const beats = (direction: MessageRecord["direction"]): MessageRecord[] =>
      Array.from({ length: 500 }, (_, at) => message(direction, at, { type: "MsgHeartbeat", term: at, entries: 0 }));
    report("m1", beats("sent"));
    report("m2", beats("received"));
    report("m1", [message("dropped", 1, { type: "MsgVote" })], 3);
    const [change] = changes();
    if (change?.type !== "messages") throw new Error("no messages");
    expect(change.marks.length).toBeLessThanOrEqual(48);
    expect(change.marks[0]).toMatchObject({ type: "MsgVote" });
    expect(change.marks.length + change.unsampled).toBe(504);
  });
});

describe("the log", () => {
  it("reports overwritten entries before their replacements", () => {
    const { report, changes, feed } = make();
    report("m1", [entry(1), entry(2), entry(3), { kind: "fsync", at: 1, durationMs: 1, index: 3 }]);
    report("m1", [{ kind: "truncation", at: 2, fromIndex: 2, toIndex: 3 }, entry(2, 2)]);
    expect(changes().map((change) => change.type)).toEqual(["log", "log"]);
    const log = feed.state.logs[0]!;
    expect(log.entries.map((one) => [one.index, one.term])).toEqual([
      [1, 1],
      [2, 2],
    ]);
    expect(log.overwritten.map((one) => one.index)).toEqual([2, 3]);
    expect(log.durableIndex).toBe(1);
  });
  it("keeps only its newest entries", () => {
    const { report, changes, feed } = make();
    report(
      "m1",
      Array.from({ length: 3000 }, (_, at) => entry(at + 1)),
    );
    changes();
    expect(feed.state.logs[0]!.entries).toHaveLength(LOG_WINDOW);
    expect(feed.state.logs[0]!.entries.at(-1)!.index).toBe(3000);
  });
});

describe("states and events", () => {
  it("only the last state in a batch is reported", () => {
    const { report, rafts } = make();
    report("m1", [state(1), state(2)]);
    expect(rafts).toEqual([["m1", 2]]);
  });
  it("are followed by the member's progress since then", () => {
    const { report, progress } = make();
    report("m1", [
      { kind: "commit", at: 1, index: 7 },
      { kind: "commit", at: 2, index: 9 },
      { kind: "applied", at: 2, index: 8, revision: 5 },
    ]);
    report("m1", [{ kind: "commit", at: 3, index: 10 }, state(2)]);
    expect(progress).toEqual([["m1", { commit: 9, applied: 8, revision: 5 }]]);
  });
  it("become numbered lines of the timeline", () => {
    const { report, changes } = make();
    report("m2", [
      { kind: "happening", at: 5, what: "leader-elected", term: 3, text: "was elected leader" },
      { kind: "happening", at: 6, what: "alarm-raised", term: 3, text: "raised NOSPACE" },
    ]);
    expect(changes()).toEqual([
      {
        type: "timeline",
        events: [
          {
            id: 1,
            at: 5,
            host: "m2",
            kind: "leader",
            term: 3,
            text: "was elected leader",
            tone: "good",
            what: "leader-elected",
            peer: "",
          },
          {
            id: 2,
            at: 6,
            host: "m2",
            kind: "alarm",
            term: 3,
            text: "raised NOSPACE",
            tone: "bad",
            what: "alarm-raised",
            peer: "",
          },
        ],
      },
    ]);
  });
  it("show a new leader more prominently than its followers", () => {
    const { report, changes } = make();
    report("m2", [
      { kind: "happening", at: 5, what: "leader-followed", term: 3, text: "follows leader 8e9e05c52164694d" },
    ]);
    expect(changes()).toMatchObject([{ events: [{ kind: "election", tone: "plain" }] }]);
  });
  it("use the members' names at that time, since a member may be gone later", () => {
    const { report, changes } = make();
    report("m2", [
      {
        kind: "happening",
        at: 5,
        what: "leader-lost",
        term: 3,
        text: "lost leader 8e9e05c52164694d, asks 91bc3c398fb3c146",
        peer: "8e9e05c52164694d",
      },
    ]);
    expect(changes()).toMatchObject([
      { events: [{ text: "lost leader m1, asks 91bc3c398fb3c146", peer: "8e9e05c52164694d" }] },
    ]);
  });
  it("use host paths for files, because a recording may be shared", () => {
    const { report, changes } = make();
    report("m2", [
      { kind: "happening", at: 5, what: "failed", term: 3, text: "wal: fdatasync /labs/a/hosts/m2/var/lib/etcd/0.wal" },
    ]);
    expect(changes()).toMatchObject([{ events: [{ text: "wal: fdatasync /var/lib/etcd/0.wal" }] }]);
  });
});

describe("the feed", () => {
  it("batches changes into frames, and numbers the frames without gaps", () => {
    const { feed, frames, clock } = make();
    feed.keysChanged(5, ["YQ=="]);
    feed.keysChanged(6, ["Yg=="]);
    feed.terminalOutput("t1", "a");
    feed.terminalOutput("t1", "b");
    expect(frames).toEqual([]);
    clock.advanceSync(30);
    feed.setFaults([]);
    clock.advanceSync(30);
    expect(frames.map((frame) => frame.seq)).toEqual([1, 2]);
    expect(frames[0]!.changes).toEqual([
      { type: "keys", revision: 6, keys: ["YQ==", "Yg=="] },
      { type: "terminal.output", id: "t1", data: "ab" },
    ]);
  });
  it("sends changing counters five times a second, state changes at once, and other updates every 3 s", () => {
    const { feed, frames, clock } = make();
    const view = (more: Partial<RaftView>): MemberView => ({ host: "m1", raft: { ...raft, ...more } }) as MemberView;
    const raft = {
      role: "follower",
      term: 1,
      vote: "",
      lead: "a1",
      commit: 1,
      electionElapsed: 0,
      electionTimeout: 10,
      stepping: false,
      alarms: [] as readonly string[],
    } as RaftView;
    const count = (): number => frames.splice(0).length;
    feed.member(view({}));
    clock.advanceSync(1000);
    expect(count()).toBe(1);
    for (let at = 0; at < 100; at++) {
      feed.observed(view({ commit: at + 2 }));
      clock.advanceSync(10);
    }
    expect(count()).toBe(5);
    feed.observed(view({ commit: 101, term: 2 }));
    clock.advanceSync(5);
    expect(count()).toBe(1);
    for (let at = 0; at < 40; at++) {
      feed.observed(view({ commit: 101, term: 2, dbSize: at }));
      clock.advanceSync(100);
    }
    expect(count()).toBe(1);
    // a follower that gets no heartbeats is reported promptly
    feed.observed(view({ commit: 101, term: 2, electionElapsed: 5 }));
    clock.advanceSync(150);
    expect(count()).toBe(1);
  });
  it("reports that any key may have changed if too many did", () => {
    const { feed, changes } = make();
    feed.keysChanged(
      9,
      Array.from({ length: 200 }, (_, at) => `k${at}`),
    );
    expect(changes()).toEqual([{ type: "keys", revision: 9, keys: [] }]);
  });
  it("gives a snapshot that holds all frames up to its number", () => {
    const { feed, frames } = make();
    feed.setTerminals([{ id: "t1", host: "m1" }]);
    const { seq, state: snapshot } = feed.snapshot();
    expect(seq).toBe(1);
    expect(frames).toHaveLength(1);
    expect(snapshot.terminals).toEqual([{ id: "t1", host: "m1" }]);
  });
});

it("keeps a host's log when its member restarts, and drops the log when the member is restored", () => {
  const { feed, telemetry, report, changes } = make();
  const start = (clusterId: string, indexes: readonly number[]): unknown => {
    telemetry.accept("m1", { type: "hello", id: "a1", clusterId } as Parameters<Telemetry["accept"]>[1]);
    report(
      "m1",
      indexes.map((index) => entry(index)),
    );
    changes();
    const { entries, overwritten } = feed.state.logs[0]!;
    return [...entries, ...overwritten].map(({ index }) => index);
  };
  expect([start("old", [4, 5]), start("old", [6]), start("new", [4])]).toEqual([[4, 5], [4, 5, 6], [4]]);
});
