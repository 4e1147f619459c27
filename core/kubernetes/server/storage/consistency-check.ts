/**
 * Compares the watch caches with etcd from time to time (apiserver pkg/storage/cacher/delegator.go). It repairs nothing:
 * a cache that differs loses its snapshots, and goes on serving all other reads. A cache that is ahead of a restored
 * etcd cannot be compared at all.
 */
import type { Clock, Timer } from "../../../base/platform/clock.ts";
import type { KubeObject } from "../../schema/index.ts";
import { ApiError } from "../api-error.ts";
import type { StorageMeters } from "../metrics/storage-meters.ts";
import type { WatchCache } from "./watch-cache.ts";

const PERIOD_MS = 300_000;
const JITTER = 0.5;
const FNV_OFFSET = 0xcbf29ce484222325n;
const FNV_PRIME = 0x100000001b3n;

interface CheckOptions {
  readonly clock: Pick<Clock, "after">;
  readonly draw: () => number;
  readonly log: (text: string, severity: "E") => void;
}

interface Item {
  readonly Namespace: string;
  readonly Name: string;
  readonly RV: string;
}

export class ConsistencyCheck {
  private timer: Timer | undefined;
  private closed = false;

  constructor(
    private readonly caches: () => Iterable<WatchCache>,
    private readonly meters: StorageMeters,
    private readonly options: CheckOptions,
  ) {}

  start(): void {
    const { clock, draw } = this.options;
    this.timer = clock.after(PERIOD_MS * (1 + JITTER * draw()), () => {
      for (const cache of this.caches()) void this.check(cache);
      this.start();
    });
  }

  close(): void {
    this.closed = true;
    this.timer?.cancel();
  }

  private async check(cache: WatchCache): Promise<void> {
    const { store } = cache;
    const subject = `group="${store.type.group}" resource="${store.type.plural}"`;
    const report = (status: "error" | "failure", line: string): void => {
      this.meters.consistencyChecked(store.type, status);
      if (!this.closed) this.options.log(line, "E");
    };
    const giveUp = (reason: string): void =>
      report("error", `"Cache consistency check error" err=${JSON.stringify(reason)} ${subject}`);
    if (!cache.isWatching) return giveUp("cache is not ready");
    try {
      // the revision of an idle cache may have been compacted
      await cache.catchesUp(await store.revision());
      const revision = cache.seen;
      const cached = cache.list("").map(itemOf);
      const stored = (await store.list("", 0, revision)).items.map(itemOf);
      const difference = firstDifference(cached, stored);
      cache.markConsistent(difference === undefined);
      if (difference === undefined) return this.meters.consistencyChecked(store.type, "success");
      report(
        "failure",
        `"Cache consistency check failed" ${subject} resourceVersion="${revision}" etcdDigest="${digest(stored)}" cacheDigest="${digest(cached)}" diffDetail=${JSON.stringify(difference)}`,
      );
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      giveUp(`failed calculating etcd digest: ${error.message}`);
    }
  }
}

function itemOf({ metadata: { namespace = "", name = "", resourceVersion = "" } }: KubeObject): Item {
  return { Namespace: namespace, Name: name, RV: resourceVersion };
}

function textOf(item: Item | undefined): string {
  return item === undefined ? "" : `${item.Namespace}/${item.Name}/${item.RV}`;
}

function firstDifference(cached: readonly Item[], stored: readonly Item[]): object | undefined {
  for (let index = 0; index < Math.max(cached.length, stored.length); index++)
    if (textOf(cached[index]) !== textOf(stored[index]))
      return { Index: index, CacheItem: cached[index] ?? null, EtcdItem: stored[index] ?? null };
  return undefined;
}

/** 64-bit FNV-1. */
function digest(items: readonly Item[]): string {
  let hash = FNV_OFFSET;
  for (const byte of Buffer.from(items.map(textOf).join("")))
    hash = BigInt.asUintN(64, hash * FNV_PRIME) ^ BigInt(byte);
  return hash.toString(16);
}
