/** `rand` and `srand`. The same seed produces the same sequence. */
export class Random {
  private seed = 0;
  private state = 0;

  constructor() {
    this.sow(Date.now() / 1000);
  }

  /** @returns the previous seed */
  sow(seed: number): number {
    const before = this.seed;
    this.seed = seed;
    this.state = Math.trunc(seed) ^ 0x9e3779b9;
    return before;
  }

  /** From 0 up to, but not including, 1. Mulberry32. */
  next(): number {
    this.state = (this.state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.state ^ (this.state >>> 15), 1 | this.state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  }
}
