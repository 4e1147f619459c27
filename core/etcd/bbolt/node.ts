/**
 * A node is a page that a write transaction has loaded into memory to modify it. It is written to a new page at commit
 * (bbolt node.go). A branch node references its loaded children; there is no other index of nodes.
 */
import { alignedBuffer, compareRanges, setUint64, wordsOf } from "./bytes.ts";
import { BboltError } from "./errors.ts";
import {
  type Block,
  ELEMENT_BYTES,
  LARGEST_COUNT,
  Page,
  pageFlags,
  PAGE_HEADER_BYTES,
  writePageHeader,
} from "./page.ts";

/**
 * One entry of a node. Key and value are offsets into the source page or the buffers given to `put`, not Buffer views:
 * a batch that touches thousands of leaves would otherwise allocate hundreds of thousands of views.
 */
export class Item {
  /**
   * @param valueData empty in a branch
   * @param flags in a leaf: 1 for a bucket
   * @param pgid in a branch: the child's page as last written
   * @param child in a branch: the child node, if it is loaded
   */
  constructor(
    readonly keyData: Buffer,
    readonly keyStart: number,
    readonly keyEnd: number,
    readonly valueData: Buffer,
    readonly valueStart: number,
    readonly valueEnd: number,
    readonly flags: number,
    readonly pgid: number,
    public child: Node | undefined,
  ) {}

  static pair(key: Buffer, value: Buffer, flags: number): Item {
    return new Item(key, 0, key.length, value, 0, value.length, flags, 0, undefined);
  }

  /** A branch entry for a page whose first entry is `first`; undefined for an empty root, which has no parent. */
  static toPage(first: Item | undefined, pgid: number): Item {
    const data = first?.keyData ?? nothing;
    return new Item(data, first?.keyStart ?? 0, first?.keyEnd ?? 0, nothing, 0, 0, 0, pgid, undefined);
  }

  /** Size on a page, including the element header. */
  get bytes(): number {
    return ELEMENT_BYTES + this.keyEnd - this.keyStart + this.valueEnd - this.valueStart;
  }
}

const nothing: Buffer = Buffer.alloc(0);

/** Both sides of a split keep at least this many items. */
const FEWEST_ITEMS_ON_PAGE = 2;

export class Node implements Block {
  /** Whether an item was removed since the node was loaded, so that it may need to be merged. */
  shrunk = false;

  /**
   * @param pgid the page it was read from; 0 when new or inline
   * @param pages the number of pages that it occupied
   */
  constructor(
    readonly leaf: boolean,
    public items: Item[],
    public pgid = 0,
    public pages = 0,
  ) {}

  static fromPage(page: Page): Node {
    const items: Item[] = new Array(page.count);
    const { data, leaf } = page;
    for (let index = 0; index < page.count; index++) {
      const keyStart = page.keyStartAt(index);
      const keyEnd = keyStart + page.keySizeAt(index);
      const valueEnd = leaf ? keyEnd + page.valueSizeAt(index) : keyEnd;
      const flags = leaf ? page.flagsAt(index) : 0;
      items[index] = new Item(
        data,
        keyStart,
        keyEnd,
        data,
        keyEnd,
        valueEnd,
        flags,
        leaf ? 0 : page.pgidAt(index),
        undefined,
      );
    }
    return new Node(leaf, items, page.id, page.id === 0 ? 0 : page.overflow + 1);
  }

  get count(): number {
    return this.items.length;
  }

  search(key: Uint8Array): number {
    let low = 0;
    let high = this.items.length - 1;
    // Most batches append, so check the end first.
    if (high >= 0 && this.compareAt(high, key) < 0) return ~(high + 1);
    while (low <= high) {
      const middle = (low + high) >>> 1;
      const order = this.compareAt(middle, key);
      if (order === 0) return middle;
      if (order < 0) low = middle + 1;
      else high = middle - 1;
    }
    return ~low;
  }

  keyAt(index: number): Buffer {
    const { keyData, keyStart, keyEnd } = this.items[index] as Item;
    return keyData.subarray(keyStart, keyEnd);
  }

  valueAt(index: number): Buffer {
    const { valueData, valueStart, valueEnd } = this.items[index] as Item;
    return valueData.subarray(valueStart, valueEnd);
  }

  flagsAt(index: number): number {
    return (this.items[index] as Item).flags;
  }

  pgidAt(index: number): number {
    return (this.items[index] as Item).pgid;
  }

  /** @param found the result of `search` */
  putAt(found: number, item: Item): void {
    if (found >= 0) this.items[found] = item;
    else this.insert(~found, item);
  }

  private insert(index: number, item: Item): void {
    if (index === this.items.length) this.items.push(item);
    else this.items.splice(index, 0, item);
  }

  removeAt(index: number): void {
    this.items.splice(index, 1);
    this.shrunk = true;
  }

  /** Its serialized size in bytes. */
  size(): number {
    let size = PAGE_HEADER_BYTES;
    for (const item of this.items) size += item.bytes;
    return size;
  }

  /**
   * Splits the node as bbolt does: each part fills up to `fillPercent` of a page and keeps at least two items. A node
   * with four items or fewer is not split and gets overflow pages instead.
   */
  split(pageSize: number, fillPercent: number): Node[] {
    let rest = this.size();
    if (this.items.length <= 2 * FEWEST_ITEMS_ON_PAGE || rest < pageSize) return [this];
    const threshold = Math.floor(pageSize * Math.min(Math.max(fillPercent, 0.1), 1));
    const parts: Node[] = [];
    const all = this.items;
    let first = 0;
    while (all.length - first > 2 * FEWEST_ITEMS_ON_PAGE && rest >= pageSize) {
      let size = PAGE_HEADER_BYTES;
      let end = first;
      while (end < all.length - FEWEST_ITEMS_ON_PAGE) {
        const next = (all[end] as Item).bytes;
        if (end - first >= FEWEST_ITEMS_ON_PAGE && size + next > threshold) break;
        size += next;
        end++;
      }
      // The last item examined goes to the right node even if it would fit in the left one.
      if (end === all.length - FEWEST_ITEMS_ON_PAGE) size -= (all[--end] as Item).bytes;
      parts.push(new Node(this.leaf, all.slice(first, end)));
      rest -= size - PAGE_HEADER_BYTES;
      first = end;
    }
    parts.push(new Node(this.leaf, all.slice(first)));
    return parts;
  }

  /** @param length the length of the result: whole pages, or `size()` for an inline bucket */
  encode(id: number, overflow: number, length: number): Page {
    const { items, leaf } = this;
    const count = items.length;
    if (count > LARGEST_COUNT) throw new BboltError("bbolt.tree_damaged", `inode overflow: ${count} (pgid=${id})`);
    const data = alignedBuffer(length);
    writePageHeader(data, { id, flags: leaf ? pageFlags.leaf : pageFlags.branch, count, overflow });
    const words = wordsOf(data);
    const body = PAGE_HEADER_BYTES + ELEMENT_BYTES * count;
    let at = body;
    for (let index = 0; index < count; index++) {
      const item = items[index] as Item;
      const keySize = item.keyEnd - item.keyStart;
      const valueSize = item.valueEnd - item.valueStart;
      const word = 4 + 4 * index;
      const position = at - 4 * word;
      if (leaf) {
        words[word] = item.flags;
        words[word + 1] = position;
        words[word + 2] = keySize;
        words[word + 3] = valueSize;
      } else {
        words[word] = position;
        words[word + 1] = keySize;
        setUint64(words, word + 2, item.pgid);
      }
      at += keySize + valueSize;
    }
    const copying = new RunCopy(data, body);
    for (let index = 0; index < count; index++) {
      const item = items[index] as Item;
      copying.add(item.keyData, item.keyStart, item.keyEnd);
      if (leaf) copying.add(item.valueData, item.valueStart, item.valueEnd);
    }
    data.fill(0, copying.flush());
    return new Page(id, leaf, count, overflow, data);
  }

  private compareAt(index: number, key: Uint8Array): number {
    const item = this.items[index] as Item;
    return compareRanges(item.keyData, item.keyStart, item.keyEnd, key, 0, key.length);
  }
}

/**
 * Concatenates byte ranges. Ranges that are already contiguous, as in a mostly unchanged page, are copied in one call.
 */
class RunCopy {
  private source: Buffer = nothing;
  private start = 0;
  private end = 0;

  constructor(
    private readonly target: Buffer,
    private at: number,
  ) {}

  add(source: Buffer, start: number, end: number): void {
    if (source === this.source && start === this.end) {
      this.end = end;
      return;
    }
    this.flush();
    this.source = source;
    this.start = start;
    this.end = end;
  }

  /** @returns the offset up to which the target is filled */
  flush(): number {
    if (this.end > this.start) this.source.copy(this.target, this.at, this.start, this.end);
    this.at += this.end - this.start;
    this.start = this.end;
    return this.at;
  }
}
