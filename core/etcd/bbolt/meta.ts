/**
 * Meta pages (bbolt internal/common/meta.go). There are two, written alternately. The valid one with the higher
 * transaction ID is current.
 */
import { alignedBuffer, MAX_EXACT_ID, setUint64, getUint64, wordsOf } from "./bytes.ts";
import { pageFlags, PAGE_HEADER_BYTES, writePageHeader } from "./page.ts";

export const META_MAGIC = 0xed0cdaed;
const META_VERSION = 2;
/** Bytes of the meta body, after the page header; the last eight are the checksum of the others. */
export const META_BYTES = 64;

export interface Meta {
  readonly pageSize: number;
  /** page of the root bucket */
  readonly root: number;
  readonly rootSequence: number;
  /** page of the stored freelist; undefined: not stored */
  readonly freelist: number | undefined;
  /** first page number never used (bbolt's high water mark) */
  readonly hwm: number;
  readonly txid: number;
}

/** FNV-1a with 64 bits, in two halves of 32. The prime is 2^40 + 0x1b3. */
export function fnv1a64(bytes: Uint8Array): { readonly high: number; readonly low: number } {
  let high = 0xcbf29ce4;
  let low = 0x84222325;
  for (let i = 0; i < bytes.length; i++) {
    low = (low ^ (bytes[i] as number)) >>> 0;
    const product = low * 0x1b3;
    high = (Math.imul(high, 0x1b3) + Math.floor(product / 0x1_0000_0000) + (low << 8)) >>> 0;
    low = product >>> 0;
  }
  return { high, low };
}

/** A full page, ready to be written at `pageNumber` (by default 0 or 1, alternating with the transaction ID). */
export function encodeMetaPage(meta: Meta, pageNumber: number = meta.txid % 2): Buffer {
  const page = alignedBuffer(meta.pageSize).fill(0);
  writePageHeader(page, { id: pageNumber, flags: pageFlags.meta, count: 0, overflow: 0 });
  const body = page.subarray(PAGE_HEADER_BYTES, PAGE_HEADER_BYTES + META_BYTES);
  const words = wordsOf(body);
  words[0] = META_MAGIC;
  words[1] = META_VERSION;
  words[2] = meta.pageSize;
  words[3] = 0;
  setUint64(words, 4, meta.root);
  setUint64(words, 6, meta.rootSequence);
  if (meta.freelist === undefined) words.fill(0xffffffff, 8, 10);
  else setUint64(words, 8, meta.freelist);
  setUint64(words, 10, meta.hwm);
  setUint64(words, 12, meta.txid);
  const sum = fnv1a64(body.subarray(0, 56));
  words[14] = sum.low;
  words[15] = sum.high;
  return page;
}

/** Why a meta page is invalid: bbolt's message, and the details. */
export interface BadMeta {
  readonly problem: "invalid database" | "version mismatch" | "checksum error";
  readonly expected: string;
  readonly found: string;
}

const hex = (high: number, low: number): string =>
  `0x${high.toString(16).padStart(8, "0")}${low.toString(16).padStart(8, "0")}`;

/** @param page at least header and body */
export function decodeMetaPage(page: Buffer): Meta | BadMeta {
  if (page.length < PAGE_HEADER_BYTES + META_BYTES)
    return {
      problem: "invalid database",
      expected: `${PAGE_HEADER_BYTES + META_BYTES} bytes`,
      found: `${page.length} bytes`,
    };
  const body = alignedBuffer(META_BYTES);
  page.copy(body, 0, PAGE_HEADER_BYTES, PAGE_HEADER_BYTES + META_BYTES);
  const words = wordsOf(body);
  const word = (at: number): number => words[at] as number;
  if (word(0) !== META_MAGIC)
    return { problem: "invalid database", expected: hex(0, META_MAGIC), found: hex(0, word(0)) };
  if (word(1) !== META_VERSION)
    return { problem: "version mismatch", expected: String(META_VERSION), found: String(word(1)) };
  const sum = fnv1a64(body.subarray(0, 56));
  if (word(14) !== sum.low || word(15) !== sum.high)
    return { problem: "checksum error", expected: hex(sum.high, sum.low), found: hex(word(15), word(14)) };
  const stored = !(word(8) === 0xffffffff && word(9) === 0xffffffff);
  const meta: Meta = {
    pageSize: word(2),
    root: getUint64(words, 4),
    rootSequence: getUint64(words, 6),
    freelist: stored ? getUint64(words, 8) : undefined,
    hwm: getUint64(words, 10),
    txid: getUint64(words, 12),
  };
  return impossible(meta) ?? meta;
}

/** Detects values that bbolt would never write despite a valid checksum: a hand-edited file or a broken writer. */
function impossible(meta: Meta): BadMeta | undefined {
  const bad = (expected: string, found: number): BadMeta => ({
    problem: "invalid database",
    expected,
    found: String(found),
  });
  if (meta.pageSize < 1024 || meta.pageSize > 1024 << 14 || (meta.pageSize & (meta.pageSize - 1)) !== 0)
    return bad("a page size that is a power of two from 1024 to 16777216", meta.pageSize);
  if (meta.hwm < 3 || meta.hwm * meta.pageSize > MAX_EXACT_ID) return bad("a sane number of pages", meta.hwm);
  if (meta.root < 2 || meta.root >= meta.hwm) return bad(`a root page in 2..${meta.hwm - 1}`, meta.root);
  if (meta.freelist !== undefined && (meta.freelist < 2 || meta.freelist >= meta.hwm))
    return bad(`a freelist page in 2..${meta.hwm - 1}`, meta.freelist);
  if (meta.txid >= MAX_EXACT_ID) return bad("a sane transaction number", meta.txid);
  if (meta.rootSequence > MAX_EXACT_ID) return bad("a sane sequence", meta.rootSequence);
  return undefined;
}

export function isBadMeta(meta: Meta | BadMeta): meta is BadMeta {
  return "problem" in meta;
}
