/**
 * Pages of a bbolt file: the 16-byte header and the elements of branch and leaf pages (bbolt internal/common/page.go).
 * A page is fully validated when it is opened, so code that holds a `Page` needs no further checks.
 */
import { alignedBuffer, compareRanges, getUint64, wordsOf } from "./bytes.ts";
import { type BboltError, corruptionError } from "./errors.ts";

export const PAGE_HEADER_BYTES = 16;
/** Branch and leaf elements have the same size. */
export const ELEMENT_BYTES = 16;
export const pageFlags = { branch: 0x01, leaf: 0x02, meta: 0x04, freelist: 0x10 } as const;
/** Flag of a leaf element whose value is a bucket. */
export const BUCKET_FLAG = 0x01;
export const LARGEST_KEY_BYTES = 32768;
export const LARGEST_VALUE_BYTES = 0x7ffffffe;
/** bbolt keeps the count in 16 bits and refuses to write 0xffff. */
export const LARGEST_COUNT = 0xfffe;
/** Every level at least doubles the page count, so only a cycle can make a tree deeper than this. */
export const DEEPEST_TREE = 64;

export interface PageHeader {
  readonly id: number;
  readonly flags: number;
  readonly count: number;
  /** the number of additional pages that belong to this one */
  readonly overflow: number;
}

export function readPageHeader(bytes: Buffer, at = 0): PageHeader {
  const high = bytes.readUInt32LE(at + 4);
  return {
    id: high > 0x1fffff ? Infinity : high * 0x1_0000_0000 + bytes.readUInt32LE(at),
    flags: bytes.readUInt16LE(at + 8),
    count: bytes.readUInt16LE(at + 10),
    overflow: bytes.readUInt32LE(at + 12),
  };
}

export function writePageHeader(bytes: Buffer, header: PageHeader): void {
  bytes.writeUInt32LE(header.id >>> 0, 0);
  bytes.writeUInt32LE(Math.floor(header.id / 0x1_0000_0000), 4);
  bytes.writeUInt16LE(header.flags, 8);
  bytes.writeUInt16LE(header.count, 10);
  bytes.writeUInt32LE(header.overflow, 12);
}

/** A page's type as bbolt names it. */
export function pageTypeName(flags: number): string {
  for (const name of ["branch", "leaf", "meta", "freelist"] as const) if (flags === pageFlags[name]) return name;
  return `unknown<${flags.toString(16).padStart(2, "0")}>`;
}

/** A tree node as a cursor sees it: a page from the file, or a node that a write transaction has loaded. */
export interface Block {
  readonly leaf: boolean;
  readonly count: number;
  /** Index of `key`, or the complement (~) of its insertion point. */
  search(key: Uint8Array): number;
  keyAt(index: number): Buffer;
  /** leaf only */
  valueAt(index: number): Buffer;
  /** leaf only */
  flagsAt(index: number): number;
  /** branch only: page number of the child */
  pgidAt(index: number): number;
}

/** An immutable, validated branch or leaf page, including its header and overflow pages. */
export class Page implements Block {
  private readonly words: Uint32Array;
  /** For the page cache: whether it was used since the clock hand last passed. */
  used = false;

  /** @param data aligned, checked by `openPage` or made by `Node.encode` */
  constructor(
    readonly id: number,
    readonly leaf: boolean,
    readonly count: number,
    readonly overflow: number,
    readonly data: Buffer,
  ) {
    this.words = wordsOf(data);
  }

  search(key: Uint8Array): number {
    const { data, words } = this;
    const positionWord = this.leaf ? 5 : 4;
    let low = 0;
    let high = this.count - 1;
    while (low <= high) {
      const middle = (low + high) >>> 1;
      const start = 16 + 16 * middle + (words[4 * middle + positionWord] as number);
      const order = compareRanges(
        data,
        start,
        start + (words[4 * middle + positionWord + 1] as number),
        key,
        0,
        key.length,
      );
      if (order === 0) return middle;
      if (order < 0) low = middle + 1;
      else high = middle - 1;
    }
    return ~low;
  }

  keyAt(index: number): Buffer {
    const start = this.keyStartAt(index);
    return this.data.subarray(start, start + this.keySizeAt(index));
  }

  valueAt(index: number): Buffer {
    const start = this.keyStartAt(index) + this.keySizeAt(index);
    return this.data.subarray(start, start + this.valueSizeAt(index));
  }

  /** Leaf only: each key followed by its value, without gaps. */
  pairBytes(): Buffer {
    const last = this.count - 1;
    if (last < 0) return this.data.subarray(0, 0);
    return this.data.subarray(
      this.keyStartAt(0),
      this.keyStartAt(last) + this.keySizeAt(last) + this.valueSizeAt(last),
    );
  }

  /** Offset of the key in `data`. */
  keyStartAt(index: number): number {
    return 16 + 16 * index + (this.words[4 * index + (this.leaf ? 5 : 4)] as number);
  }

  keySizeAt(index: number): number {
    return this.words[4 * index + (this.leaf ? 6 : 5)] as number;
  }

  /** leaf only; the value follows the key */
  valueSizeAt(index: number): number {
    return this.words[4 * index + 7] as number;
  }

  flagsAt(index: number): number {
    return this.words[4 * index + 4] as number;
  }

  pgidAt(index: number): number {
    return getUint64(this.words, 4 * index + 6);
  }
}

/** The location of a page, for error messages. */
export interface PageOrigin {
  readonly path: string;
  /** the file offset of the page */
  readonly offset: number;
}

/**
 * Validates and opens a branch or leaf page.
 * @param data the whole page with its overflow pages, aligned
 * @param id the page ID expected in the header; 0 for the page image inside an inline bucket
 * @throws BboltError bbolt.page_damaged
 */
export function openPage(data: Buffer, id: number, origin: PageOrigin): Page {
  const header = readPageHeader(data);
  if (header.id !== id) throw refused(origin, 0, `page ${id} has the wrong page ID`, id, header.id);
  const leaf = header.flags === pageFlags.leaf;
  if (!leaf && header.flags !== pageFlags.branch)
    throw refused(origin, 8, `page ${id} is of the wrong type`, "branch or leaf", pageTypeName(header.flags));
  if (!leaf && header.count === 0) throw refused(origin, 10, `branch page ${id} has no children`, "at least 1", 0);
  checkElements(data, id, leaf, header.count, origin);
  return new Page(id, leaf, header.count, header.overflow, data);
}

function refused(
  origin: PageOrigin,
  at: number,
  what: string,
  expected: string | number,
  found: string | number,
): BboltError {
  return corruptionError("bbolt.page_damaged", origin.path, origin.offset + at, what, expected, found);
}

/** Checks that elements are laid out as bbolt writes them: in order, without gaps, inside the page, keys ascending. */
function checkElements(data: Buffer, id: number, leaf: boolean, count: number, origin: PageOrigin): void {
  const words = wordsOf(data);
  const length = data.length;
  let expected = PAGE_HEADER_BYTES + ELEMENT_BYTES * count;
  if (expected > length)
    throw refused(origin, 10, `page ${id} has more elements than fit`, `at most ${(length >>> 4) - 1}`, count);
  let previousStart = 0;
  let previousEnd = 0;
  for (let index = 0; index < count; index++) {
    const at = 4 + 4 * index;
    const element = 16 + 16 * index;
    const start = element + (words[leaf ? at + 1 : at] as number);
    const keySize = words[leaf ? at + 2 : at + 1] as number;
    const keyEnd = start + keySize;
    const end = leaf ? keyEnd + (words[at + 3] as number) : keyEnd;
    if (start !== expected)
      throw refused(origin, element, `element ${index} of page ${id} starts at the wrong offset`, expected, start);
    if (keySize === 0 || keySize > LARGEST_KEY_BYTES)
      throw refused(
        origin,
        element,
        `key length in element ${index} of page ${id}`,
        `1..${LARGEST_KEY_BYTES}`,
        keySize,
      );
    if (end > length)
      throw refused(
        origin,
        element,
        `element ${index} of page ${id} extends beyond the page`,
        `at most ${length}`,
        end,
      );
    if (leaf && (words[at] as number) > BUCKET_FLAG)
      throw refused(origin, element, `flags in element ${index} of page ${id}`, "0 or 1", words[at] as number);
    if (index > 0 && compareRanges(data, previousStart, previousEnd, data, start, keyEnd) >= 0) {
      const before = data.toString("hex", previousStart, previousEnd);
      const what = `keys of page ${id} are out of order at element ${index}`;
      throw refused(origin, start, what, `more than ${before}`, data.toString("hex", start, keyEnd));
    }
    previousStart = start;
    previousEnd = keyEnd;
    expected = end;
  }
}

/** An aligned copy for `openPage`. A page image inside a value can start at any offset. */
export function alignedCopy(bytes: Buffer): Buffer {
  const copy = alignedBuffer(bytes.length);
  bytes.copy(copy);
  return copy;
}
