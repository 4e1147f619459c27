import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type CallOptions, type Channel, Client } from "../../etcd/client/index.ts";
import { Code, EtcdError, StatusError } from "../../ground/proto/errors.ts";
import { ServingChannel } from "./serving-channel.ts";

type Member = "serves" | "no leader" | "silent" | "refuses";
const key = Buffer.from("a");
const CALL = { timeoutMs: 5000 };

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Calls go round these. */
function among(...members: Member[]): { readonly client: Client; readonly calls: CallOptions[] } {
  const calls: CallOptions[] = [];
  const unary = (_method: unknown, _request: unknown, options: CallOptions): Promise<unknown> => {
    const member = members[calls.length % members.length];
    calls.push(options);
    if (member === "serves") return Promise.resolve("answer");
    if (member !== "silent") return Promise.reject(new EtcdError(member === "refuses" ? "PermissionDenied" : "NoLeader"));
    return new Promise((_, reject) => {
      const timer = setTimeout(() => reject(new StatusError(Code.DeadlineExceeded, "context deadline exceeded")), options.timeoutMs);
      options.signal!.addEventListener("abort", () => clearTimeout(timer));
    });
  };
  return { client: new Client(new ServingChannel({ endpoint: "", unary } as unknown as Channel)), calls };
}

async function outcome(call: Promise<unknown>): Promise<unknown> {
  const told = call.catch((error: Error) => error.message);
  await vi.advanceTimersByTimeAsync(CALL.timeoutMs);
  // nothing goes on behind its back
  expect(vi.getTimerCount()).toBe(0);
  return told;
}

it("a read passes members without a leader and silent ones, and gives up those that it has left", async () => {
  const { client, calls } = among("no leader", "silent", "serves");
  expect(await outcome(client.range({ key }, CALL))).toBe("answer");
  expect(calls.map(({ metadata }) => metadata?.["hasleader"])).toEqual(["true", "true", "true"]);
  expect(calls[1]!.signal!.aborted).toBe(true);
});

it("a write is sent again only where it is known not to have been taken", async () => {
  expect(await outcome(among("no leader", "serves").client.put({ key }, CALL))).toBe("answer");
  const { client, calls } = among("silent", "serves");
  expect(await outcome(client.put({ key }, CALL))).toBe("context deadline exceeded");
  expect(calls).toHaveLength(1);
});

it("without any leader it waits its time, asking rarely, and says why; other refusals count at once", async () => {
  const { client, calls } = among("no leader");
  expect(await outcome(client.range({ key }, CALL))).toBe("etcdserver: no leader");
  expect(calls.length).toBeGreaterThan(5);
  expect(calls.length).toBeLessThan(15);
  expect(await outcome(among("refuses", "serves").client.range({ key }, CALL))).toBe("etcdserver: permission denied");
});

it("what a member knows by itself needs no leader", async () => {
  const { client, calls } = among("serves");
  await client.range({ key, serializable: true }, CALL);
  expect(calls[0]!.metadata).toBeUndefined();
});
