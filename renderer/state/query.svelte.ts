/** The reply to a command that may be sent again with other arguments. Only the last request counts. */
export class Query<T> {
  value = $state.raw<T | null>(null);
  busy = $state(false);
  failure = $state("");
  /** The failure is the result of the user's Cancel. */
  canceled = $state(false);
  #requests = 0;

  /** The previous value stays until the reply arrives, so that the view does not flicker. */
  async run(request: () => Promise<T>): Promise<void> {
    const mine = ++this.#requests;
    this.busy = true;
    this.failure = "";
    try {
      const value = await request();
      if (mine === this.#requests) this.value = value;
    } catch (error) {
      if (mine !== this.#requests) return;
      this.value = null;
      this.failure = error instanceof Error ? error.message : String(error);
      this.canceled = error instanceof Error && "code" in error && error.code === "canceled";
    } finally {
      if (mine === this.#requests) this.busy = false;
    }
  }

  /** Discards the value and any outstanding reply. */
  clear(): void {
    this.#requests += 1;
    this.value = null;
    this.busy = false;
    this.failure = "";
  }
}
