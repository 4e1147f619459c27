/**
 * Reads something again that keeps changing. One reading at a time, and each to its end: one that gives way to the next would never
 * be shown while changes come faster than answers. A slow one is followed by a longer pause, for the cluster has other work.
 */

/** The pause after a reading: so many times what it took. */
const REST = 3;
const REST_MS_MAX = 3000;

export class Rereading {
  readonly #read: () => Promise<void>;
  readonly #pauseMs: number;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #reads = false;
  #again = false;
  #restsUntil = 0;

  /** @param read shows its own failures. @param pauseMs at least so long changes are gathered */
  constructor(read: () => Promise<void>, pauseMs: number) {
    this.#read = read;
    this.#pauseMs = pauseMs;
  }

  /** It has changed. */
  soon(): void {
    if (this.#reads) this.#again = true;
    else this.#timer ??= setTimeout(() => this.now(), Math.max(this.#pauseMs, this.#restsUntil - performance.now()));
  }

  /** At once, unless a reading is under way. */
  now(): void {
    if (this.#reads) return this.soon();
    this.stop();
    this.#reads = true;
    const begun = performance.now();
    void this.#read().finally(() => {
      this.#reads = false;
      const ended = performance.now();
      this.#restsUntil = ended + Math.min(REST_MS_MAX, REST * (ended - begun));
      if (this.#again) this.soon();
    });
  }

  /** No more readings begin until it is asked again. */
  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#again = false;
  }
}
