import { once } from "node:events";
import { createServer, get, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import { EVERYTHING } from "./list-options.ts";
import { memoryApi, TESTER } from "../testing/memory-api.ts";
import { Stream } from "../tracing/trace-stream.ts";
import { serveWatch } from "./watch-response.ts";

const MEGABYTE = "x".repeat(1_000_000);

/**
 * A ConfigMap watch whose client has read nothing yet. @param before the number of large ConfigMaps that exist when it
 * starts
 */
async function watching(
  before: number,
): Promise<{ served: ServerResponse; answer: IncomingMessage; add: (name: string, text: string) => Promise<unknown> }> {
  const api = memoryApi(nodeClock);
  await api.named("", "namespaces")!.writes.create("", { metadata: { name: "default" } }, TESTER);
  const resource = api.named("", "configmaps")!;
  const add = (name: string, text: string): Promise<unknown> =>
    resource.writes.create("default", { metadata: { name }, data: { text } }, TESTER);
  for (let at = 0; at < before; at++) await add(`old-${at}`, MEGABYTE);
  const server = createServer().listen(0, "127.0.0.1");
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  await once(server, "listening");
  const asked = get({ host: "127.0.0.1", port: (server.address() as AddressInfo).port });
  const [, served] = (await once(server, "request")) as [unknown, ServerResponse];
  const start = {
    from: "http",
    group: "",
    resource: "configmaps",
    namespace: "",
    user: "",
    agent: "",
    command: "",
    session: "",
    asked: "",
  } as const;
  const unheard = (): void => undefined;
  void serveWatch(served, {
    resource,
    namespace: "default",
    options: EVERYTHING,
    form: { content: "application/json", frame: (type, object) => `${JSON.stringify({ type, object })}\n` },
    clock: nodeClock,
    draw: () => 0,
    stream: new Stream(1, nodeClock, start, unheard, unheard),
  });
  const [answer] = (await once(asked, "response")) as [IncomingMessage];
  return { served, answer: answer.on("error", unheard), add };
}

it("lets a client read the initial events slowly, then delivers the later events", async () => {
  const { answer, add } = await watching(24);
  await add("new", "small");
  let lines = 0;
  for await (const piece of answer) if ((lines += String(piece).split("\n").length - 1) === 25) break;
  expect(lines).toBe(25);
});

it("disconnects a client that does not read new events", async () => {
  const { served, add } = await watching(0);
  for (let at = 0; at < 64 && !served.destroyed; at++) await add(`new-${at}`, MEGABYTE);
  expect(served.destroyed).toBe(true);
});
