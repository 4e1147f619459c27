/**
 * Caches the newest key-value pairs of recently read keys, within a byte budget. An entry's tag is its pair's slot, so
 * a hit needs no search. Eviction uses the clock algorithm: a pair that was used since the hand last passed gets a
 * second chance.
 */
import type { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import type { Entry, KeyTable } from "./keys/key-table.ts";

/** The approximate overhead of a cached pair's objects, buffer and views. */
const OVERHEAD_BYTES = 450;

interface Held {
  readonly entry: Entry;
  readonly pair: KeyValue;
  used: boolean;
}

const costOf = ({ key, value }: KeyValue): number => key.length + value.length + OVERHEAD_BYTES;

export class ValueCache {
  /** indexed by tag - 1 */
  private readonly held: Held[] = [];
  private hand = 0;
  private bytes = 0;

  constructor(
    private readonly table: KeyTable,
    private readonly budgetBytes: number,
  ) {}

  get(entry: Entry): KeyValue | undefined {
    const tag = this.table.tag(entry);
    if (tag === 0) return undefined;
    const held = this.held[tag - 1]!;
    held.used = true;
    return held.pair;
  }

  /** @param entry must not be cached yet */
  hold(entry: Entry, pair: KeyValue): void {
    const cost = costOf(pair);
    if (cost > this.budgetBytes) return;
    while (this.bytes + cost > this.budgetBytes) this.moveHand();
    this.bytes += cost;
    this.table.setTag(entry, this.held.push({ entry, pair, used: false }));
  }

  release(entry: Entry): void {
    const tag = this.table.tag(entry);
    if (tag === 0) return;
    this.bytes -= costOf(this.held[tag - 1]!.pair);
    // The last element fills the gap.
    const last = this.held.pop()!;
    if (last.entry !== entry) this.held[tag - 1] = last;
    this.table.setTag(last.entry, tag);
    this.table.setTag(entry, 0);
  }

  private moveHand(): void {
    if (this.hand >= this.held.length) this.hand = 0;
    const held = this.held[this.hand++]!;
    if (held.used) held.used = false;
    else this.release(held.entry);
  }
}
