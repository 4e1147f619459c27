/**
 * A map whose keys are inserted in ascending order and mostly deleted in that order too, such as the streams of a
 * connection or requests waiting in the Raft log. V8's Map abandons its table whenever the slots run out, and
 * young-generation collections keep treating the entries of that table as live: this promoted half of all calls to the
 * old generation. This map compacts within the same arrays instead.
 */
export class AscendingMap<T> {
  private readonly keys: number[] = [];
  /** undefined: deleted, or not in use yet */
  private readonly values: (T | undefined)[] = [];
  /** slots in use are [first, end), with gaps */
  private first = 0;
  private end = 0;
  private count = 0;

  get size(): number {
    return this.count;
  }

  get(key: number): T | undefined {
    const place = this.placeOf(key);
    return place < this.end && this.keys[place] === key ? this.values[place] : undefined;
  }

  set(key: number, value: T): void {
    const place = this.placeOf(key);
    if (place < this.end && this.keys[place] === key) {
      if (this.values[place] === undefined) this.count++;
      this.values[place] = value;
      return;
    }
    this.count++;
    if (place < this.end) {
      // out of order, which is rare
      this.keys.splice(place, 0, key);
      this.values.splice(place, 0, value);
    } else {
      if (this.end === this.keys.length && this.count <= this.end / 2) this.close();
      this.keys[this.end] = key;
      this.values[this.end] = value;
    }
    this.end++;
  }

  delete(key: number): boolean {
    const place = this.placeOf(key);
    if (place >= this.end || this.keys[place] !== key || this.values[place] === undefined) return false;
    this.values[place] = undefined;
    this.count--;
    if (this.count === 0) {
      this.first = 0;
      this.end = 0;
    } else while (this.values[this.first] === undefined) this.first++;
    return true;
  }

  clear(): void {
    this.values.fill(undefined);
    this.first = 0;
    this.end = 0;
    this.count = 0;
  }

  /** The current values by ascending key, in a new array. */
  all(): T[] {
    return this.values.slice(this.first, this.end).filter((value) => value !== undefined);
  }

  /** The slot of the key, or of the next higher key. */
  private placeOf(key: number): number {
    const { keys } = this;
    let low = this.first;
    let high = this.end;
    // the newest and oldest keys are looked up most often
    if (low < high && key > keys[high - 1]!) return high;
    if (low < high && key <= keys[low]!) return low;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (keys[middle]! < key) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Moves the remaining entries to the front. */
  private close(): void {
    const { keys, values } = this;
    let to = 0;
    for (let from = this.first; from < this.end; from++) {
      const value = values[from];
      if (value === undefined) continue;
      keys[to] = keys[from]!;
      values[to++] = value;
    }
    values.fill(undefined, to);
    this.first = 0;
    this.end = to;
  }
}
