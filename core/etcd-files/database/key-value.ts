/** Finds the fields of an mvccpb.KeyValue in its page. `KeyValue.decode` spends most of its time on making Buffers. */
import { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { Reader } from "../../base/proto/wire.ts";

const TAGS = { key: 10, createRevision: 16, modRevision: 24, version: 32, value: 42, lease: 48 } as const;

export class KeyValueFields {
  keyStart = 0;
  keyEnd = 0;
  valueStart = 0;
  valueEnd = 0;
  createRevision = 0;
  modRevision = 0;
  version = 0;
  leased = false;

  /** @throws WireError if `KeyValue.decode` would */
  constructor(data: Buffer, start: number, end: number) {
    const reader = new Reader(data);
    reader.position = start;
    while (reader.position < end) {
      const tag = reader.uint(end);
      if (tag === TAGS.key) {
        this.keyEnd = reader.delimited(end);
        this.keyStart = reader.position;
        reader.position = this.keyEnd;
      } else if (tag === TAGS.value) {
        this.valueEnd = reader.delimited(end);
        this.valueStart = reader.position;
        reader.position = this.valueEnd;
      } else if (tag === TAGS.createRevision) this.createRevision = reader.int(end);
      else if (tag === TAGS.modRevision) this.modRevision = reader.int(end);
      else if (tag === TAGS.version) this.version = reader.int(end);
      else if (tag === TAGS.lease) this.leased = reader.bool(end);
      else reader.skip(tag, end, KeyValue);
    }
  }
}
