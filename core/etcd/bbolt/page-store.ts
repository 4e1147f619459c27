/**
 * Reads the pages of one file through a bounded cache. Node has no mmap, so a page is fetched with one blocking 4 KiB
 * read, which the kernel serves from its page cache. It then stays here until it is evicted (clock algorithm). A page
 * does not change while an open snapshot includes it; pages written by a commit replace cached pages with the same ID.
 */
import type { DiskFile } from "../../base/platform/disk.ts";
import { alignedBuffer, type ScratchBuffer } from "./bytes.ts";
import { corruptionError } from "./errors.ts";
import { openPage, type Page, PAGE_HEADER_BYTES, readPageHeader } from "./page.ts";

export class PageStore {
  private readonly cached = new Map<number, Page>();
  /** the ring of the clock algorithm; undefined where a page was dropped */
  private readonly ring: (Page | undefined)[] = [];
  private hand = 0;
  private cachedBytes = 0;

  /** @param cacheBytes the cache limit, which is exceeded by one page while that page is added */
  constructor(
    readonly file: DiskFile,
    readonly path: string,
    readonly pageSize: number,
    private readonly cacheBytes: number,
  ) {}

  /**
   * @param hwm the high water mark of the caller's snapshot
   * @throws BboltError bbolt.page_damaged, bbolt.tree_damaged; DiskError
   */
  get(id: number, hwm: number): Page {
    const known = this.cached.get(id);
    if (known !== undefined && id + known.overflow < hwm) {
      known.used = true;
      return known;
    }
    const page = this.read(id, hwm);
    this.put(page);
    return page;
  }

  /** Like `get`, but bypasses the cache. A page in `scratch` is valid until that is used again. */
  read(id: number, hwm: number, scratch?: ScratchBuffer): Page {
    return openPage(this.readWhole(id, hwm, scratch), id, { path: this.path, offset: id * this.pageSize });
  }

  /** Caches a page, replacing the one with the same ID. */
  put(page: Page): void {
    this.drop(page.id);
    // A new page must be used again to survive eviction, so a long scan does not evict the branch pages.
    page.used = false;
    this.cached.set(page.id, page);
    this.cachedBytes += page.data.length;
    if (this.cachedBytes > this.cacheBytes) this.evict(page);
    else this.ring.push(page);
    // A database that fits in the cache never evicts, so the ring would keep every page that a commit has replaced.
    if (this.ring.length > 2 * this.cached.size) this.compact();
  }

  drop(id: number): void {
    const old = this.cached.get(id);
    if (old === undefined) return;
    this.cached.delete(id);
    this.cachedBytes -= old.data.length;
  }

  /** The bytes of a page of any type, with its overflow pages. Only the header's bounds are checked. */
  readWhole(id: number, hwm: number, scratch?: ScratchBuffer): Buffer {
    this.mustExist(id, 1, hwm);
    const first = scratch?.take(this.pageSize) ?? alignedBuffer(this.pageSize);
    this.fill(first, id);
    const { overflow } = readPageHeader(first);
    if (overflow === 0) return first;
    this.mustExist(id, overflow + 1, hwm);
    const length = (overflow + 1) * this.pageSize;
    const whole = scratch?.take(length) ?? alignedBuffer(length);
    whole.set(first);
    this.fill(whole.subarray(this.pageSize), id + 1);
    return whole;
  }

  /** The number of pages that the page at `id` occupies, including overflow pages. */
  pagesOf(id: number, hwm: number): number {
    this.mustExist(id, 1, hwm);
    const header = alignedBuffer(PAGE_HEADER_BYTES);
    this.fill(header, id);
    const { overflow } = readPageHeader(header);
    this.mustExist(id, overflow + 1, hwm);
    return overflow + 1;
  }

  /** @throws BboltError bbolt.tree_damaged if a reference points outside the snapshot */
  mustExist(id: number, pages: number, hwm: number): void {
    if (id >= 2 && id + pages <= hwm) return;
    const found = pages === 1 ? String(id) : `${id}..${id + pages - 1}`;
    const what = "reference to a page outside the database";
    throw corruptionError("bbolt.tree_damaged", this.path, id * this.pageSize, what, `2..${hwm - 1}`, found);
  }

  private fill(target: Buffer, id: number): void {
    const offset = id * this.pageSize;
    const count = this.file.readSync(target, offset);
    if (count < target.length)
      throw corruptionError(
        "bbolt.truncated",
        this.path,
        offset,
        `page ${id} is truncated`,
        `${target.length} bytes`,
        `${count} bytes`,
      );
  }

  /** Evicts pages until the cache is within its limit; `incoming` takes the slot of the last evicted page. */
  private evict(incoming: Page): void {
    const { ring } = this;
    let place = -1;
    while (this.cachedBytes > this.cacheBytes && this.cached.size > 1) {
      if (this.hand >= ring.length) {
        this.compact();
        if (ring.length === 0) break;
        place = -1;
      }
      const candidate = ring[this.hand];
      if (candidate === undefined || this.cached.get(candidate.id) !== candidate) {
        ring[this.hand] = undefined;
        place = this.hand;
      } else if (candidate.used) candidate.used = false;
      else {
        this.drop(candidate.id);
        ring[this.hand] = undefined;
        place = this.hand;
      }
      this.hand++;
    }
    if (place >= 0) ring[place] = incoming;
    else ring.push(incoming);
  }

  /** Closes the gaps that dropped pages left in the ring. */
  private compact(): void {
    let kept = 0;
    for (const page of this.ring) if (page !== undefined && this.cached.get(page.id) === page) this.ring[kept++] = page;
    this.ring.length = kept;
    this.hand = 0;
  }
}
