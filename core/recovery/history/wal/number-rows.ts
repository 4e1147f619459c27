/** A table of numbers outside the garbage collector's heap. An object for each write of a WAL takes several times as much. */

const CHUNK_BITS = 12;
const CHUNK_MASK = (1 << CHUNK_BITS) - 1;

export class NumberRows {
  private readonly chunks: Float64Array[] = [];

  constructor(private readonly columns: number) {}

  /** @returns undefined if that is what was set */
  get(row: number, column: number): number | undefined {
    const value = this.chunks[row >> CHUNK_BITS]![(row & CHUNK_MASK) * this.columns + column]!;
    return Number.isNaN(value) ? undefined : value;
  }

  set(row: number, column: number, value: number | undefined): void {
    const chunk = (this.chunks[row >> CHUNK_BITS] ??= new Float64Array(this.columns << CHUNK_BITS));
    chunk[(row & CHUNK_MASK) * this.columns + column] = value ?? NaN;
  }
}
