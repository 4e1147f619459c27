/**
 * The newest pairs of the keys read last, within a budget of bytes. An entry's tag tells where its pair stands, so a hit needs no search.
 * Room is made by a hand that goes round: a pair that was used since it last came by is spared once ("clock" replacement).
 */
import type { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import type { Entry, KeyTable } from "./keys/key-table.ts";

/** What a cached pair costs besides its bytes: the objects and views around them, roughly. */
const OVERHEAD_BYTES = 300;

interface Held {
  readonly entry: Entry;
  readonly pair: KeyValue;
  used: boolean;
}

const costOf = ({ key, value }: KeyValue): number => key.length + value.length + OVERHEAD_BYTES;

export class ValueCache {
  /** by tag less one */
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

  /** @param entry has none yet */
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
    // the last one fills the gap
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
