/**
 * Encodes a proto3 message, yielding to the event loop if it is large: encoding 100 MB takes as long as an election
 * timeout.
 */
import { type Codec, Writer } from "./wire.ts";

const BYTES_PER_TURN = 4 * 1024 * 1024;
/** wire type of an embedded message */
const DELIMITED = 2;

export function encodeIncrementally<T>(
  codec: Codec<T>,
  message: T,
  nextTurn: () => Promise<void>,
  bytesPerTurn = BYTES_PER_TURN,
): Buffer | Promise<Buffer> {
  const writer = new Writer(Buffer.allocUnsafe(codec.size(message)));
  if (writer.buffer.length > bytesPerTurn)
    return writeInParts(codec, message, writer, nextTurn, bytesPerTurn).then(() => writer.buffer);
  codec.write(message, writer);
  return writer.buffer;
}

async function writeInParts<T>(
  codec: Codec<T>,
  message: T,
  writer: Writer,
  nextTurn: () => Promise<void>,
  bytesPerTurn: number,
): Promise<void> {
  let turnBegan = writer.position;
  await nextTurn();
  for (const field of codec.fields) {
    const value = message[field.key as keyof T];
    const inner = field.message?.();
    if (inner === undefined || value === undefined) {
      // all other fields are empty and encode to no bytes
      codec.write(codec.create({ [field.key]: value } as Partial<T>), writer);
      continue;
    }
    for (const item of field.repeated ? (value as unknown[]) : [value]) {
      const size = inner.size(item);
      writer.uint(8 * field.no + DELIMITED);
      writer.uint(size);
      if (size > bytesPerTurn) await writeInParts(inner, item, writer, nextTurn, bytesPerTurn);
      else inner.write(item, writer);
      if (writer.position - turnBegan < bytesPerTurn) continue;
      turnBegan = writer.position;
      await nextTurn();
    }
  }
}
