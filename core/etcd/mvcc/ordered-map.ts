/**
 * A map ordered by keys of one char a byte, for point lookups, range walks and counting: a list of sorted leaves, and the fences between
 * them. Two binary searches reach a key; counting a range only adds the sizes of the leaves in it. One level is enough for millions of keys.
 */

const LEAF_MAX = 128;
const LEAF_MIN = 32;
/** As many as a number holds exactly. */
const HEAD_BYTES = 6;

/** Keys between two fences. They lie all over the heap, so a search compares their heads, which lie side by side. */
class Leaf<V> {
  /** bytes with which every key between the fences begins */
  private shared = 0;
  /** of each key the bytes behind those, as a number */
  private heads: number[] = [];

  constructor(
    readonly keys: string[],
    readonly values: V[],
  ) {}

  /** @param high undefined: it is the last leaf */
  fence(low: string, high: string | undefined): void {
    this.shared = 0;
    while (this.shared < low.length && low[this.shared] === high?.[this.shared]) this.shared++;
    this.heads = this.keys.map((key) => this.headOf(key));
  }

  /** @param key between the fences @returns where it stands, or the complement (~) of where it would go */
  search(key: string): number {
    const { heads, keys } = this;
    const head = this.headOf(key);
    let low = 0;
    let high = heads.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const other = heads[middle]!;
      if (other === head && keys[middle] === key) return middle;
      if (other < head || (other === head && keys[middle]! < key)) low = middle + 1;
      else high = middle;
    }
    return ~low;
  }

  /** How many of its keys stand before one between the fences. */
  before(key: string): number {
    const at = this.search(key);
    return at < 0 ? ~at : at;
  }

  insert(at: number, key: string, value: V): void {
    this.keys.splice(at, 0, key);
    this.values.splice(at, 0, value);
    this.heads.splice(at, 0, this.headOf(key));
  }

  remove(at: number): void {
    this.keys.splice(at, 1);
    this.values.splice(at, 1);
    this.heads.splice(at, 1);
  }

  private headOf(key: string): number {
    let head = 0;
    for (let at = this.shared; at < this.shared + HEAD_BYTES; at++) head = head * 256 + (at < key.length ? key.charCodeAt(at) : 0);
    return head;
  }
}

export class OrderedMap<V> {
  private readonly leaves = [new Leaf<V>([], [])];
  /** the lowest key that each leaf may hold */
  private readonly fences = [""];
  private count = 0;

  get size(): number {
    return this.count;
  }

  get(key: string): V | undefined {
    const leaf = this.leaves[this.leafIndex(key)]!;
    const at = leaf.search(key);
    return at < 0 ? undefined : leaf.values[at];
  }

  /** Adds a key that is not there, in the search that finds one that is. @returns the value that the key has now */
  add(key: string, value: V): V {
    const index = this.leafIndex(key);
    const leaf = this.leaves[index]!;
    const at = leaf.search(key);
    if (at >= 0) return leaf.values[at]!;
    leaf.insert(~at, key, value);
    this.count++;
    if (leaf.keys.length > LEAF_MAX) this.split(index, ~at);
    return value;
  }

  delete(key: string): boolean {
    const index = this.leafIndex(key);
    const leaf = this.leaves[index]!;
    const at = leaf.search(key);
    if (at < 0) return false;
    leaf.remove(at);
    this.count--;
    if (leaf.keys.length < LEAF_MIN && this.leaves.length > 1) this.merge(Math.max(0, index - 1));
    return true;
  }

  /**
   * Visits low <= key < high in order.
   * @param high undefined: to the end
   * @param visit returns false to stop. The map must not change meanwhile.
   */
  scan(low: string, high: string | undefined, visit: (value: V, key: string) => boolean): void {
    if (high !== undefined && high <= low) return;
    const { leaves, fences } = this;
    let index = this.leafIndex(low);
    for (let at = leaves[index]!.before(low); index < leaves.length; index++, at = 0) {
      const leaf = leaves[index]!;
      const isLast = high !== undefined && (index + 1 === leaves.length || high < fences[index + 1]!);
      const { keys, values } = leaf;
      for (const stop = isLast ? leaf.before(high) : keys.length; at < stop; at++) if (!visit(values[at]!, keys[at]!)) return;
      if (isLast) return;
    }
  }

  /** How many keys stand in low <= key < high. */
  countRange(low: string, high: string | undefined): number {
    if (high !== undefined && high <= low) return 0;
    const { leaves } = this;
    const from = this.leafIndex(low);
    const to = high === undefined ? leaves.length - 1 : this.leafIndex(high);
    let count = (high === undefined ? leaves[to]!.keys.length : leaves[to]!.before(high)) - leaves[from]!.before(low);
    for (let index = from; index < to; index++) count += leaves[index]!.keys.length;
    return count;
  }

  /** The leaf where a key stands or would stand. */
  private leafIndex(key: string): number {
    const { fences } = this;
    let low = 1;
    let high = fences.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (fences[middle]! <= key) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }

  private split(index: number, insertedAt: number): void {
    const { keys, values } = this.leaves[index]!;
    // appended to the end: leave the leaf nearly full, as more of the same will follow
    const cut = insertedAt === keys.length - 1 ? keys.length - 8 : keys.length >>> 1;
    this.fences.splice(index + 1, 0, keys[cut]!);
    this.leaves.splice(index + 1, 0, new Leaf(keys.splice(cut), values.splice(cut)));
    this.fence(index);
    this.fence(index + 1);
  }

  /** Makes one of a leaf and the next, where there is room or one is empty. */
  private merge(index: number): void {
    const [left, right] = [this.leaves[index]!, this.leaves[index + 1]!];
    if (left.keys.length > 0 && right.keys.length > 0 && left.keys.length + right.keys.length > LEAF_MAX - LEAF_MIN) return;
    left.keys.push(...right.keys);
    left.values.push(...right.values);
    this.leaves.splice(index + 1, 1);
    this.fences.splice(index + 1, 1);
    this.fence(index);
  }

  private fence(index: number): void {
    this.leaves[index]!.fence(this.fences[index]!, this.fences[index + 1]);
  }
}
