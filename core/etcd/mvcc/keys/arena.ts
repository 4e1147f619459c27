/**
 * An allocator for memory that the garbage collector does not scan: blocks of 8-byte cells in one buffer that doubles
 * when full. Millions of keys as objects would make every collection slow, and let the heap grow to several times their
 * size between collections. Freed blocks are reused for the same size class; the buffer never shrinks.
 */

/** The index of a block's first cell. */
export type Address = number;
/** The null address. */
export const NONE: Address = 0;

const FIRST_CELLS = 512;
/** Larger blocks are rounded up to powers of two, to keep the number of size classes small. */
const EXACT_CELLS_MAX = 32;

const classOf = (cells: number): number =>
  cells <= EXACT_CELLS_MAX ? cells : EXACT_CELLS_MAX + 32 - Math.clz32(cells - 1);
const cellsOf = (sizeClass: number): number =>
  sizeClass <= EXACT_CELLS_MAX ? sizeClass : 2 ** (sizeClass - EXACT_CELLS_MAX);

export class Arena {
  /** Views of the whole buffer. `take` may replace them. */
  bytes = Buffer.alloc(8 * FIRST_CELLS);
  words = new Uint32Array(this.bytes.buffer);
  numbers = new Float64Array(this.bytes.buffer);
  bigints = new BigInt64Array(this.bytes.buffer);
  view = new DataView(this.bytes.buffer);
  private top = 1;
  /** the head of each size class's free list, which is linked through the first word of each block */
  private readonly givenBack = new Uint32Array(EXACT_CELLS_MAX + 32);

  /** @returns an uninitialized block */
  take(cells: number): Address {
    const sizeClass = classOf(cells);
    const used = this.givenBack[sizeClass]!;
    if (used !== NONE) {
      this.givenBack[sizeClass] = this.words[2 * used]!;
      return used;
    }
    const block = this.top;
    const top = block + cellsOf(sizeClass);
    while (top > this.numbers.length) this.grow();
    this.top = top;
    return block;
  }

  giveBack(block: Address, cells: number): void {
    const sizeClass = classOf(cells);
    this.words[2 * block] = this.givenBack[sizeClass]!;
    this.givenBack[sizeClass] = block;
  }

  private grow(): void {
    const bytes = Buffer.alloc(2 * this.bytes.length);
    bytes.set(this.bytes);
    this.bytes = bytes;
    this.words = new Uint32Array(bytes.buffer);
    this.numbers = new Float64Array(bytes.buffer);
    this.bigints = new BigInt64Array(bytes.buffer);
    this.view = new DataView(bytes.buffer);
  }
}
