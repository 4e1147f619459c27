import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type CallOptions, type Channel, Client, ConnectionError } from "../../etcd/client/index.ts";
import { Code, EtcdError, StatusError } from "../../base/proto/errors.ts";
import { FailoverChannel } from "./failover-channel.ts";

const ERRORS = {
  "no leader": new EtcdError("NoLeader"),
  refuses: new EtcdError("PermissionDenied"),
  down: new ConnectionError("connection refused", false),
  dies: new ConnectionError("connection reset", true),
};
type Member = keyof typeof ERRORS | "serves" | "slow" | "silent";
const key = Buffer.from("a");
const CALL = { timeoutMs: 5000 };
const everyCall: CallOptions[] = [];

// test files share a process: timers left running by another file must stay real, or they would be counted here
beforeEach(() => {
  const real = setTimeout;
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  const fake = setTimeout;
  vi.stubGlobal("setTimeout", (...asked: Parameters<typeof setTimeout>) => {
    const callers = new Error().stack!.split("\n").slice(2);
    return (callers.some((line) => line.includes("failover-channel")) ? fake : real)(...asked);
  });
});
afterEach(() => void vi.unstubAllGlobals().useRealTimers());

function answer(member: Member, at: number, options: CallOptions): Promise<unknown> {
  const { timeoutMs, signal } = options;
  everyCall.push(options);
  if (member === "serves") return Promise.resolve(`answer of ${at}`);
  if (member !== "silent" && member !== "slow") return Promise.reject(ERRORS[member]);
  return new Promise((resolve, reject) => {
    const late = (): void => reject(new StatusError(Code.DeadlineExceeded, "context deadline exceeded"));
    const timer = member === "slow" ? setTimeout(() => resolve(`answer of ${at}`), 3500) : setTimeout(late, timeoutMs);
    signal!.addEventListener("abort", () => clearTimeout(timer));
  });
}

function among(...members: Member[]) {
  const calls: (CallOptions & { readonly at: number })[] = [];
  const channels = members.map((member, at) => ({
    unary: (_method: unknown, _request: unknown, options: CallOptions) => (
      calls.push({ ...options, at }),
      answer(member, at, options)
    ),
    stream: (_method: unknown, options: CallOptions) => calls.push({ ...options, at }),
    close: () => undefined,
  }));
  return {
    client: new Client(new FailoverChannel(channels as unknown as Channel[])),
    calls,
    asked: () => calls.map(({ at }) => at),
  };
}

async function outcome(call: Promise<unknown>): Promise<unknown> {
  const reported = call.catch((error: Error) => error.message);
  await vi.advanceTimersByTimeAsync(CALL.timeoutMs);
  // no timer is left running
  expect(vi.getTimerCount()).toBe(0);
  expect(everyCall.filter(({ signal }) => !signal!.aborted)).toEqual([]);
  return reported;
}

it("a read skips unavailable members, and later calls and streams stay with the working one", async () => {
  const { client, calls, asked } = among("no leader", "down", "dies", "silent", "serves");
  expect(await outcome(client.range({ key }, CALL))).toBe("answer of 4");
  expect(await outcome(client.put({ key }, CALL))).toBe("answer of 4");
  client.watch();
  expect(asked()).toEqual([0, 1, 2, 3, 4, 4, 4]);
  expect(calls.every(({ metadata }) => metadata?.["hasleader"] === "true")).toBe(true);
});

it("a slow member is called once and awaited if the other hosts have no etcd", async () => {
  const { client, asked } = among("slow", "down", "down");
  expect(await outcome(client.range({ key }, CALL))).toBe("answer of 0");
  expect(asked().filter((at) => at === 0)).toHaveLength(1);
});

it("a write is retried only if it is known not to have been accepted", async () => {
  expect(await outcome(among("no leader", "down", "serves").client.put({ key }, CALL))).toBe("answer of 2");
  expect(await outcome(among("dies", "serves").client.put({ key }, CALL))).toBe("connection reset");
  const { client, asked } = among("silent", "serves");
  expect(await outcome(client.put({ key }, CALL))).toBe("context deadline exceeded");
  expect(asked()).toEqual([0]);
  expect(await outcome(client.put({ key }, CALL))).toBe("answer of 1");
});

it("retries slowly without a leader, and fails at once if all members are down or one denies it", async () => {
  const { client, calls } = among("down", "no leader");
  expect(await outcome(client.range({ key }, CALL))).toBe("etcdserver: no leader");
  expect(calls.length).toBeGreaterThan(10);
  expect(calls.length).toBeLessThan(30);
  await expect(among("down", "down").client.range({ key }, CALL)).rejects.toThrow("connection refused");
  await expect(among("refuses", "serves").client.range({ key }, CALL)).rejects.toThrow("permission denied");
});

it("member-local calls need no leader, and a closed channel does not dial", async () => {
  const { client, calls } = among("serves");
  await client.range({ key, serializable: true }, CALL);
  client.close();
  await expect(client.range({ key }, CALL)).rejects.toThrow("closing");
  expect(calls.map(({ metadata }) => metadata)).toEqual([undefined]);
});
