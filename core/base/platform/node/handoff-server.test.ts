import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { text } from "node:stream/consumers";
import { expect, it } from "vitest";
import { handoffServer } from "./handoff-server.ts";

it("times out incomplete headers, but not a slow response (etcd 3.7.1: ReadHeaderTimeout)", async () => {
  let answer = (): void => undefined;
  const http = handoffServer(
    { headersTimeout: 200, connectionsCheckingInterval: 20 },
    (_request, response) => (answer = () => response.end("at last")),
  );
  const port = createServer((socket) => http.emit("connection", socket)).listen(0, "127.0.0.1");
  await once(port, "listening");
  const ask = (request: string): Promise<string> => {
    const socket = connect((port.address() as AddressInfo).port, "127.0.0.1");
    socket.write(request);
    return text(socket);
  };
  try {
    const asked = once(http, "request");
    const patient = ask("GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
    await asked;
    expect(await ask("GET / HTTP/1.1\r\nHost: a\r\n")).toContain("408");
    answer();
    expect(await patient).toContain("at last");
  } finally {
    port.close();
    http.close();
  }
});
