/**
 * Memory that the collector need not look into: blocks of cells of eight bytes, in one buffer that doubles when it is full. Millions of keys as
 * objects would make every collection long, and let the heap grow to several times their size between two of them.
 * What is given back serves later blocks of its size; the buffer does not shrink.
 */

/** The number of a block's first cell. */
export type Address = number;
/** No block is there. */
export const NONE: Address = 0;

const FIRST_CELLS = 512;
/** Larger blocks come in powers of two, so that there are few sizes to keep apart. */
const EXACT_CELLS_MAX = 32;

const classOf = (cells: number): number =>
  cells <= EXACT_CELLS_MAX ? cells : EXACT_CELLS_MAX + 32 - Math.clz32(cells - 1);
const cellsOf = (sizeClass: number): number =>
  sizeClass <= EXACT_CELLS_MAX ? sizeClass : 2 ** (sizeClass - EXACT_CELLS_MAX);

export class Arena {
  /** Views of all of it. `take` may put others in their place. */
  bytes = Buffer.alloc(8 * FIRST_CELLS);
  words = new Uint32Array(this.bytes.buffer);
  numbers = new Float64Array(this.bytes.buffer);
  bigints = new BigInt64Array(this.bytes.buffer);
  view = new DataView(this.bytes.buffer);
  private top = 1;
  /** by class of size, the first of a list that runs through the blocks' first words */
  private readonly givenBack = new Uint32Array(EXACT_CELLS_MAX + 32);

  /** @returns a block that holds anything */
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
