/** Tests the batching and the budgets of telemetry records. */
import { describe, expect, it } from "vitest";
import { ManualClock } from "../../../base/platform/testing/manual-clock.ts";
import type { ProbeRecord, StateRecord } from "../../../base/probe/records.ts";
import { PutRequest } from "../../../base/proto/gen/etcdserverpb.ts";
import { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { Entry, EntryType, Message, MessageType } from "../../../base/proto/gen/raftpb.ts";
import { Request as V2Request } from "../../../base/proto/gen/v2pb.ts";
import { Telemetry } from "./telemetry.ts";

function make() {
  const clock = new ManualClock();
  const records: ProbeRecord[] = [];
  const batches: number[] = [];
  let dropped = 0;
  const telemetry = new Telemetry(
    {
      send: (word) => {
        if (word.type !== "records") return;
        records.push(...word.records);
        batches.push(clock.now());
        dropped += word.dropped;
      },
      onWord: () => undefined,
    },
    clock,
  );
  telemetry.watch("on");
  return { clock, telemetry, records, batches, dropped: () => dropped };
}

/** Simulates one second on a leader: the given puts per ms, and their related records. */
async function leadThrough(clock: ManualClock, telemetry: Telemetry, puts = 1): Promise<void> {
  const message = Message.create({ type: MessageType.MsgApp, to: 2n, from: 1n });
  for (let index = 1; index <= 1000 * puts; index++) {
    if (telemetry.wantsRequest())
      for (const step of ["received", "proposed", "answered"] as const)
        telemetry.request(step, BigInt(index), "put", "k");
    telemetry.entries([Entry.create({ index, term: 1, type: EntryType.EntryNormal })]);
    for (let peer = 0; peer < 4; peer++) telemetry.link({ kind: "sent", message, bytes: 9, channel: "msgapp" }, 1);
    if (index % puts === 0) await clock.advance(1);
  }
  await clock.advance(100);
}

describe("a member's telemetry under load", () => {
  it("omits no entry however many messages there are, and has all steps of a request or none", async () => {
    const { clock, telemetry, records, dropped } = make();
    await leadThrough(clock, telemetry);
    const of = (kind: ProbeRecord["kind"]): number => records.filter((record) => record.kind === kind).length;
    expect(of("entry")).toBe(1000);
    expect(of("message")).toBeLessThan(2000);
    expect(of("message") + dropped()).toBe(4000);
    const steps = new Map<string, number>();
    for (const record of records)
      if (record.kind === "request") steps.set(record.request, (steps.get(record.request) ?? 0) + 1);
    expect(steps.size).toBeGreaterThan(100);
    expect(steps.size).toBeLessThan(500);
    expect(new Set(steps.values())).toEqual(new Set([3]));
  });
  it("reports less often under high load, in sync with other members, and fully afterwards", async () => {
    const { clock, telemetry, records, batches } = make();
    await leadThrough(clock, telemetry, 10);
    expect(batches.length).toBeLessThan(15);
    expect(new Set(batches.slice(-3).map((at) => at % 200))).toEqual(new Set([0]));
    expect(records.length).toBeGreaterThan(250);
    expect(records.length).toBeLessThan(750);
    // the batch in which the high load stops still uses the long interval
    await leadThrough(clock, telemetry);
    expect(records.flatMap((record) => (record.kind === "entry" ? [record.index] : [])).slice(-900)).toEqual(
      Array.from({ length: 900 }, (_, at) => 101 + at),
    );
  });
  it("reports the end of a burst that overflowed a batch only once the burst is over", async () => {
    const { clock, telemetry, records } = make();
    const log: Entry[] = [];
    telemetry.start(
      () => ({ kind: "state" }) as StateRecord,
      (count) => log.slice(-count),
    );
    const reported = (): number[] => records.flatMap((record) => (record.kind === "entry" ? [record.index] : []));
    for (let burst = 0; burst < 8; burst++) {
      const entries = Array.from({ length: 100 }, (_, at) => Entry.create({ index: log.length + 1 + at, term: 1 }));
      log.push(...entries);
      telemetry.entries(entries);
      await clock.advance(500);
    }
    expect(reported()).toHaveLength(8 * 32);
    await clock.advance(2100);
    expect(reported().slice(8 * 32)).toEqual(log.slice(-256).map(({ index }) => index));
    await clock.advance(5000);
    expect(reported()).toHaveLength(8 * 32 + 256);
  });
  it("describes an entry in the format of 3.4", async () => {
    const { clock, telemetry, records } = make();
    telemetry.entries([
      Entry.create({
        index: 1,
        term: 1,
        type: EntryType.EntryNormal,
        data: V2Request.encode(V2Request.create({ method: "PUT", path: "/0/version", val: "3.5.0" })),
      }),
    ]);
    await clock.advance(100);
    expect(records.find((record) => record.kind === "entry")).toMatchObject({ operation: "v2", key: "/0/version" });
  });

  it("does not treat a ReadIndex context as an entry, and reports undecodable entries as unknown", async () => {
    const { clock, telemetry, records } = make();
    const data = Buffer.from("cbb3a29414060e04", "hex");
    for (const type of [MessageType.MsgReadIndex, MessageType.MsgProp])
      telemetry.heldMessage(1, "waiting", Message.create({ type, to: 2n, entries: [Entry.create({ data })] }));
    await clock.advance(100);
    expect(records.flatMap((record) => (record.kind === "letter" ? [record.entries] : []))).toEqual([
      [],
      [expect.objectContaining({ operation: "unknown" })],
    ]);
  });

  it("shows keys in printable form, and truncates long ones", async () => {
    const { clock, telemetry, records } = make();
    const put = (key: string): Buffer =>
      InternalRaftRequest.encode(InternalRaftRequest.create({ put: PutRequest.create({ key: Buffer.from(key) }) }));
    telemetry.entries(
      ["a\u0000b\n/ü", "x".repeat(500)].map((key, at) =>
        Entry.create({ index: at, term: 1, type: EntryType.EntryNormal, data: put(key) }),
      ),
    );
    await clock.advance(20);
    expect(records).toMatchObject([{ operation: "put", key: "a·b·/ü" }, { key: "x".repeat(120) }]);
  });
});
