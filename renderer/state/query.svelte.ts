/** A request that changes other state after an `await` calls `signal.throwIfAborted()` first. */
type Request<T> = (signal: AbortSignal) => Promise<T>;

interface Schedule {
  /** The pause after each reply. */
  readonly everyMs: number;
  /** The delay of the first request. */
  readonly afterMs?: number;
  readonly times?: number;
}

/** The reply to a command that may be sent again with other arguments. Only the last request counts. */
export class Query<T> {
  value = $state.raw<T | null>(null);
  busy = $state(false);
  failure = $state("");
  /** The failure is the result of the user's Cancel. */
  canceled = $state(false);
  #latest: AbortController | undefined;

  /** The previous value stays until the reply arrives, so that the view does not flicker. */
  run(request: Request<T>): Promise<void> {
    this.failure = "";
    return this.refresh(request);
  }

  /** Like `run`, but the previous failure stays until the reply arrives too. */
  async refresh(request: Request<T>): Promise<void> {
    this.#latest?.abort();
    const { signal } = (this.#latest = new AbortController());
    this.busy = true;
    try {
      const value = await request(signal);
      if (signal.aborted) return;
      this.value = value;
      this.failure = "";
    } catch (error) {
      if (signal.aborted) return;
      this.value = null;
      this.failure = error instanceof Error ? error.message : String(error);
      this.canceled = error instanceof Error && "code" in error && error.code === "canceled";
    }
    this.busy = false;
  }

  /** Refreshes repeatedly while the window is visible, until the returned function is called. */
  poll(request: Request<T>, { everyMs, afterMs = 0, times = Infinity }: Schedule): () => void {
    let left = times;
    const stopped = new AbortController();
    const next = async (): Promise<void> => {
      if (document.hidden)
        return document.addEventListener("visibilitychange", () => void next(), { once: true, signal: stopped.signal });
      left -= 1;
      await this.refresh(request);
      if (left > 0) timer = setTimeout(() => void next(), everyMs);
    };
    let timer = setTimeout(() => void next(), afterMs);
    return () => {
      left = 0;
      stopped.abort();
      clearTimeout(timer);
      this.abort();
    };
  }

  /** Discards any outstanding reply. */
  abort(): void {
    this.#latest?.abort();
    this.busy = false;
  }

  /** Discards the value and any outstanding reply. */
  clear(): void {
    this.abort();
    this.value = null;
    this.failure = "";
  }
}
