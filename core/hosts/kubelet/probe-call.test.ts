/** Tests HTTP probes and their connection reuse. */
import { once } from "node:events";
import { createServer, type Server } from "node:https";
import type { AddressInfo } from "node:net";
import { afterEach, beforeEach, expect, it } from "vitest";
import { plainAddressBook } from "../../base/platform/address-book.ts";
import { selfSigned } from "../../base/tls/self-signed.ts";
import { probeFrom } from "./probe-call.ts";
import type { ProbeResult } from "./prober.ts";

let server: Server;
let port: number;
let connections: number;
let requests: number;
let userAgent: string | undefined;
let manner: "answers" | "hangs up once" | "stands still";

beforeEach(async () => {
  [connections, requests, manner] = [0, 0, "answers"];
  const { certificate: cert, key } = selfSigned(["localhost"], 1, new Date());
  server = createServer({ cert, key }, (request, response) => {
    requests++;
    userAgent = request.headers["user-agent"];
    if (manner === "answers") response.end("ok");
    if (manner !== "hangs up once") return;
    manner = "answers";
    request.socket.destroy();
  });
  server.keepAliveTimeout = 0;
  server.on("connection", () => connections++);
  await once(server.listen(0, "127.0.0.1"), "listening");
  ({ port } = server.address() as AddressInfo);
});
afterEach(() => server.close().closeAllConnections());

const probe = (timeoutMs = 60_000): Promise<ProbeResult> =>
  probeFrom(plainAddressBook, "v1.37.1")(
    { way: "http", scheme: "HTTPS", host: "127.0.0.1", port, path: "/readyz" },
    timeoutMs,
  );
const good = { ok: true, output: "ok" };

it("probes over TLS share a connection, and its closing is not a failure", async () => {
  expect([await probe(), await probe(), await probe(), connections]).toEqual([good, good, good, 1]);
  manner = "hangs up once";
  expect([await probe(), connections]).toEqual([good, 2]);
});

it("a probe names the kubelet's minor version", async () => {
  await probe();
  expect(userAgent).toBe("kube-probe/1.37");
});

it("a stopped server refuses the connection, as if there had been no earlier probe", async () => {
  await probe();
  server.close().closeAllConnections();
  expect(await probe()).toEqual({
    ok: false,
    output: `Get "https://127.0.0.1:${port}/readyz": dial tcp 127.0.0.1:${port}: connect: connection refused`,
  });
});

it("a hung server fails the probe, which is not retried", async () => {
  await probe();
  manner = "stands still";
  expect((await probe(200)).output).toContain("context deadline exceeded");
  manner = "answers";
  expect([await probe(), connections]).toEqual([good, 2]);
  expect(requests).toBeLessThanOrEqual(3);
});
