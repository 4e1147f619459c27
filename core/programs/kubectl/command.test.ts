import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { runLines, smallWorld } from "../../userland/testing/small-world.ts";
import { kubectl } from "./index.ts";

it("prints nothing when a signal ends it while it waits for the server", async () => {
  const killed = new AbortController();
  const server = createServer((socket) => socket.on("error", () => undefined).once("data", () => killed.abort()));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const world = smallWorld({ kubectl: (io) => kubectl({ ...io, signal: killed.signal }) });
  onTestFinished(() => {
    server.close();
    world.remove();
  });
  const { port } = server.address() as AddressInfo;
  expect(await runLines(world, `kubectl --server http://127.0.0.1:${port} get nodes; echo $?`)).toMatchObject({
    out: "130\n",
    err: "",
  });
});
