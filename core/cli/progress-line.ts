/**
 * The progress of a long task, as one line on standard error that the next line overwrites. Only a terminal shows it,
 * because cron mails whatever a job writes there. A quick task shows nothing.
 */
const QUIET_MS = 500;

export class ProgressLine {
  private isQuiet = true;
  private wanted = "";
  private shown = "";
  private readonly began = performance.now();

  constructor() {
    // For a task that waits, and so reports nothing more.
    setTimeout(() => ((this.isQuiet = false), this.draw()), QUIET_MS).unref();
  }

  /** @param total 0 if it is unknown */
  show(task: string, done = 0, total = 0): void {
    const percent = total > 0 ? ` ${Math.min(100, Math.floor((100 * done) / total))}%` : "";
    this.wanted = `${task}${percent} (Ctrl-C cancels)`;
    // A synchronous task keeps the timer from firing.
    this.isQuiet &&= performance.now() - this.began < QUIET_MS;
    this.draw();
  }

  /** Call it before any other output, and at the end. */
  clear(): void {
    this.wanted = "";
    this.draw();
  }

  private draw(): void {
    if (this.isQuiet || !process.stderr.isTTY) return;
    // A line that wraps cannot be overwritten.
    const line = this.wanted.slice(0, (process.stderr.columns || 80) - 1);
    if (line !== this.shown) process.stderr.write(`\r${(this.shown = line)}\x1b[K`);
  }
}

/** Shows the task until `work` has ended. */
export async function withProgress<T>(
  task: string,
  work: (onProgress: (done: number, total: number) => void) => Promise<T>,
): Promise<T> {
  const line = new ProgressLine();
  line.show(task);
  try {
    return await work((done, total) => line.show(task, done, total));
  } finally {
    line.clear();
  }
}
