/**
 * Every record of the `key` bucket, by key. Values stay in the file. The numbers are kept in typed arrays, because an
 * uncompacted database has millions of records.
 */

export interface StoredRecord {
  /** UTF-8; in a key that is not valid UTF-8, every byte above 0x7f is written as `\xNN` */
  readonly key: string;
  readonly revision: number;
  readonly createRevision: number;
  /** writes since the key was created; 0 for a deletion */
  readonly version: number;
  readonly deleted: boolean;
  readonly leased: boolean;
  /**
   * By the value's first bytes: "protobuf" (Kubernetes' envelope), "json", "cbor", "compressed", "other", or for an
   * encrypted value its whole prefix, such as "k8s:enc:aescbc:v1:key1:". See also `isUnknown`.
   */
  readonly encoding: string;
  /** in the file; it means nothing if the record is an `addition` */
  readonly valueOffset: number;
  /** Set if the record is not in the file: the number under which whoever added it keeps its value. */
  readonly addition?: number | undefined;
  readonly valueBytes: number;
  /** what it takes in its page: the value, the key, and etcd's and bbolt's metadata */
  readonly storedBytes: number;
}

const CHUNK_BITS = 14;
const CHUNK_MASK = (1 << CHUNK_BITS) - 1;
const [REVISION, CREATE_REVISION, VALUE_OFFSET, VERSION, WIDE] = [0, 1, 2, 3, 4] as const;
const [KEY, ENCODING, FLAGS, VALUE_BYTES, STORED_BYTES, SUB, PREVIOUS, NARROW] = [0, 1, 2, 3, 4, 5, 6, 7] as const;
const [DELETED, LEASED, ADDED] = [1, 2, 4] as const;

/** Gives each distinct name a number. */
export class Names<Name = string> {
  readonly all: Name[] = [];
  readonly ids = new Map<Name, number>();

  idOf(name: Name): number {
    let id = this.ids.get(name);
    if (id === undefined) this.ids.set(name, (id = this.all.push(name) - 1));
    return id;
  }
}

export class RecordIndex {
  /** the number of records */
  count = 0;
  private readonly keyNames = new Names();
  private readonly encodings = new Names();
  private readonly wide: Float64Array[] = [];
  private readonly narrow: Int32Array[] = [];
  /** records by revision, and each key's newest record; set by `link` */
  private order = new Int32Array();
  private newest = new Int32Array();
  /** by key, the last record that `at` went past; a search for an earlier revision goes on from there */
  private passed = new Int32Array();
  private lastPosition = 0;

  /** @param sub the record's position in its transaction */
  add(record: StoredRecord, sub: number): void {
    const slot = this.count++ & CHUNK_MASK;
    if (slot === 0) {
      this.wide.push(new Float64Array(WIDE << CHUNK_BITS));
      this.narrow.push(new Int32Array(NARROW << CHUNK_BITS));
    }
    const wide = this.wide.at(-1)!;
    const narrow = this.narrow.at(-1)!;
    const w = slot * WIDE;
    const n = slot * NARROW;
    wide[w + REVISION] = record.revision;
    wide[w + CREATE_REVISION] = record.createRevision;
    wide[w + VALUE_OFFSET] = record.addition ?? record.valueOffset;
    wide[w + VERSION] = record.version;
    narrow[n + KEY] = this.keyNames.idOf(record.key);
    narrow[n + ENCODING] = this.encodings.idOf(record.encoding);
    narrow[n + FLAGS] =
      (record.deleted ? DELETED : 0) | (record.leased ? LEASED : 0) | (record.addition === undefined ? 0 : ADDED);
    narrow[n + VALUE_BYTES] = record.valueBytes;
    narrow[n + STORED_BYTES] = record.storedBytes;
    narrow[n + SUB] = sub;
  }

  /** Chains the records of each key. Records that are added are not found until it is called. */
  link(addedInOrder: boolean): void {
    const linked = this.order;
    const compare = (a: number, b: number): number =>
      this.wideAt(a, REVISION) - this.wideAt(b, REVISION) || this.narrowAt(a, SUB) - this.narrowAt(b, SUB);
    const added = new Int32Array(this.count - linked.length).map((_, at) => linked.length + at);
    // Unlike that of a typed array, the sort of an array takes advantage of parts that are in order, or in reverse.
    if (!addedInOrder) added.set(Array.from(added).sort(compare));
    this.order = new Int32Array(this.count);
    for (let at = 0, old = 0; at < this.count; at++) {
      const next = added[at - old];
      const isOld = old < linked.length && (next === undefined || compare(linked[old]!, next) <= 0);
      this.order[at] = isOld ? linked[old++]! : next!;
    }
    this.newest = new Int32Array(this.keyNames.all.length).fill(-1);
    this.passed = this.newest.slice();
    for (const id of this.order) {
      const key = this.narrowAt(id, KEY);
      this.narrow[id >> CHUNK_BITS]![(id & CHUNK_MASK) * NARROW + PREVIOUS] = this.newest[key]!;
      this.newest[key] = id;
    }
  }

  /** Every key that has a record, deleted ones too, in no particular order. */
  get keys(): readonly string[] {
    return this.keyNames.all;
  }

  /** The number of keys that exist. */
  countLiveKeys(): number {
    return this.newest.reduce((count, id) => ((this.narrowAt(id, FLAGS) & DELETED) === 0 ? count + 1 : count), 0);
  }

  /** The highest revision of any record. */
  get lastRevision(): number {
    return this.count === 0 ? 0 : this.wideAt(this.order.at(-1)!, REVISION);
  }

  /** The key's newest record at or before a revision, which may be its deletion. */
  at(key: string, revision = Infinity): StoredRecord | undefined {
    const keyId = this.keyNames.ids.get(key) ?? -1;
    const passed = this.passed[keyId] ?? -1;
    let id = passed >= 0 && this.wideAt(passed, REVISION) > revision ? passed : (this.newest[keyId] ?? -1);
    for (; id >= 0 && this.wideAt(id, REVISION) > revision; id = this.narrowAt(id, PREVIOUS)) this.passed[keyId] = id;
    return id < 0 ? undefined : this.record(id);
  }

  /** The key's records, newest first. */
  *history(key: string): Generator<StoredRecord> {
    for (let id = this.newestOf(key); id >= 0; id = this.narrowAt(id, PREVIOUS)) yield this.record(id);
  }

  /** Each key's newest record, which may be its deletion, in no particular order. */
  *latest(): Generator<StoredRecord> {
    for (const id of this.newest) yield this.record(id);
  }

  /** All records, oldest first. `live`: it is the current value of its key. `sub`: as in `add`. */
  *all(): Generator<{ readonly record: StoredRecord; readonly live: boolean; readonly sub: number }> {
    for (const id of this.order) {
      const record = this.record(id);
      yield {
        record,
        live: !record.deleted && this.newest[this.narrowAt(id, KEY)] === id,
        sub: this.narrowAt(id, SUB),
      };
    }
  }

  /** The records from one revision to another, both included, oldest first. */
  *between(first: number, last: number): Generator<StoredRecord> {
    const { order } = this;
    for (let at = this.positionOf(first); at < order.length && this.wideAt(order[at]!, REVISION) <= last; at++)
      yield this.record(order[at]!);
  }

  /** Of the first record in `order` at or after a revision. */
  private positionOf(revision: number): number {
    const { order } = this;
    let at = 0;
    let end = order.length;
    // Callers often ask for one revision after the other.
    for (let near = Math.max(0, this.lastPosition - 1); near <= this.lastPosition + 1 && near < end; near++)
      if (this.wideAt(order[near]!, REVISION) < revision) at = near + 1;
      else end = near;
    while (at < end) {
      const middle = (at + end) >> 1;
      if (this.wideAt(order[middle]!, REVISION) < revision) at = middle + 1;
      else end = middle;
    }
    return (this.lastPosition = at);
  }

  private newestOf(key: string): number {
    return this.newest[this.keyNames.ids.get(key) ?? -1] ?? -1;
  }

  private wideAt(id: number, column: number): number {
    return this.wide[id >> CHUNK_BITS]![(id & CHUNK_MASK) * WIDE + column]!;
  }

  private narrowAt(id: number, column: number): number {
    return this.narrow[id >> CHUNK_BITS]![(id & CHUNK_MASK) * NARROW + column]!;
  }

  private record(id: number): StoredRecord {
    const flags = this.narrowAt(id, FLAGS);
    const isAdded = (flags & ADDED) !== 0;
    return {
      key: this.keyNames.all[this.narrowAt(id, KEY)]!,
      revision: this.wideAt(id, REVISION),
      createRevision: this.wideAt(id, CREATE_REVISION),
      version: this.wideAt(id, VERSION),
      deleted: (flags & DELETED) !== 0,
      leased: (flags & LEASED) !== 0,
      encoding: this.encodings.all[this.narrowAt(id, ENCODING)]!,
      valueOffset: isAdded ? 0 : this.wideAt(id, VALUE_OFFSET),
      addition: isAdded ? this.wideAt(id, VALUE_OFFSET) : undefined,
      valueBytes: this.narrowAt(id, VALUE_BYTES),
      storedBytes: this.narrowAt(id, STORED_BYTES),
    };
  }
}
