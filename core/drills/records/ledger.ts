/**
 * Records the workload's writes: which were acknowledged, when, and by which cluster. The report derives the RPO (the
 * acknowledged writes that were lost) and the RTO (the time during which writes failed) from it. Pure: the caller
 * passes in the times.
 */
import type { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { type Availability, type Outage, outagesOf } from "./availability.ts";

export interface Write {
  /** 1-based. */
  readonly number: number;
  readonly key: string;
  /** Wall-clock ms. */
  readonly startedAt: number;
  readonly endedAt: number;
  readonly acknowledged: boolean;
  /** The revision in the response; 0 if the write failed. */
  readonly revision: number;
  /** The cluster ID (hex) in the response; "" if the write failed. */
  readonly cluster: string;
  /** why it failed; "" otherwise */
  readonly error: string;
}

export interface Mark {
  readonly name: string;
  readonly at: number;
  /** The store's revision at that time. */
  readonly revision: number;
  /** the keys under a prefix at that time, which a compaction or a restore would make unreadable */
  readonly recorded?: { readonly prefix: string; readonly kvs: readonly KeyValue[] };
}

export const LEDGER_PREFIX = "/ledger/";
/** The workload stops when the ledger has this many writes. */
const LEDGER_MAX = 40_000;

export class Ledger implements Availability {
  readonly service = "etcd";
  private readonly list: Write[] = [];
  readonly marks = new Map<string, Mark>();

  get writes(): readonly Write[] {
    return this.list;
  }
  get full(): boolean {
    return this.list.length >= LEDGER_MAX;
  }

  add(write: Write): void {
    this.list.push(write);
  }

  /** The key of a write; `valueOf` returns its value. */
  static keyOf(number: number): string {
    return `${LEDGER_PREFIX}${String(number).padStart(6, "0")}`;
  }
  static valueOf(number: number): string {
    return `write ${number}`;
  }

  acknowledged(from = 0, to = Number.POSITIVE_INFINITY): Write[] {
    return this.list.filter((write) => write.acknowledged && write.endedAt >= from && write.endedAt <= to);
  }

  /**
   * @param due only writes that were acknowledged before the read of `present` began; it need not include later ones
   */
  static lost(due: readonly Write[], present: ReadonlyMap<string, string>): Write[] {
    return due.filter((write) => present.get(write.key) !== Ledger.valueOf(write.number));
  }

  outages(since: number): Outage[] {
    return outagesOf(this.list, since);
  }
}
