/** Tests the shared encoding of watch responses. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { WatchResponse } from "../../../base/proto/gen/etcdserverpb.ts";
import { type Event, Event_EventType, KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import type { EtcdServer } from "../../server/api.ts";
import { headerAt } from "./header.ts";
import { WatchEncoder } from "./watch-encoder.ts";

const made = (key: string, modRevision: number, createRevision = modRevision): Event => ({
  type: Event_EventType.PUT,
  kv: KeyValue.create({ key: Buffer.from(key), value: Buffer.from("v"), modRevision, createRevision, version: 1 }),
  prevKv: undefined,
});

/** A member stub for watch responses. Counts the lookups of previous values. */
function member(): { readonly server: EtcdServer; term: number; looked: number } {
  const reported = { term: 3, looked: 0 };
  const server = {
    clusterId: 0xcdf818194e3a8c32n,
    memberId: 0x8e9e05c52164694dn,
    term: () => reported.term,
    keyAt: (key: Buffer, revision: number) => {
      reported.looked++;
      return revision === 1
        ? undefined
        : KeyValue.create({ key, value: Buffer.from(`at ${revision}`), modRevision: revision });
    },
  } as unknown as EtcdServer;
  return Object.assign(reported, { server });
}

describe("encoded watch responses", () => {
  it("equal the encoding of the whole response, whatever was encoded before", async () => {
    const events = [made("a", 5), made("b", 6, 2), made("c", 7), made("d", 8, 1)];
    const lists = [[events[0]!], [events[0]!, events[1]!], [events[1]!], [...events], []];
    const call = fc.record({
      id: fc.constantFrom(0, 1, 127, 128, 99_999, -1),
      revision: fc.integer({ min: 1, max: 4 }),
      list: fc.nat({ max: lists.length - 1 }),
      prevKv: fc.boolean(),
      term: fc.integer({ min: 1, max: 3 }),
      copied: fc.boolean(),
    });
    await fc.assert(
      fc.property(fc.array(call, { maxLength: 30 }), (calls) => {
        const reported = member();
        const bytes = new WatchEncoder(reported.server);
        for (const { id, revision, list, prevKv, term, copied } of calls) {
          reported.term = term;
          const asked = copied ? [...lists[list]!] : lists[list]!;
          const expected = asked.map((event) => {
            const { createRevision, modRevision } = event.kv!;
            return prevKv && createRevision !== modRevision && modRevision !== 2
              ? { ...event, prevKv: reported.server.keyAt(event.kv!.key, modRevision - 1) }
              : event;
          });
          const whole = WatchResponse.encode(
            WatchResponse.create({ header: headerAt(reported.server, revision), watchId: id, events: expected }),
          );
          expect(bytes.encode(id, revision, asked, prevKv).equals(whole)).toBe(true);
          expect(bytes.delivered(asked, prevKv)).toEqual(expected);
        }
      }),
    );
  });

  it("previous values are looked up once for all watchers of an event", () => {
    const reported = member();
    const bytes = new WatchEncoder(reported.server);
    const events = [made("a", 9, 4)];
    for (let id = 0; id < 100; id++) bytes.encode(id, 9, events, true);
    expect(reported.looked).toBe(1);
  });

  it("each watcher gets its own buffer", () => {
    const bytes = new WatchEncoder(member().server);
    const events = [made("a", 9)];
    const first = bytes.encode(1, 9, events, false);
    const copy = Buffer.from(first);
    bytes.encode(2, 9, events, false).fill(0);
    expect(first.equals(copy)).toBe(true);
    expect(bytes.encode(1, 9, events, false).equals(copy)).toBe(true);
  });
});
