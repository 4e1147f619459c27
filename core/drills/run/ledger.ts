/**
 * What the workload wrote, and what of it was acknowledged, when and by which cluster. From it come the two numbers of a recovery:
 * RPO, the acknowledged writes that are lost, by name, and RTO, the time in which writes failed. Pure: times are handed in.
 */
import type { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { type Availability, type Outage, outagesOf } from "./availability.ts";

export interface Write {
  /** from 1 */
  readonly number: number;
  readonly key: string;
  /** wall ms */
  readonly startedAt: number;
  readonly endedAt: number;
  readonly acknowledged: boolean;
  /** of the acknowledgement; 0 where there is none */
  readonly revision: number;
  /** hex; "" where there is none */
  readonly cluster: string;
  /** why it failed; "" otherwise */
  readonly error: string;
}

export interface Mark {
  readonly name: string;
  readonly at: number;
  /** the store's, at that time */
  readonly revision: number;
  /** the keys under a prefix at that time, which a compaction or a restore would make unreadable */
  readonly recorded?: { readonly prefix: string; readonly kvs: readonly KeyValue[] };
}

export const LEDGER_PREFIX = "/ledger/";
/** A ledger that is full takes no more writes. */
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

  /** A key and the value that belongs to it. */
  static keyOf(number: number): string {
    return `${LEDGER_PREFIX}${String(number).padStart(6, "0")}`;
  }
  static valueOf(number: number): string {
    return `write ${number}`;
  }

  acknowledged(from = 0, to = Number.POSITIVE_INFINITY): Write[] {
    return this.list.filter((write) => write.acknowledged && write.endedAt >= from && write.endedAt <= to);
  }

  /** @param due acknowledged before `present` was asked for: a read owes nothing to a write that was acknowledged while it ran */
  static lost(due: readonly Write[], present: ReadonlyMap<string, string>): Write[] {
    return due.filter((write) => present.get(write.key) !== Ledger.valueOf(write.number));
  }

  outages(since: number): Outage[] {
    return outagesOf(this.list, since);
  }
}
