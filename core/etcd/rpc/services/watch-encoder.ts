/**
 * Encodes watch responses. The responses for one event differ only in the watch ID, so the header and the events are
 * encoded once and copied for each watcher. A thousand watchers of one key cost one encoding.
 */
import { nextTurn } from "../../../base/platform/next-turn.ts";
import { WatchResponse } from "../../../base/proto/gen/etcdserverpb.ts";
import { type Event, Event_EventType } from "../../../base/proto/gen/mvccpb.ts";
import { sizeInt, Writer } from "../../../base/proto/wire.ts";
import type { EtcdServer } from "../../server/api.ts";
import { headerAt } from "./header.ts";

/** tag of WatchResponse.watch_id */
const WATCH_ID = 16;
/** Size limit for the encoded events cached for the next watcher. */
const KEPT_BYTES_MAX = 256 * 1024;
export const LOOKUPS_PER_TURN = 1000;
const NOTHING: Buffer = Buffer.alloc(0);

/** The most recent list of events, and its encoding. */
interface Kept {
  readonly events: readonly Event[];
  readonly delivered: readonly Event[];
  readonly bytes: Buffer;
}

const nothingKept: Kept = { events: [], delivered: [], bytes: NOTHING };

export class WatchEncoder {
  private revision = -1;
  private term = -1;
  private head = NOTHING;
  private plain = nothingKept;
  private withPrevious = nothingKept;

  constructor(private readonly server: EtcdServer) {}

  /**
   * Encodes a response that carries only events into a new buffer.
   * @param prevKv whether each event includes the previous key-value pair
   */
  encode(watchId: number, revision: number, events: readonly Event[], prevKv: boolean): Buffer {
    const head = this.headOf(revision);
    const tail = this.kept(events, prevKv).bytes;
    const idBytes = watchId === 0 ? 0 : 1 + sizeInt(watchId);
    const bytes = Buffer.allocUnsafe(head.length + idBytes + tail.length);
    bytes.set(head, 0);
    if (idBytes > 0) {
      const writer = new Writer(bytes);
      writer.position = head.length;
      writer.uint(WATCH_ID);
      writer.int(watchId);
    }
    bytes.set(tail, head.length + idBytes);
    return bytes;
  }

  /** The events as the watcher receives them: with previous values if it requested those. */
  delivered(events: readonly Event[], prevKv: boolean): readonly Event[] {
    return prevKv ? this.kept(events, true).delivered : events;
  }

  /** Adds previous values to more events than can be looked up in one turn of the event loop. */
  async withPreviousInTurns(events: readonly Event[]): Promise<Event[]> {
    const delivered: Event[] = [];
    for (const event of events) if (delivered.push(this.previous(event)) % LOOKUPS_PER_TURN === 0) await nextTurn();
    return delivered;
  }

  private headOf(revision: number): Buffer {
    const term = this.server.term();
    if (revision !== this.revision || term !== this.term) {
      this.head = WatchResponse.encode(WatchResponse.create({ header: headerAt(this.server, revision) }));
      this.revision = revision;
      this.term = term;
    }
    return this.head;
  }

  private kept(events: readonly Event[], prevKv: boolean): Kept {
    const last = prevKv ? this.withPrevious : this.plain;
    if (same(events, last.events)) return last;
    const delivered = prevKv ? events.map((event) => this.previous(event)) : events;
    const kept = {
      events,
      delivered,
      bytes: WatchResponse.encode(WatchResponse.create({ events: delivered as Event[] })),
    };
    const keep = kept.bytes.length <= KEPT_BYTES_MAX ? kept : nothingKept;
    if (prevKv) this.withPrevious = keep;
    else this.plain = keep;
    return kept;
  }

  private previous(event: Event): Event {
    const { kv } = event;
    if (kv === undefined || (event.type === Event_EventType.PUT && kv.createRevision === kv.modRevision)) return event;
    const prevKv = this.server.keyAt(kv.key, kv.modRevision - 1);
    return prevKv === undefined ? event : { ...event, prevKv };
  }
}

/** Whether both lists hold the same event objects. */
function same(some: readonly Event[], others: readonly Event[]): boolean {
  if (some === others) return true;
  if (some.length !== others.length) return false;
  for (let at = 0; at < some.length; at++) if (some[at] !== others[at]) return false;
  return true;
}
