/**
 * A histogram of latencies in nanoseconds. As in fio, each bucket is 1/64 of its value wide, because a run may have
 * millions of samples.
 */

export const PERCENTILES = [1, 5, 10, 20, 30, 40, 50, 60, 70, 80, 90, 95, 99, 99.5, 99.9, 99.95, 99.99] as const;

export class Latencies {
  count = 0;
  min = 0;
  max = 0;
  mean = 0;
  private squares = 0;
  private readonly buckets = new Map<number, number>();

  add(nanos: number): void {
    this.min = this.count++ === 0 ? nanos : Math.min(this.min, nanos);
    this.max = Math.max(this.max, nanos);
    const away = nanos - this.mean;
    this.mean += away / this.count;
    this.squares += away * (nanos - this.mean);
    const width = 2 ** Math.max(0, Math.floor(Math.log2(nanos)) - 6);
    const middle = Math.floor((Math.floor(nanos / width) + 0.5) * width);
    this.buckets.set(middle, (this.buckets.get(middle) ?? 0) + 1);
  }

  get deviation(): number {
    return this.count < 2 ? 0 : Math.sqrt(this.squares / (this.count - 1));
  }

  /** The latency at this percentile. */
  percentile(percent: number): number {
    let seen = 0;
    return (
      [...this.buckets]
        .sort(([a], [b]) => a - b)
        .find(([, count]) => (seen += count) >= (this.count * percent) / 100)?.[0] ?? 0
    );
  }
}
