import { describe, expect, it } from "vitest";
import type { MessageRecord } from "../../base/probe/records.ts";
import { RaftRequestTraces } from "./request-traces.ts";

const ids: Readonly<Record<string, string>> = { m1: "a1", m2: "a2", m3: "a3" };

function app(direction: MessageRecord["direction"], at: number, more: Partial<MessageRecord> = {}): MessageRecord {
  return {
    kind: "message",
    at,
    direction,
    type: "MsgApp",
    from: "a1",
    to: "a2",
    term: 3,
    logTerm: 3,
    index: 9,
    entries: 1,
    commit: 9,
    bytes: 80,
    reject: false,
    ...more,
  };
}

function reported(): RaftRequestTraces {
  const ways = new RaftRequestTraces();
  const report = (host: string, ...records: Parameters<RaftRequestTraces["accept"]>[2][]): void => {
    for (const record of records) ways.accept(host, ids[host]!, record);
  };
  // the follower's batch comes first: order is by time, not by arrival
  report(
    "m2",
    { kind: "entry", at: 14, index: 10, term: 3, operation: "put", key: "a", bytes: 9, request: "77" },
    app("received", 13),
    {
      kind: "fsync",
      at: 16,
      durationMs: 2,
      index: 10,
    },
  );
  report(
    "m1",
    { kind: "request", at: 10, request: "77", step: "received", operation: "put", key: "a" },
    { kind: "request", at: 11, request: "77", step: "proposed", operation: "put", key: "a" },
    { kind: "entry", at: 12, index: 10, term: 3, operation: "put", key: "a", bytes: 9, request: "77" },
    app("sent", 12.5),
    app("sent", 12.6, { to: "a3" }),
    { kind: "fsync", at: 15, durationMs: 3, index: 10 },
    app("received", 17, { type: "MsgAppResp", from: "a2", to: "a1", index: 10, entries: 0 }),
    { kind: "commit", at: 17.2, index: 10 },
    { kind: "applied", at: 18, index: 10, revision: 5 },
    { kind: "request", at: 18.1, request: "77", step: "answered", operation: "put", key: "a" },
  );
  return ways;
}

describe("a request trace", () => {
  it("is built from the members' records, in time order", () => {
    const way = reported().of(10, 3);
    expect(way).toMatchObject({ request: "77", operation: "put", key: "a", index: 10, term: 3 });
    expect(way?.steps.map(({ step, host, peer }) => `${step} ${host}${peer === "" ? "" : ` ${peer}`}`)).toEqual([
      "received m1",
      "proposed m1",
      "appended m1",
      "sent m1 a2",
      "sent m1 a3",
      "arrived m2 a1",
      "appended m2",
      "durable m1",
      "durable m2",
      "acknowledged m1 a2",
      "committed m1",
      "applied m1",
      "answered m1",
    ]);
  });
  it("has no unreported steps: the third member sent no records", () => {
    const way = reported().of(10, 3);
    expect(way?.steps.some((step) => step.host === "m3")).toBe(false);
    expect(way?.steps.some((step) => step.step === "acknowledged" && step.peer === "a3")).toBe(false);
  });
  it("belongs to one term: an overwritten entry at the same index has a different trace", () => {
    const ways = reported();
    expect(ways.of(10, 2)).toBeNull();
    ways.accept("m3", "a3", {
      kind: "entry",
      at: 40,
      index: 10,
      term: 4,
      operation: "no-op",
      key: "",
      bytes: 0,
      request: "",
    });
    expect(ways.of(10, 4)?.steps).toHaveLength(1);
    expect(ways.of(10, 3)?.steps).toHaveLength(13);
  });
  it("keeps the first report of a step, and records a dropped message as a step", () => {
    const ways = reported();
    ways.accept("m1", "a1", app("dropped", 20, { to: "a3", reason: "cut" }));
    ways.accept("m1", "a1", { kind: "commit", at: 30, index: 12 });
    const steps = ways.of(10, 3)?.steps ?? [];
    expect(steps.filter((step) => step.step === "committed")).toEqual([
      { step: "committed", host: "m1", peer: "", at: 17.2, detail: "" },
    ]);
    expect(steps.at(-1)).toEqual({ step: "dropped", host: "m1", peer: "a3", at: 20, detail: "cut" });
  });
  it("ends with the first watcher that is known to have received the event", () => {
    const ways = reported();
    const base64 = (key: string): string => Buffer.from(key).toString("base64");
    ways.watched(4, [base64("a")], 12);
    ways.watched(5, [base64("b")], 18.2);
    ways.watched(5, [base64("a")], 18.3);
    ways.watched(6, [base64("a")], 19);
    expect(ways.of(10, 3)?.steps.at(-1)).toEqual({ step: "watched", host: "", peer: "", at: 18.3, detail: "" });
  });
  it("is evicted after many later requests", () => {
    const ways = reported();
    for (let at = 0; at < 1024; at++)
      ways.accept("m1", "a1", { kind: "request", at, request: `r${at}`, step: "received", operation: "put", key: "b" });
    expect(ways.of(10, 3)).toBeNull();
  });
  it("ignores entries from before the observation began", () => {
    const ways = new RaftRequestTraces();
    ways.accept("m1", "a1", {
      kind: "entry",
      at: 0,
      index: 10,
      term: 3,
      operation: "put",
      key: "a",
      bytes: 9,
      request: "77",
    });
    expect(ways.of(10, 3)).toBeNull();
  });
});
