/**
 * The server side of SPDY/3.1, as far as Kubernetes port forwarding needs it: client-initiated streams, without flow
 * control. Implemented here because no SPDY library is still maintained.
 */
import { Duplex } from "node:stream";
import { constants, createInflate, deflateRawSync } from "node:zlib";
import { dictionary } from "./spdy-dictionary.ts";

const HEAD_BYTES = 8;
const CONTROL = 0x8003_0000;
const SYN_STREAM = 1;
const SYN_REPLY = 2;
const RST_STREAM = 3;
const PING = 6;
const FIN = 1;
const CANCEL = 5;
/** The bytes of SYN_STREAM before its headers: two IDs, priority and slot. */
const SYN_BYTES = 10;
const HEADERS_BYTES_MAX = 64 * 1024;

/** Replies have no headers, so they need no compressor: after the zlib header, each is a flushed count of zero. */
const ZLIB_BEGINS = Buffer.of(0x78, 0x01);
const NO_HEADERS = deflateRawSync(Buffer.alloc(4), { finishFlush: constants.Z_SYNC_FLUSH });

/** @param headers by lowercase name */
export type OnStream = (stream: Duplex, headers: ReadonlyMap<string, string>) => void;

/** Serves until the connection closes or sends invalid SPDY, then closes its streams. */
export async function serveSpdy(transport: Duplex, onStream: OnStream): Promise<void> {
  const session = new Session(transport, onStream);
  let rest: Buffer = Buffer.alloc(0);
  try {
    for await (const chunk of transport) {
      rest = Buffer.concat([rest, chunk as Buffer]);
      while (rest.length >= HEAD_BYTES && rest.length >= HEAD_BYTES + rest.readUIntBE(5, 3)) {
        const end = HEAD_BYTES + rest.readUIntBE(5, 3);
        await session.take(rest.readUInt32BE(0), rest[4]!, rest.subarray(HEAD_BYTES, end));
        rest = rest.subarray(end);
      }
    }
  } catch {
    // The client has disconnected or does not speak SPDY, so no error can be sent.
  } finally {
    session.close();
  }
}

class Session {
  private readonly streams = new Map<number, Duplex>();
  /** One per connection, because later headers refer to earlier ones. */
  private readonly inflate = createInflate({ dictionary, flush: constants.Z_SYNC_FLUSH });
  private replied = false;

  constructor(
    private readonly transport: Duplex,
    private readonly onStream: OnStream,
  ) {}

  /** @param first a stream ID, or CONTROL with a frame type */
  async take(first: number, flags: number, payload: Buffer): Promise<void> {
    if (first < 0x8000_0000) {
      const stream = this.streams.get(first);
      if (payload.length > 0) stream?.push(payload);
      if ((flags & FIN) !== 0) stream?.push(null);
    } else if (first === CONTROL + SYN_STREAM)
      this.open(payload.readUInt32BE(0), flags, headersOf(await this.inflated(payload.subarray(SYN_BYTES))));
    else if (first === CONTROL + RST_STREAM) this.streams.get(payload.readUInt32BE(0))?.destroy();
    else if (first === CONTROL + PING) this.send(first, 0, payload);
  }

  close(): void {
    this.transport.destroy();
    this.inflate.destroy();
    for (const stream of this.streams.values()) stream.destroy();
  }

  private open(id: number, flags: number, headers: ReadonlyMap<string, string>): void {
    const stream: Duplex = new Duplex({
      read: () => undefined,
      write: (data: Buffer, _encoding, done) => this.send(id, 0, data, done),
      final: (done) => this.send(id, FIN, Buffer.alloc(0), done),
      destroy: (_error, done) => {
        this.streams.delete(id);
        if (!stream.writableFinished) this.send(CONTROL + RST_STREAM, 0, words(id, CANCEL));
        done(null);
      },
    });
    this.streams.set(id, stream);
    if ((flags & FIN) !== 0) stream.push(null);
    this.send(CONTROL + SYN_REPLY, 0, Buffer.concat([words(id), ...(this.replied ? [] : [ZLIB_BEGINS]), NO_HEADERS]));
    this.replied = true;
    this.onStream(stream, headers);
  }

  private send(first: number, flags: number, payload: Buffer, done?: () => void): void {
    if (this.transport.writable)
      this.transport.write(Buffer.concat([words(first, flags * 0x100_0000 + payload.length), payload]), () => done?.());
  }

  private inflated(block: Buffer): Promise<Buffer> {
    const { inflate } = this;
    return new Promise((resolve, reject) => {
      const parts: Buffer[] = [];
      let bytes = 0;
      inflate.removeAllListeners("data").removeAllListeners("error");
      inflate.on("error", reject).on("data", (part: Buffer) => {
        bytes += part.length;
        if (bytes > HEADERS_BYTES_MAX) inflate.destroy(new RangeError("too many headers"));
        else parts.push(part);
      });
      // The inflated data is emitted one event loop turn later.
      inflate.write(block, () => setImmediate(() => resolve(Buffer.concat(parts))));
    });
  }
}

function words(...values: readonly number[]): Buffer {
  const bytes = Buffer.alloc(4 * values.length);
  for (const [at, value] of values.entries()) bytes.writeUInt32BE(value, 4 * at);
  return bytes;
}

/** @throws RangeError if the block is truncated */
function headersOf(block: Buffer): Map<string, string> {
  let at = 4;
  const text = (): string => {
    const start = at + 4;
    at = start + block.readUInt32BE(at);
    return block.toString("utf8", start, at);
  };
  const headers = new Map<string, string>();
  for (let left = block.readUInt32BE(0); left > 0; left--) headers.set(text().toLowerCase(), text());
  return headers;
}
