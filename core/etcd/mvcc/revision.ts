/**
 * Encodes revisions as keys of the `key` bucket: 8 bytes main, `_`, 8 bytes sub, big-endian, plus `t` for a tombstone
 * (etcd server/storage/mvcc/revision.go). `main` counts transactions, and `sub` counts the changes within one.
 */

/** 17 bytes; a tombstone's key is one longer. */
export const REVISION_BYTES = 17;
const UNDERSCORE = 0x5f;
const TOMBSTONE = 0x74;
const TWO_32 = 4294967296;

/**
 * Writes a record's key at `offset`.
 * @returns bytes written, 17 or 18
 */
export function writeRevision(target: Buffer, offset: number, main: number, sub: number, dead: boolean): number {
  writeUint64(target, offset, main);
  target[offset + 8] = UNDERSCORE;
  writeUint64(target, offset + 9, sub);
  if (!dead) return REVISION_BYTES;
  target[offset + REVISION_BYTES] = TOMBSTONE;
  return REVISION_BYTES + 1;
}

/** Encodes a record's key into a new buffer. */
export function encodeRevision(main: number, sub: number, dead = false): Buffer {
  const buffer = Buffer.allocUnsafe(dead ? REVISION_BYTES + 1 : REVISION_BYTES);
  writeRevision(buffer, 0, main, sub, dead);
  return buffer;
}

/** These three functions take a record's key, or a larger buffer and the key's offsets in it. */
export function mainOf(key: Buffer, start = 0): number {
  return readUint64(key, start);
}

export function subOf(key: Buffer, start = 0): number {
  return readUint64(key, start + 9);
}

export function isTombstone(key: Buffer, start = 0, end = key.length): boolean {
  return end - start === REVISION_BYTES + 1 && key[end - 1] === TOMBSTONE;
}

/** Whether the key is a well-formed revision whose parts are safe integers. */
export function isRevision(key: Buffer, start = 0, end = key.length): boolean {
  const sane = (end - start === REVISION_BYTES || isTombstone(key, start, end)) && key[start + 8] === UNDERSCORE;
  return sane && Number.isSafeInteger(mainOf(key, start)) && Number.isSafeInteger(subOf(key, start));
}

function writeUint64(target: Buffer, offset: number, value: number): void {
  const high = value > 0xffffffff ? Math.floor(value / TWO_32) : 0;
  target[offset] = high >>> 24;
  target[offset + 1] = high >>> 16;
  target[offset + 2] = high >>> 8;
  target[offset + 3] = high;
  const low = value >>> 0;
  target[offset + 4] = low >>> 24;
  target[offset + 5] = low >>> 16;
  target[offset + 6] = low >>> 8;
  target[offset + 7] = low;
}

function readUint64(source: Buffer, offset: number): number {
  return readUint32(source, offset) * TWO_32 + readUint32(source, offset + 4);
}

function readUint32(source: Buffer, offset: number): number {
  return (
    ((source[offset]! << 24) | (source[offset + 1]! << 16) | (source[offset + 2]! << 8) | source[offset + 3]!) >>> 0
  );
}

/** Packs a revision into one number, for sets and sorting. Exact while sub < 4096 and main < 2^41. */
const SUBS = 4096;
const MAINS = 2 ** 41;

export function packRevision(main: number, sub: number): number | undefined {
  return sub < SUBS && main < MAINS ? main * SUBS + sub : undefined;
}

export function unpackMain(packed: number): number {
  return Math.floor(packed / SUBS);
}

export function unpackSub(packed: number): number {
  return packed % SUBS;
}

/** A set of revisions; those too large to pack are kept as text. */
export class RevisionSet {
  private readonly packed = new Set<number>();
  private readonly spelled = new Set<string>();

  get size(): number {
    return this.packed.size + this.spelled.size;
  }

  add(main: number, sub: number): void {
    const packed = packRevision(main, sub);
    if (packed === undefined) this.spelled.add(`${main}/${sub}`);
    else this.packed.add(packed);
  }

  has(main: number, sub: number): boolean {
    const packed = packRevision(main, sub);
    return packed === undefined ? this.spelled.has(`${main}/${sub}`) : this.packed.has(packed);
  }
}
