/**
 * Throttles the reloading of data that keeps changing. Reads run one at a time and to completion: if a new read
 * canceled the last, nothing would be shown while changes arrive faster than responses. A slow read is followed by a
 * longer pause, to limit the load on the cluster.
 */

/** The pause after a read, as a multiple of its duration. */
const REST = 3;
const REST_MS_MAX = 3000;

export class ThrottledReload {
  readonly #read: () => Promise<void>;
  readonly #pauseMs: number;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #reads = false;
  #again = false;
  #restsUntil = 0;

  /**
   * @param read reports its own failures
   * @param pauseMs the minimum time for which changes are batched
   */
  constructor(read: () => Promise<void>, pauseMs: number) {
    this.#read = read;
    this.#pauseMs = pauseMs;
  }

  /** Schedules a read, because the data has changed. */
  soon(): void {
    if (this.#reads) this.#again = true;
    else this.#timer ??= setTimeout(() => this.now(), Math.max(this.#pauseMs, this.#restsUntil - performance.now()));
  }

  /** Reads immediately or, if a read is in progress, after that one. */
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

  /** Cancels the scheduled read. */
  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#again = false;
  }
}
