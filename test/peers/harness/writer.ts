/**
 * Writes keys continuously and records the acknowledged ones, which must survive any fault. It runs at full speed while
 * a test waits for a number of writes, and otherwise slows down to leave CPU for the members and other tests.
 */
import { Http2Channel } from "../../../core/etcd/client/http2-channel.ts";
import { KVService, PutRequest, RangeRequest } from "../../../core/base/proto/gen/etcdserverpb.ts";
import { StatusError } from "../../../core/base/proto/errors.ts";
import { waitUntil, within } from "../../deadline.ts";

/** Total writes per second while no test is waiting for writes. */
const EASY_PACE = 250;

export class Writer {
  readonly acknowledged: string[] = [];
  private stopped = false;
  private readonly channels: Http2Channel[];
  private readonly workers: Promise<void>[] = [];
  /** the number of writes that a test is waiting for */
  private goal = 0;
  /** failed writes, whose keys may or may not exist */
  failures = 0;

  constructor(
    endpoints: readonly string[],
    private readonly workerCount = 8,
  ) {
    this.channels = endpoints.map((endpoint) => new Http2Channel(endpoint));
    for (let worker = 0; worker < workerCount; worker++) this.workers.push(this.work(worker));
  }

  /**
   * Resolves when `count` more keys have been acknowledged. The timeout applies to each write, because the rate of
   * writes depends on the computer.
   */
  async more(count: number, timeoutMs = 30_000): Promise<void> {
    const goal = this.acknowledged.length + count;
    this.goal = Math.max(this.goal, goal);
    for (let reached = this.acknowledged.length; reached < goal; reached = this.acknowledged.length)
      await waitUntil(
        () => this.acknowledged.length > reached,
        () => `the writes stalled after ${reached} of ${goal} puts`,
        { timeoutMs, intervalMs: 10 },
      );
  }

  async stop(): Promise<void> {
    this.stopped = true;
    await Promise.all(this.workers);
    for (const channel of this.channels) channel.close();
  }

  private async work(worker: number): Promise<void> {
    let at = worker;
    for (let count = 0; !this.stopped; count++) {
      const key = `w${worker}/${String(count).padStart(8, "0")}`;
      const channel = this.channels[at % this.channels.length]!;
      try {
        await channel.unary(KVService.Put, PutRequest.create({ key: Buffer.from(key), value: Buffer.from(key) }), {
          timeoutMs: 3000,
        });
        this.acknowledged.push(key);
        if (this.acknowledged.length >= this.goal)
          await new Promise((resolve) => setTimeout(resolve, (1000 * this.workerCount) / EASY_PACE));
      } catch (error) {
        if (!(error instanceof StatusError)) throw error;
        this.failures++;
        at++;
        await new Promise((resolve) => setTimeout(resolve, 20));
      }
    }
  }
}

/** All keys on a member, from a serializable read. */
async function keysOf(endpoint: string): Promise<Set<string>> {
  const channel = new Http2Channel(endpoint);
  try {
    const request = RangeRequest.create({
      key: Buffer.from([0]),
      rangeEnd: Buffer.from([0]),
      serializable: true,
      keysOnly: true,
    });
    const { kvs } = await channel.unary(KVService.Range, request);
    return new Set(kvs.map(({ key }) => key.toString()));
  } finally {
    channel.close();
  }
}

/** Waits until a member has all of `keys`. @returns those that it still lacks at the deadline */
export async function missingFrom(endpoint: string, keys: readonly string[], timeoutMs = 10_000): Promise<string[]> {
  let missing: string[] = [];
  const hasAll = async (): Promise<boolean> => {
    const present = await keysOf(endpoint).catch(() => new Set<string>());
    missing = keys.filter((key) => !present.has(key));
    return missing.length === 0;
  };
  await within(hasAll, { timeoutMs, intervalMs: 100 });
  return missing;
}
