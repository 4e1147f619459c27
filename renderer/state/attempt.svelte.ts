/** Runs one asynchronous action at a time, and tracks whether it is running and why it last failed. */
export class Attempt {
  busy = $state(false);
  failure = $state("");

  async run(action: () => unknown): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    this.failure = "";
    try {
      await action();
    } catch (error) {
      this.failure = error instanceof Error ? error.message : String(error);
    } finally {
      this.busy = false;
    }
  }
}
