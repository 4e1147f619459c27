/**
 * The lease under which a proxy owns keys (etcd client/v3/concurrency: Session). It is granted, kept alive, and
 * replaced when it is lost. The TTL is measured from when a renewal was sent, so the proxy considers the lease expired
 * before the members do.
 */
import { type Channel } from "../client/index.ts";
import { LeaseService } from "../../base/proto/gen/etcdserverpb.ts";
import type { Log } from "../server/log.ts";
import type { KeepAlives } from "./keep-alives.ts";
import { pause } from "../../base/platform/pause.ts";

/** etcd's default */
const TTL_SECONDS = 60;
const RETRY_MS = 1000;

export class LeasingSession {
  private readonly stopping = new AbortController();
  private id: bigint | undefined;
  private expiresAt = 0;

  /** @param lost called when the lease is lost, and with it the ownership of all keys */
  constructor(
    private readonly channel: Channel,
    private readonly keepAlives: KeepAlives,
    private readonly lost: () => void,
    private readonly log: Log,
  ) {}

  /** undefined while there is no valid lease */
  get lease(): bigint | undefined {
    return performance.now() < this.expiresAt ? this.id : undefined;
  }

  /** @returns resolves when the first lease is granted or the first attempt fails */
  start(): Promise<void> {
    return new Promise((resolve) => void this.run(resolve));
  }

  close(): void {
    this.stopping.abort();
    this.id = undefined;
    this.lost();
  }

  private async run(begun: () => void): Promise<void> {
    const { signal } = this.stopping;
    while (!signal.aborted) {
      const asked = performance.now();
      try {
        const { ID, TTL } = await this.channel.unary(
          LeaseService.LeaseGrant,
          { ID: 0n, TTL: TTL_SECONDS },
          { signal, timeoutMs: TTL_SECONDS * 1000 },
        );
        this.expiresAt = asked + TTL * 1000;
        this.id = ID;
        begun();
        await this.keep(ID, TTL * 1000);
      } catch (error) {
        begun();
        if (signal.aborted) return;
        this.log.warn("failed to create a session", { error: error as Error });
        await pause(RETRY_MS, signal);
      }
      this.id = undefined;
      this.lost();
    }
  }

  /** Renews the lease until it is lost. */
  private async keep(id: bigint, ttlMs: number): Promise<void> {
    const { signal } = this.stopping;
    for (;;) {
      await pause(ttlMs / 3, signal);
      const asked = performance.now();
      const left = this.expiresAt - asked;
      if (signal.aborted || left <= 0) return;
      const renewed = await Promise.race([
        this.keepAlives.renew(id).catch(() => undefined), // retried until the lease expires
        pause(left, signal).then(() => undefined),
      ]);
      if (renewed === undefined) continue;
      if (renewed.TTL <= 0) return;
      this.expiresAt = asked + renewed.TTL * 1000;
    }
  }
}
