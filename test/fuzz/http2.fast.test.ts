/**
 * Fuzzes the HTTP/2 client and server: on any input they respond, wait for more, or close the connection. They never
 * throw or leak a stream.
 */
import { describe, expect, it } from "vitest";
import { Connection } from "../../core/base/h2/connection.ts";
import { HpackDecoder } from "../../core/base/h2/hpack-decoder.ts";
import { HpackEncoder } from "../../core/base/h2/hpack-encoder.ts";
import { Http2ConnectionError, Flag, Frame } from "../../core/base/h2/protocol.ts";
import {
  dataOf,
  frameOf,
  headersOf,
  HELLO,
  LIMITS,
  POST,
  Recorded,
  settingsOf,
  uint32,
} from "../../core/base/h2/testing/frames.ts";
import type { Random } from "../../core/base/platform/random.ts";
import { fuzz, FUZZ_TIMEOUT_MS } from "./mutate.ts";

const nothing = (): boolean => false;
const ping = frameOf(Frame.Ping, 0, 0, Buffer.alloc(8));
const window = frameOf(Frame.WindowUpdate, 0, 0, uint32(1000));

/** Splits the input into chunks of random size. */
function cut(input: Buffer, random: Random, take: (piece: Buffer) => void): void {
  for (let at = 0; at < input.length;) {
    const size = 1 + random.below(60);
    take(input.subarray(at, at + size));
    at += size;
  }
}

describe("HTTP/2", () => {
  it("the server handles arbitrary bytes from a client", { timeout: FUZZ_TIMEOUT_MS }, () => {
    const split = [
      frameOf(Frame.Headers, Flag.EndStream, 5, POST.subarray(0, 3)),
      frameOf(Frame.Continuation, Flag.EndHeaders, 5, POST.subarray(3)),
    ];
    const samples = [
      Buffer.concat([HELLO, headersOf(1, false), dataOf(1, "\0\0\0\0\x02ab", true), ping, headersOf(3, true)]),
      Buffer.concat([
        HELLO,
        settingsOf([1, 0], [4, 100], [5, 16384]),
        frameOf(Frame.Settings, Flag.Ack, 0),
        window,
        ...split,
        frameOf(Frame.RstStream, 0, 5, uint32(8)),
      ]),
      Buffer.concat([
        HELLO,
        headersOf(1, false),
        frameOf(Frame.Priority, 0, 1, Buffer.alloc(5)),
        dataOf(1, "x".repeat(200)),
        frameOf(Frame.Goaway, 0, 0, uint32(0, 0)),
        dataOf(1, "", true),
      ]),
    ];
    return fuzz(
      samples,
      (input, random) => {
        const server = new Recorded({}, false);
        cut(input, random, (piece) => {
          server.feed(Buffer.from(piece));
          for (const seen of server.streams.values())
            if (seen.ended) server.machine.headers(seen.stream, [":status", "200"], true, true);
        });
        expect(server.written().filter(({ type }) => type === Frame.Goaway)).toHaveLength(server.faults.length);
        expect(server.machine.openStreams).toBeLessThanOrEqual(server.streams.size);
      },
      nothing,
    );
  });

  it("the client handles arbitrary bytes from a server", { timeout: FUZZ_TIMEOUT_MS }, () => {
    const server = new Recorded();
    server.feed(headersOf(1, true), headersOf(3, true));
    for (const { stream } of server.streams.values()) {
      server.machine.headers(stream, [":status", "200", "content-type", "application/grpc"], false, true);
      server.machine.data(stream, Buffer.alloc(100), false);
      server.machine.trailers(stream, ["grpc-status", "0"], true);
    }
    const answers = Buffer.concat([settingsOf([3, 100]), Buffer.from(server.machine.take())]);
    return fuzz(
      [answers, Buffer.concat([answers, ping, window, frameOf(Frame.Goaway, 0, 0, uint32(3, 0))])],
      (input, random) => {
        let faults = 0;
        const ignore = (): void => undefined;
        const client = new Connection("client", LIMITS, {
          onRequest: ignore,
          onSettings: ignore,
          onPing: ignore,
          onPingAck: ignore,
          onGoaway: ignore,
          onFault: () => faults++,
        });
        for (let count = 0; count < 2; count++) {
          const stream = client.open([":method", "POST", ":scheme", "http", ":path", "/"], [])!;
          stream.handler = {
            onHeaders: ignore,
            onData: (_bytes, start, end) => client.consumed(stream, end - start),
            onReset: ignore,
            onDrain: ignore,
          };
          client.data(stream, Buffer.alloc(10), true);
        }
        cut(input, random, (piece) => client.receive(Buffer.from(piece), 0));
        expect(faults).toBeLessThanOrEqual(1);
        expect(client.openStreams).toBeLessThanOrEqual(2);
      },
      nothing,
    );
  });

  it("decodes or rejects arbitrary header blocks", { timeout: FUZZ_TIMEOUT_MS }, () => {
    const encoder = new HpackEncoder();
    const samples = [
      POST,
      ...["a", "b", "a"].map((value) =>
        Buffer.from(encoder.encode([":status", "200", "grpc-status", "0", "x-value", value])),
      ),
    ];
    return fuzz(
      samples,
      (input) => {
        const list = new HpackDecoder(500).decode(input, 0, input.length);
        expect(list.fields.reduce((sum, field) => sum + field.size, 0)).toBeLessThanOrEqual(500);
      },
      (error) => error instanceof Http2ConnectionError,
    );
  });
});
