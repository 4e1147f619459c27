/**
 * A map whose keys come in ascending order and mostly go in that order too: streams of a connection, requests on their way through
 * the log. V8's own Map leaves its old table behind each time that its places are used up, and with the table all that stood in it, which
 * one collection of the young generation after the other then takes for alive: half of all calls were moved into the old generation by it.
 * This one moves what is left within the same arrays.
 */
export class AscendingMap<T> {
  private readonly keys: number[] = [];
  /** undefined: deleted, or not in use yet */
  private readonly values: (T | undefined)[] = [];
  /** places in use are [first, end), with gaps */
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

  /** Those there are now, by ascending key, in an array of the caller's own. */
  all(): T[] {
    return this.values.slice(this.first, this.end).filter((value) => value !== undefined);
  }

  /** Place of the key, or of the first one above it. */
  private placeOf(key: number): number {
    const { keys } = this;
    let low = this.first;
    let high = this.end;
    // the newest and the oldest are asked for most
    if (low < high && key > keys[high - 1]!) return high;
    if (low < high && key <= keys[low]!) return low;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (keys[middle]! < key) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Moves all that is left to the front. */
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
