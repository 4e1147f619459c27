/** A short hash of all events, in order: identical runs have the same digest. */
export class Digest {
  private high = 0x811c9dc5;
  private low = 0x9e3779b9;

  add(...values: readonly number[]): void {
    for (const value of values) {
      this.mix(Math.trunc(value * 1000));
    }
  }

  addText(text: string): void {
    for (let at = 0; at < text.length; at++) this.mix(text.charCodeAt(at));
  }

  get text(): string {
    return [this.high, this.low].map((half) => (half >>> 0).toString(16).padStart(8, "0")).join("");
  }

  private mix(value: number): void {
    this.high = Math.imul(this.high ^ value, 0x01000193);
    this.low = Math.imul((this.low << 5) ^ (this.low >>> 27) ^ value, 0x85ebca6b);
  }
}
