/**
 * The rows of a table of keys, in key order: loaded in pages as the user scrolls, possibly through a filter, and kept up
 * to date. Memory is bounded: once ROWS_MAX rows are loaded, the next rows replace them.
 */
import type { SearchProgress } from "../../core/contract/keys/state.ts";

const ROWS_MAX = 20_000;
/** If more rows than this changed, reload the pages instead of reading each key. */
const SINGLE_READS_MAX = 8;
const CHANGED_KEYS_MAX = 1000;

export interface RowPage<Row> {
  /** With a filter, possibly none although there is more. */
  readonly rows: readonly Row[];
  readonly more: boolean;
  readonly searched: SearchProgress;
}

/** All keys are base64. */
interface RowSource<Row> {
  /** False if the key cannot have a row. */
  includes(key: string): boolean;
  page(after: string): Promise<RowPage<Row>>;
  /** Null if the key has no row. */
  row(key: string): Promise<Row | null>;
}

/** A position in the range: after a key ("" at the start), with the numbers of keys and of rows up to there. */
interface Position {
  readonly after: string;
  readonly keys: number;
  readonly rows: number;
}

const START: Position = { after: "", keys: 0, rows: 0 };

/** Binary strings sort in etcd's byte order. */
const isBefore = (a: string, b: string): boolean => atob(a) < atob(b);

/** The keys that have changed since they were last taken. */
export class ChangedKeys {
  #keys: Set<string> | "many" = new Set();

  /** @param keys none if any key may have changed */
  add(keys: readonly string[]): void {
    if (this.#keys === "many") return;
    for (const key of keys) this.#keys.add(key);
    if (keys.length === 0 || this.#keys.size > CHANGED_KEYS_MAX) this.#keys = "many";
  }

  take(): readonly string[] | "many" {
    const keys = this.#keys;
    this.#keys = new Set();
    return keys === "many" ? keys : [...keys];
  }
}

/**
 * Requests run one after another. Each rejects if a read fails, and resolves to false if `clear` has canceled it.
 */
export class KeyRows<Row extends { readonly key: string }> {
  rows = $state.raw<readonly Row[]>([]);
  /** Part of the range has not been read. */
  more = $state(true);
  /** The table is waiting for additional rows. */
  reading = $state(false);
  #first = $state.raw(START);
  /** Where reading continues; null before the first page. */
  #end = $state.raw<Omit<Position, "rows"> | null>(null);

  /** The number of rows before the loaded ones. */
  readonly skipped = $derived(this.#first.rows);
  /** The number of keys up to where reading continues. */
  readonly searched = $derived((this.#end ?? this.#first).keys);
  /** The whole range was read, and it has no rows. */
  readonly isEmpty = $derived(!this.more && this.rows.length === 0 && this.skipped === 0);
  /** Further rows can only replace the loaded ones. */
  readonly isFull = $derived(this.more && this.rows.length >= ROWS_MAX);

  readonly #pageRows: number;
  readonly #source: RowSource<Row>;
  #queue: Promise<unknown> = Promise.resolve();
  #generation = 0;

  constructor(pageRows: number, source: RowSource<Row>) {
    this.#pageRows = pageRows;
    this.#source = source;
  }

  /**
   * Cancels all requests and forgets the range, because the source has changed.
   * @param loaded those of these rows that the source includes are shown until it returns some
   */
  clear(loaded: readonly Row[] = []): void {
    this.#generation += 1;
    this.#queue = Promise.resolve();
    this.rows = loaded.slice(0, this.#pageRows).filter(({ key }) => this.#source.includes(key));
    this.more = true;
    this.reading = false;
    this.#first = START;
    this.#end = null;
  }

  /** Forgets the rows if they are more than the first page. @returns whether it did */
  shrink(): boolean {
    if (this.skipped === 0 && this.rows.length <= this.#pageRows) return false;
    this.clear(this.skipped === 0 ? this.rows : []);
    return true;
  }

  /** Reads the loaded rows again, or else the first page. */
  reload(): Promise<boolean> {
    return this.#enqueue((isCanceled) => this.#readAgain(isCanceled));
  }

  loadMore(): Promise<boolean> {
    const wanted = Math.min(ROWS_MAX, this.rows.length + this.#pageRows);
    // Not before the first page: the rows that `clear` has kept say nothing about how many are wanted.
    if (this.#end === null) return Promise.resolve(false);
    return this.#enqueue(async (isCanceled) => {
      if (this.more && this.rows.length < wanted) await this.#read(this.#end!, this.rows, wanted, true, isCanceled);
    });
  }

  /** Replaces the loaded rows with those that follow them, or with the first ones. */
  turnTo(where: "next" | "first"): Promise<boolean> {
    const first =
      where === "next" && this.#end !== null ? { ...this.#end, rows: this.skipped + this.rows.length } : START;
    this.clear();
    this.#first = first;
    return this.reload();
  }

  /** Brings the rows of changed keys up to date. */
  update(changed: readonly string[]): Promise<boolean> {
    return this.#enqueue(async (isCanceled) => {
      const keys = changed.filter((key) => this.#covers(key));
      if (keys.length > SINGLE_READS_MAX) return this.#readAgain(isCanceled);
      for (const key of keys) {
        const row = await this.#source.row(key);
        if (isCanceled()) return;
        this.#place(key, row);
      }
    });
  }

  #enqueue(request: (isCanceled: () => boolean) => Promise<void>): Promise<boolean> {
    const generation = this.#generation;
    const isCanceled = (): boolean => generation !== this.#generation;
    const done = this.#queue.then(async () => {
      try {
        if (!isCanceled()) await request(isCanceled);
      } catch (error) {
        if (!isCanceled()) throw error;
      } finally {
        if (!isCanceled()) this.reading = false;
      }
      return !isCanceled();
    });
    // The caller handles a failure.
    this.#queue = done.catch(() => undefined);
    return done;
  }

  #readAgain(isCanceled: () => boolean): Promise<void> {
    const wanted = Math.min(ROWS_MAX, Math.max(this.#pageRows, this.rows.length));
    return this.#read(this.#first, [], wanted, this.#end === null, isCanceled);
  }

  /** @param showsProgress false keeps the old rows until the new ones are complete */
  async #read(
    from: Omit<Position, "rows">,
    before: readonly Row[],
    wanted: number,
    showsProgress: boolean,
    isCanceled: () => boolean,
  ): Promise<void> {
    this.reading = showsProgress;
    let [end, rows] = [from, before];
    for (let isDone = false; !isDone;) {
      const page = await this.#source.page(end.after);
      if (isCanceled()) return;
      if (page.rows.length > 0) rows = [...rows, ...page.rows];
      end = { after: page.searched.last, keys: end.keys + page.searched.keys };
      isDone = !page.more || rows.length >= wanted;
      if (!isDone && !showsProgress) continue;
      this.rows = rows;
      this.more = page.more;
      this.#end = end;
    }
  }

  /** Whether a key is in the part of the range that has been read. */
  #covers(key: string): boolean {
    if (this.#end === null || !isBefore(this.#first.after, key)) return false;
    return (!this.more || !isBefore(this.#end.after, key)) && this.#source.includes(key);
  }

  #place(key: string, row: Row | null): void {
    let [low, high] = [0, this.rows.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (isBefore(this.rows[middle]!.key, key)) low = middle + 1;
      else high = middle;
    }
    const replaced = this.rows[low]?.key === key ? 1 : 0;
    if (row !== null) this.rows = this.rows.toSpliced(low, replaced, row);
    else if (replaced === 1) this.rows = this.rows.toSpliced(low, 1);
  }
}
