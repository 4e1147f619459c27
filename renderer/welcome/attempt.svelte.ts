/** One thing at a time that a button set off: whether it is under way, and why the last one failed. */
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
