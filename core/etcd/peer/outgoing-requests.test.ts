import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { expect, it } from "vitest";
import { requestErrorText } from "./outgoing-requests.ts";

it("words a refused connection to a peer as Go does", async () => {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  const [error] = (await once(connect(port, "127.0.0.1"), "error")) as [Error];
  expect(requestErrorText(error)).toBe(`dial tcp 127.0.0.1:${port}: connect: connection refused`);
});
