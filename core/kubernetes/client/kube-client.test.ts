import { once } from "node:events";
import { createServer } from "node:https";
import type { AddressInfo, Socket } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { plainAddressBook } from "../../base/platform/address-book.ts";
import { Suspension } from "../../base/platform/suspension.ts";
import { selfSigned } from "../../base/tls/self-signed.ts";
import { KubeClient } from "./kube-client.ts";

// Vitest fails the run at an uncaught exception.
test("a paused watch that is canceled with an unread event ends without an event or an uncaught error", async () => {
  const { certificate: cert, key } = selfSigned(["127.0.0.1"], 1, new Date());
  const server = createServer({ cert, key }, (_, response) => void response.write('{"type":"ADDED","object":{}}\n'));
  onTestFinished(() => server.close().closeAllConnections());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const access = { server: `https://127.0.0.1:${(server.address() as AddressInfo).port}` };
  const sockets: Socket[] = [];
  const book = { ...plainAddressBook, dialled: (socket: Socket) => void sockets.push(socket) };
  const suspension = new Suspension();
  const [resumed, onEvent, onEnd] = [vi.spyOn(suspension, "resumed"), vi.fn(), vi.fn()];
  suspension.set(true);
  const cancel = new KubeClient(access, book, "test", { suspension }).watch("/", onEvent, onEnd);
  await vi.waitUntil(() => resumed.mock.calls.length > 0, 60_000);
  const closed = new Promise((resolve) => sockets[0]!.on("close", resolve));
  cancel();
  suspension.set(false);
  await closed;
  await nextTurn();
  expect([onEvent.mock.calls, onEnd.mock.calls]).toEqual([[], []]);
});

test("the error of a failed dial names the default port", async () => {
  const refuse = (): never => {
    throw Object.assign(new Error("refused"), { code: "ECONNREFUSED" });
  };
  const client = new KubeClient({ server: "https://127.0.0.1" }, { ...plainAddressBook, resolve: refuse }, "test");
  await expect(client.call("GET", "/api")).rejects.toThrow("dial tcp 127.0.0.1:443: connect: connection refused");
});

test("requests share a connection, whose server must have the expected name", async () => {
  const { certificate: cert, key } = selfSigned(["api.test"], 1, new Date());
  const server = createServer({ cert, key }, (_, response) => void response.end("ok"));
  let connections = 0;
  server.on("connection", () => connections++);
  onTestFinished(() => server.close().closeAllConnections());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const access = { server: `https://127.0.0.1:${(server.address() as AddressInfo).port}`, ca: cert };
  const client = new KubeClient({ ...access, serverName: "api.test" }, plainAddressBook, "test");
  for (let call = 0; call < 3; call++) expect(await client.call("GET", "/livez")).toBe("ok");
  expect(connections).toBe(1);
  const mistaken = new KubeClient({ ...access, serverName: "other.test" }, plainAddressBook, "test");
  await expect(mistaken.call("GET", "/livez")).rejects.toThrow("certificate is valid for api.test, not other.test");
});
