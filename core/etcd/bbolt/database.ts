/**
 * Opens, creates, grows and commits a bbolt database file (bbolt db.go). The format and the write order match bbolt.
 * Unlike bbolt, it reads pages instead of mapping them, and throws BboltError on corruption instead of panicking.
 */
import type { Disk, DiskFile, HeldLock } from "../../base/platform/disk.ts";
import { BboltError, corruptionError } from "./errors.ts";
import { decodeFreelist, Freelist, spansOf } from "./freelist.ts";
import { findMeta } from "./find-meta.ts";
import { initialize, needsInitialization } from "./initialize.ts";
import type { Meta } from "./meta.ts";
import type { Page } from "./page.ts";
import { PageStore } from "./page-store.ts";
import { reachablePages, unreachedSpans } from "./reachability.ts";
import { type SealedTransaction, Transaction, type TransactionHost } from "./transaction.ts";

export interface DatabaseOptions {
  /** Takes no lock. With a concurrent writer, the data read is valid only if no new meta page was written meanwhile. */
  readonly readOnly?: boolean;
  /** With `readOnly`: takes a shared lock that excludes writers, as bbolt's read-only mode does. */
  readonly shared?: boolean;
  /** A lock on this file that the caller acquired before renaming it into place. The database releases it. */
  readonly lock?: HeldLock;
  /** Write the freelist at each commit; default false, as etcd does on Linux. */
  readonly storesFreelist?: boolean;
  /** the page size of a new file; default 4096 */
  readonly pageSize?: number;
  /** bytes of pages kept in memory; default 4 MiB */
  readonly pageCacheBytes?: number;
  /**
   * How the file grows. "step": by 16 MiB at a time, as in etcd, which maps 10 GiB. "doubling": to powers of two up to
   * 16 MiB and in steps after that, as in bbolt without a large map.
   */
  readonly growth?: "step" | "doubling";
  /** Awaited periodically during a commit to yield to the event loop; default: never. */
  readonly turn?: () => Promise<void>;
}

const GROWTH_STEP = 16 * 1024 * 1024;
const DEFAULT_PAGE_SIZE = 4096;
/** The kernel caches the pages too; this cache avoids rereading and revalidating the hot ones. */
const DEFAULT_CACHE_BYTES = 4 * 1024 * 1024;
const SMALL_COMMIT_PAGES = 32;
/** The maximum number of buffers per write. */
const WRITE_GROUP = 256;

export class Database {
  private readonly readers = new Map<number, number>();
  private writer: Transaction | undefined;
  private failure: unknown;
  private closing: Promise<void> | undefined;
  private whenIdle: (() => void) | undefined;

  private constructor(
    readonly path: string,
    private readonly file: DiskFile,
    private readonly lock: HeldLock | undefined,
    private readonly store: PageStore,
    private readonly freelist: Freelist | undefined,
    private current: Meta,
    private readonly options: DatabaseOptions,
  ) {}

  /**
   * Opens the file at `path`. A missing or empty file is initialized, unless read-only.
   * @throws BboltError bbolt.invalid_database (no usable meta page), bbolt.truncated, bbolt.page_damaged,
   *   bbolt.tree_damaged, bbolt.freelist_damaged; DiskError, including EWOULDBLOCK if another process has locked the
   *   file
   */
  static async open(disk: Disk, path: string, options: DatabaseOptions = {}): Promise<Database> {
    const { readOnly = false, shared = false } = options;
    const kind = readOnly ? (shared ? "read" : undefined) : "write";
    let { lock } = options;
    let file: DiskFile | undefined;
    try {
      // Lock before opening: the previous lock holder may have replaced the file.
      if (lock === undefined && kind !== undefined && (await disk.exists(path))) lock = await disk.lock(path, kind);
      file = await disk.open(path, readOnly ? "read" : "create");
      if (kind !== undefined) lock ??= await disk.lock(path, kind);
      const meta = await metaOf(file, path, options);
      // A killed writer's last meta page may not be on disk yet, and the pages of the previous commit are about to be
      // overwritten.
      if (!readOnly) await file.datasync();
      const needed = meta.hwm * meta.pageSize;
      const length = file.size();
      if (length < needed)
        throw corruptionError(
          "bbolt.truncated",
          path,
          length,
          "the file is shorter than its meta page says",
          `${needed} bytes`,
          `${length} bytes`,
        );
      const store = new PageStore(file, path, meta.pageSize, options.pageCacheBytes ?? DEFAULT_CACHE_BYTES);
      const freelist = options.readOnly === true ? undefined : await loadFreelist(file, store, path, meta);
      const database = new Database(path, file, lock, store, freelist, meta, options);
      // A program that supports only stored freelists must be able to open the file later.
      if (options.storesFreelist === true && freelist !== undefined && meta.freelist === undefined)
        await database.beginWrite().commit();
      return database;
    } catch (error) {
      await lock?.release();
      await file?.close();
      throw error;
    }
  }

  get readOnly(): boolean {
    return this.freelist === undefined;
  }

  get pageSize(): number {
    return this.current.pageSize;
  }

  /** The meta of the last commit. */
  get meta(): Meta {
    return this.current;
  }

  /** Counts of free pages, and of pages that become free once no reader sees them; zero when read-only. */
  get freePages(): { readonly free: number; readonly pending: number } {
    return { free: this.freelist?.freeCount ?? 0, pending: this.freelist?.pendingCount ?? 0 };
  }

  /** Whether a page is free or pending; undefined when read-only, because no freelist is loaded. */
  isFree(id: number): boolean | undefined {
    return this.freelist?.has(id);
  }

  /** The pages in the stored freelist; undefined if none is stored, as with etcd on Linux. @throws BboltError */
  storedFreePages(): number[] | undefined {
    return storedFreePages(this.store, this.current);
  }

  /** The number of pages, including overflow, that the page at `id` occupies. It may be of any type. */
  pagesOf(id: number): number {
    return this.store.pagesOf(id, this.current.hwm);
  }

  /** For copying the file; valid while a read transaction holds its pages. */
  get diskFile(): DiskFile {
    return this.file;
  }

  /** A snapshot of the last commit. The caller must close it with `rollback()`. */
  beginRead(): Transaction {
    this.mustBeOpen();
    const { current } = this;
    this.readers.set(current.txid, (this.readers.get(current.txid) ?? 0) + 1);
    return new Transaction(this.hostFor(), current, false);
  }

  /** @throws BboltError bbolt.busy while another write transaction is open, bbolt.read_only, bbolt.failed */
  beginWrite(): Transaction {
    this.mustBeOpen();
    if (this.freelist === undefined)
      throw new BboltError("bbolt.read_only", "database is in read-only mode", { path: this.path });
    if (this.failure !== undefined) {
      const message = `${this.path} rejects writes because a commit failed`;
      throw new BboltError("bbolt.failed", message, { path: this.path }, { cause: this.failure });
    }
    if (this.writer !== undefined)
      throw new BboltError("bbolt.busy", `${this.path} has a write transaction open`, { path: this.path });
    this.freelist.release(this.readers.keys(), this.current.txid);
    this.writer = new Transaction(this.hostFor(), this.current, true);
    return this.writer;
  }

  /** Waits for open transactions, then closes the file. No new transaction can begin. */
  close(): Promise<void> {
    this.closing ??= this.closeWhenIdle();
    return this.closing;
  }

  private async closeWhenIdle(): Promise<void> {
    if (this.writer !== undefined || this.readers.size > 0)
      await new Promise<void>((resolve) => (this.whenIdle = resolve));
    // Unlock first: closing a replaced file frees its inode, and a new file may reuse the inode number and so inherit
    // the lock.
    await this.lock?.release();
    await this.file.close();
  }

  private mustBeOpen(): void {
    if (this.closing !== undefined) throw new BboltError("bbolt.closed", "database not open", { path: this.path });
  }

  private hostFor(): TransactionHost {
    return {
      store: this.store,
      freelist: this.freelist ?? noFreelist,
      storesFreelist: this.options.storesFreelist === true,
      turn: this.options.turn,
      write: (sealed) => this.write(sealed),
      ended: (transaction) => this.ended(transaction),
    };
  }

  private ended(transaction: Transaction): void {
    if (transaction.writable) this.writer = undefined;
    else {
      const left = (this.readers.get(transaction.txid) as number) - 1;
      if (left === 0) this.readers.delete(transaction.txid);
      else this.readers.set(transaction.txid, left);
    }
    if (this.writer === undefined && this.readers.size === 0) this.whenIdle?.();
  }

  private async write(sealed: SealedTransaction): Promise<void> {
    const { file } = this;
    const { meta, metaPage } = sealed;
    try {
      if (meta.hwm > this.current.hwm) await this.grow((meta.hwm + 1) * meta.pageSize);
      if (sealed.freelist !== undefined) await file.write([sealed.freelist.data], sealed.freelist.id * meta.pageSize);
      await this.writePages(sealed.pages);
      await file.datasync();
      await file.write([metaPage], (meta.txid % 2) * meta.pageSize);
      await file.datasync();
    } catch (error) {
      this.failure = error;
      throw error;
    }
    this.current = meta;
  }

  /**
   * Writes pages in order, adjacent ones in a single write. No reader requests them before the commit completes, so
   * they can be cached right away. Leaves of a large commit are not cached: they would evict hot pages and then stay in
   * memory until a full garbage collection.
   */
  private async writePages(unordered: readonly Page[]): Promise<void> {
    const pages = unordered.toSorted((a, b) => a.id - b.id);
    for (let first = 0; first < pages.length;) {
      const { id } = pages[first] as Page;
      const group: Buffer[] = [];
      let next = first;
      for (let end = id; next < pages.length && group.length < WRITE_GROUP; next++) {
        const page = pages[next] as Page;
        if (page.id !== end) break;
        group.push(page.data);
        end += page.overflow + 1;
        if (page.leaf && pages.length > SMALL_COMMIT_PAGES) this.store.drop(page.id);
        else this.store.put(page);
      }
      await this.file.write(group, id * this.pageSize);
      first = next;
    }
  }

  /**
   * Grows the file by more than is needed, so that few commits change its length. The new length is synced before use.
   */
  private async grow(needed: number): Promise<void> {
    if (needed <= this.file.size()) return;
    let length = needed + GROWTH_STEP;
    if (this.options.growth === "doubling") {
      let power = 32 * 1024;
      while (power < needed) power *= 2;
      if (power <= GROWTH_STEP) length = power;
    }
    await this.file.allocate(length);
    await this.file.datasync();
  }
}

/** A placeholder for read-only databases, which never use it. */
const noFreelist = new Freelist([]);

/** The current meta. A new or partially initialized file is initialized first. */
async function metaOf(file: DiskFile, path: string, options: DatabaseOptions): Promise<Meta> {
  const pageSize = options.pageSize ?? DEFAULT_PAGE_SIZE;
  if (options.readOnly === true) return findMeta(file, path);
  // Its meta pages may be intact while the pages they refer to are missing.
  if (await needsInitialization(file, pageSize)) await initialize(file, pageSize);
  return findMeta(file, path);
}

function storedFreePages(store: PageStore, { freelist, hwm, pageSize }: Meta): number[] | undefined {
  return freelist === undefined
    ? undefined
    : decodeFreelist(store.readWhole(freelist, hwm), freelist, hwm, store.path, freelist * pageSize);
}

async function loadFreelist(file: DiskFile, store: PageStore, path: string, meta: Meta): Promise<Freelist> {
  const stored = storedFreePages(store, meta);
  return new Freelist(
    stored === undefined ? unreachedSpans(await reachablePages(file, path, meta), meta.hwm) : spansOf(stored),
  );
}
