/** The answer of a Range as bytes. Writing a hundred megabytes takes as long as followers wait for a leader, so a large one is written in parts. */
import { nextTurn } from "../../../ground/platform/next-turn.ts";
import { RangeResponse } from "../../../ground/proto/gen/etcdserverpb.ts";
import { Writer } from "../../../ground/proto/wire.ts";

const BYTES_PER_TURN = 4 * 1024 * 1024;

export function rangeBytes(response: RangeResponse): Buffer | Promise<Buffer> {
  const writer = new Writer(Buffer.allocUnsafe(RangeResponse.size(response)));
  if (writer.buffer.length > BYTES_PER_TURN) return inParts(response, writer);
  RangeResponse.write(response, writer);
  return writer.buffer;
}

/** Messages written behind each other are one message, with the fields of all. */
async function inParts({ header, kvs, more, count }: RangeResponse, writer: Writer): Promise<Buffer> {
  RangeResponse.write(RangeResponse.create({ header }), writer);
  const one = RangeResponse.create();
  let turnBegan = 0;
  for (const kv of kvs) {
    one.kvs[0] = kv;
    RangeResponse.write(one, writer);
    if (writer.position - turnBegan < BYTES_PER_TURN) continue;
    turnBegan = writer.position;
    await nextTurn();
  }
  RangeResponse.write(RangeResponse.create({ more, count }), writer);
  return writer.buffer;
}
