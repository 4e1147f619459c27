/** Tests the timeout of the health probe. */
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import type { AddressBook } from "../../base/platform/address-book.ts";
import type { TlsDialer } from "../../base/tls/tls-dial.ts";
import { healthy } from "./health-probe.ts";

it("times out and disconnects if a member accepts but never handshakes, as one without quorum does", async () => {
  const server = createServer((socket) => socket.resume()).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const hungUp = once(server, "connection").then(([socket]) => once(socket as Socket, "close"));
  const book = { resolve: (address) => address } as AddressBook;
  const waiting = { handshake: () => new Promise(() => undefined) } as unknown as TlsDialer;
  expect(await healthy(`https://127.0.0.1:${(server.address() as AddressInfo).port}`, book, 50, waiting)).toBe(false);
  await hungUp;
});
