/** Each checker detects the violations that it is meant to, on small fixed histories. */
import { describe, expect, it } from "vitest";
import type { BasicStatus } from "../../../core/etcd/raft/index.ts";
import { type Event, Event_EventType, KeyValue } from "../../../core/base/proto/gen/mvccpb.ts";
import { History, type Operation } from "../clients/history.ts";
import { Elections } from "./elections.ts";
import { Ledger } from "./ledger.ts";
import { checkHistory } from "./linearizable.ts";
import { checkWatcher } from "./watches.ts";

const put = (key: string, value: string, revision: number, lease = 0n): Event => ({
  type: Event_EventType.PUT,
  kv: KeyValue.create({
    key: Buffer.from(key),
    value: Buffer.from(value),
    modRevision: revision,
    createRevision: revision,
    version: 1,
    lease,
  }),
  prevKv: undefined,
});
const del = (key: string, revision: number): Event => ({
  type: Event_EventType.DELETE,
  kv: KeyValue.create({ key: Buffer.from(key), modRevision: revision }),
  prevKv: undefined,
});

/** Revisions from 2 on, one event each, applied by one member at 10, 20, ... ms. */
function ledgerOf(...events: readonly Event[]): Ledger {
  const ledger = new Ledger();
  for (const [at, event] of events.entries()) ledger.applied("m1", (at + 1) * 10, at + 2, [event]);
  return ledger;
}

function historyOf(...operations: readonly Partial<Operation>[]): History {
  const history = new History();
  for (const {
    text = "",
    called = 0,
    returned = Infinity,
    revision = 0,
    changes = [],
    found = [],
    mayBeOld = false,
  } of operations) {
    const operation = history.begin("c1", text, called, changes, mayBeOld);
    Object.assign(operation, { revision, found, returned });
  }
  return history;
}

describe("the ledger", () => {
  const two = ledgerOf(put("a", "1", 2), put("a", "2", 3));
  it("accepts the same revision from every member and after restarts, and rejects a different one", () => {
    two.applied("m2", 50, 2, [put("a", "1", 2)]);
    expect(() => two.applied("m2", 60, 3, [put("a", "3", 3)])).toThrow("all members apply the same changes");
  });
  it("rejects a skipped revision and a request that is applied twice", () => {
    expect(() => two.applied("m1", 70, 5, [put("b", "5", 5)])).toThrow("no revision is skipped");
    expect(() => two.applied("m1", 70, 4, [put("a", "2", 4)])).toThrow("a request takes effect once");
  });
});

describe("a history", () => {
  const ledger = ledgerOf(put("a", "1", 2), put("a", "2", 3));
  const first = { text: "put a 1", called: 5, returned: 12, revision: 2, changes: [{ key: "a", value: "1" }] };
  const second = { text: "put a 2", called: 15, returned: 22, revision: 3, changes: [{ key: "a", value: "2" }] };
  const get = (revision: number, value: string | undefined, more: Partial<Operation> = {}): Partial<Operation> => ({
    text: "get a",
    called: 30,
    returned: 31,
    revision,
    found: [{ key: "a", value }],
    ...more,
  });

  it("passes if a single copy of the store could have produced it, including unanswered requests", () => {
    checkHistory(
      historyOf(first, second, get(3, "2"), get(2, "1", { mayBeOld: true }), {
        changes: [{ key: "a", value: "lost" }],
        called: 40,
      }),
      ledger,
    );
  });
  it("fails if an acknowledged write is lost", () => {
    expect(() => checkHistory(historyOf(first, { ...second, revision: 4 }), ledger)).toThrow(
      "acknowledged writes are durable",
    );
  });
  it("fails if a read is stale or matches no state of the store", () => {
    expect(() => checkHistory(historyOf(first, second, get(2, "1")), ledger)).toThrow(
      "later requests see earlier ones",
    );
    expect(() => checkHistory(historyOf(first, second, get(3, "1")), ledger)).toThrow("reads match one revision");
  });
  it("fails if a write took effect before it was sent", () => {
    expect(() => checkHistory(historyOf(first, { ...second, called: 21 }), ledger)).toThrow(
      "no request takes effect before it is sent",
    );
  });
  it("fails if a key disappears without a delete, or before its lease expires", () => {
    expect(() => checkHistory(historyOf(first), ledgerOf(put("a", "1", 2), del("a", 3)))).toThrow(
      "keys stay until they are removed",
    );
    const leased = ledgerOf(put("a", "1", 2, 7n), del("a", 3));
    const history = historyOf(first);
    history.leases.set(7n, { id: 7n, ttlMs: 1000, renewals: [{ called: 1, returned: 2 }], revoked: Infinity });
    expect(() => checkHistory(history, leased)).toThrow("leases never expire early");
    history.leases.get(7n)!.revoked = 15;
    checkHistory(history, leased);
  });
});

describe("a watch", () => {
  const ledger = ledgerOf(put("a", "1", 2), put("a", "2", 3), put("a", "3", 4));
  const reported = (...events: readonly Event[]): Parameters<typeof checkWatcher>[0] =>
    ({
      name: "w1",
      missed: [],
      reached: events.at(-1)!.kv!.modRevision,
      seen: events.map((event) => ({ revision: event.kv!.modRevision, events: [event] })),
    }) as never;

  it("delivers every revision once and in order", () => {
    checkWatcher(reported(put("a", "1", 2), put("a", "2", 3), put("a", "3", 4)), ledger);
    expect(() => checkWatcher(reported(put("a", "1", 2), put("a", "3", 4)), ledger)).toThrow(
      "watches skip no revision",
    );
    expect(() =>
      checkWatcher(reported(put("a", "1", 2), put("a", "2", 3), put("a", "2", 3), put("a", "3", 4)), ledger),
    ).toThrow("watches are in order");
    expect(() => checkWatcher(reported(put("a", "1", 2), put("a", "x", 3), put("a", "3", 4)), ledger)).toThrow(
      "watch events match the store",
    );
    expect(() => checkWatcher(reported(put("a", "1", 2), put("a", "2", 3)), ledger)).toThrow("watches catch up");
  });
});

describe("elections", () => {
  /** @param log the term of each entry from index 1 on; undefined: compacted */
  const host = (name: string, role: string, term: number, commit: number, log: readonly (number | undefined)[]) => ({
    name,
    trusted: true,
    raft: {
      basicStatus: () => ({ hardState: { term, commit }, softState: { role } }) as BasicStatus,
      termAt: (index: number) => [0, ...log][index],
    },
  });
  const after = (next: ReturnType<typeof host>) => () => {
    const elections = new Elections();
    elections.look([host("m1", "StateLeader", 3, 2, [1, 3])]);
    elections.look([next]);
  };

  it("have one winner per term", () =>
    expect(after(host("m2", "StateLeader", 3, 2, [1, 3]))).toThrow("m1 and m2 both led in term 3"));

  it("cannot be won without all committed entries", () => {
    expect(after(host("m2", "StateLeader", 4, 1, [1, 2, 2, 4]))).toThrow(
      "with an entry of term 2 at 2, where one of term 3 is committed",
    );
    expect(after(host("m2", "StateLeader", 4, 1, [1]))).toThrow("with no entry at 2");
  });

  it("may be won late in an earlier term, or with a compacted log", () => {
    expect(after(host("m2", "StateLeader", 2, 1, [1, 2]))).not.toThrow();
    expect(after(host("m2", "StateLeader", 4, 3, [undefined, undefined, 3, 4]))).not.toThrow();
  });
});
