/** Tests the header trace of GODEBUG=http2debug=2. */
import { connect } from "node:http2";
import { once } from "node:events";
import { plainAddressBook } from "../../../base/platform/address-book.ts";
import { afterEach, expect, it, vi } from "vitest";
import { EtcdError } from "../../../base/proto/errors.ts";
import { ClientPort } from "../client-port.ts";
import { GrpcServer } from "./grpc-server.ts";
import { headerTrace } from "./header-trace.ts";

afterEach(() => void vi.restoreAllMocks());

it("GODEBUG=http2debug=2 logs a client's header fields in Go's format", async () => {
  let output = "";
  vi.spyOn(process.stderr, "write").mockImplementation((text) => {
    output += String(text);
    return true;
  });
  const server = new GrpcServer(new Map(), {
    limits: { receiveBytesMax: 1000, sendBytesMax: 1000, concurrentStreamsMax: 10 },
    keepalive: { minTimeMs: 60_000, intervalMs: 0, timeoutMs: 1000 },
    ...headerTrace({ GODEBUG: "x=1,http2debug=2" }),
  });
  const port = new ClientPort({ http2: (socket) => server.accept(socket), http1: (socket) => void socket.destroy() });
  await port.listen({ host: "127.0.0.1", port: 0 }, plainAddressBook);
  const client = connect(`http://127.0.0.1:${port.port}`);
  const request = client.request({
    ":authority": "localhost:2379",
    ":method": "POST",
    ":path": "/a/b",
    "content-type": "application/grpc",
    te: "trailers",
  });
  await once(request.end().resume(), "close");
  client.close();
  await port.close();
  await server.close(new EtcdError("Stopped"));
  expect(output).toMatch(
    /^\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d http2: decoded hpack field header field ":authority" = "localhost:2379"$/m,
  );
});

it("nothing is logged without GODEBUG", () => {
  expect(headerTrace({})).toEqual({});
  expect(headerTrace({ GODEBUG: "http2debug=1" })).toEqual({});
});
