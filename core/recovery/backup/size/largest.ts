/** Keeps the largest of many items, without sorting them all. */
export class Largest<T> {
  private readonly kept: { readonly weight: number; readonly item: T }[] = [];
  private floor = -Infinity;

  constructor(private readonly count: number) {}

  /** @param create is called only if the item is among the largest so far */
  offer(weight: number, create: () => T): void {
    if (weight <= this.floor) return;
    if (this.kept.push({ weight, item: create() }) >= 2 * this.count)
      this.floor = this.trim().at(-1)?.weight ?? Infinity;
  }

  /** Largest first. */
  get items(): T[] {
    return this.trim().map(({ item }) => item);
  }

  private trim(): readonly { readonly weight: number; readonly item: T }[] {
    this.kept.sort((a, b) => b.weight - a.weight).splice(this.count);
    return this.kept;
  }
}
