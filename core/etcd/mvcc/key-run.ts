/**
 * Up to 256 keys between two fences, each with a value, in order: a node of ordered-map.ts.
 *
 * Keys lie all over the heap, and moving pointers keeps the collector busy. So keys and values stay in the slots in which they came,
 * and what is searched and kept in order are marks: numbers made of a key's first bytes that can differ, and of its slot.
 */

const SLOTS = 256;
/** With the slot, as many as a number holds exactly. */
const HEAD_BYTES = 5;

const slotOf = (mark: number): number => mark & (SLOTS - 1);

function sharedBytes(low: string, high: string | undefined): number {
  let shared = 0;
  while (shared < low.length && low[shared] === high?.[shared]) shared++;
  return shared;
}

export class KeyRun<T> {
  /** bytes with which every key between the fences begins */
  private shared: number;
  private marks: number[] = [];
  /** key and value of each slot, side by side: one place in memory to wait for */
  private pairs: (string | T)[] = [];

  /** For keys with low <= key < high. @param high undefined: to the end */
  constructor(
    readonly low: string,
    private high: string | undefined,
  ) {
    this.shared = sharedBytes(low, high);
  }

  get length(): number {
    return this.marks.length;
  }

  /** Whether the key that came last stands last. */
  get isAppendedTo(): boolean {
    return slotOf(this.marks.at(-1)!) === this.length - 1;
  }

  keyAt(at: number): string {
    return this.pairs[2 * slotOf(this.marks[at]!)] as string;
  }

  valueAt(at: number): T {
    return this.pairs[2 * slotOf(this.marks[at]!) + 1] as T;
  }

  /** @param key between the fences @returns where it stands, or the complement (~) of where it would go */
  search(key: string): number {
    const { marks } = this;
    const head = this.headOf(key);
    let low = 0;
    let high = marks.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const mark = marks[middle]!;
      let isLess = mark < head;
      if (!isLess && mark < head + SLOTS) {
        const other = this.keyAt(middle);
        if (other === key) return middle;
        isLess = other < key;
      }
      if (isLess) low = middle + 1;
      else high = middle;
    }
    return ~low;
  }

  insert(at: number, key: string, value: T): void {
    const { marks } = this;
    const mark = this.headOf(key) + marks.length;
    for (let to = marks.push(mark) - 1; to > at; to--) marks[to] = marks[to - 1]!;
    marks[at] = mark;
    this.pairs.push(key, value);
  }

  remove(at: number): void {
    const { marks, pairs } = this;
    const [slot, last] = [slotOf(marks[at]!), marks.length - 1];
    // the last slot fills the gap
    pairs[2 * slot] = pairs[2 * last]!;
    pairs[2 * slot + 1] = pairs[2 * last + 1]!;
    for (let from = 0; from <= last; from++) {
      const mark = marks[from]!;
      if (from !== at) marks[from > at ? from - 1 : from] = slotOf(mark) === last ? mark - last + slot : mark;
    }
    marks.pop();
    pairs.pop();
    pairs.pop();
  }

  /** Gives its keys from `at` on to a run of their own. */
  split(at: number, make: (low: string, high: string | undefined) => this): this {
    const right = make(this.keyAt(at), this.high);
    right.append(this, at, this.length);
    this.keep(at, right.low);
    return right;
  }

  /** Takes the keys and the place of the run that follows it. */
  join(right: this): void {
    this.keep(this.length, right.high);
    this.append(right, 0, right.length);
  }

  /** Keeps so many of its first keys, below a new fence. */
  private keep(count: number, high: string | undefined): void {
    const kept = new KeyRun<T>(this.low, high);
    kept.append(this, 0, count);
    ({ high: this.high, shared: this.shared, marks: this.marks, pairs: this.pairs } = kept);
  }

  private append(other: KeyRun<T>, from: number, to: number): void {
    for (let at = from; at < to; at++) {
      const [mark, key] = [other.marks[at]!, other.keyAt(at)];
      this.marks.push((other.shared === this.shared ? mark - slotOf(mark) : this.headOf(key)) + this.length);
      this.pairs.push(key, other.valueAt(at));
    }
  }

  /** A key's mark without the slot. */
  private headOf(key: string): number {
    let head = 0;
    for (let at = this.shared; at < this.shared + HEAD_BYTES; at++) head = head * 256 + (at < key.length ? key.charCodeAt(at) : 0);
    return head * SLOTS;
  }
}
