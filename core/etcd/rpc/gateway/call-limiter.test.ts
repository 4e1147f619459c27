/** Tests the gateway's limit on concurrent calls. */
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { Code } from "../../../base/proto/errors.ts";
import { type ClientService, serveClients } from "../serve-clients.ts";
import { MemoryServer } from "../testing/memory-server.ts";
import { CallLimiter } from "./call-limiter.ts";

describe("call slots", () => {
  const idle = new AbortController().signal;

  it("are granted in request order", async () => {
    const turns = new CallLimiter(1);
    const order: number[] = [];
    expect(turns.begin(idle)).toBeUndefined();
    const waiting = [1, 2].map((number) => turns.begin(idle)!.then(() => order.push(number)));
    turns.ended();
    await waiting[0];
    expect(order).toEqual([1]);
    turns.ended();
    await waiting[1];
    turns.ended();
    expect(turns.begin(idle)).toBeUndefined();
  });

  it("are not granted to canceled calls", async () => {
    const turns = new CallLimiter(1);
    void turns.begin(idle);
    const gone = new AbortController();
    const left = turns.begin(gone.signal)!;
    const stays = turns.begin(idle)!;
    gone.abort();
    await expect(left).rejects.toMatchObject({ code: Code.Canceled });
    turns.ended();
    await stays;
  });
});

describe("the gateway of a member with --max-concurrent-streams", () => {
  let server: MemoryServer;
  let service: ClientService;
  beforeEach(async () => {
    server = await MemoryServer.open();
    service = await serveClients(server, { listenUrls: ["http://127.0.0.1:0"], maxConcurrentStreams: 1 });
  });
  afterEach(async () => {
    await service.close();
    server.close();
  });

  it("limits concurrent calls, and a waiting call proceeds when another finishes", async () => {
    const post = (path: string, body: string, signal?: AbortSignal): Promise<Response> =>
      fetch(`http://${service.addresses[0]!}/v3/${path}`, {
        method: "POST",
        body,
        ...(signal === undefined ? {} : { signal }),
      });
    const stop = new AbortController();
    const watch = await post("watch", '{"create_request":{"key":"YQ=="}}', stop.signal);
    await watch.body!.getReader().read();
    let answered = false;
    const range = post("kv/range", '{"key":"YQ=="}').then((response) => {
      answered = true;
      return response.status;
    });
    // other endpoints do not go through the gateway
    expect((await fetch(`http://${service.addresses[0]!}/version`)).status).toBe(200);
    expect(answered).toBe(false);
    stop.abort();
    expect(await range).toBe(200);
  });
});
