/**
 * Progress of a long task on standard error: one line that a terminal overwrites, or a line for every tenth. A quick
 * task shows nothing.
 */
const QUIET_BYTES = 512 * 1024 ** 2;
const QUIET_MS = 1000;

export class ProgressLine {
  private readonly began = performance.now();
  private shown = -1;

  /** @param describe formats the bytes done and the total */
  constructor(private readonly describe: (done: number, total: number) => string) {}

  readonly update = (done: number, total: number): void => {
    if (total < QUIET_BYTES && performance.now() - this.began < QUIET_MS) return;
    const { isTTY } = process.stderr;
    const step = Math.floor((done / total) * (isTTY ? 100 : 10));
    if (!(step > this.shown)) return;
    this.shown = step;
    process.stderr.write(isTTY ? `\r${this.describe(done, total)}\x1b[K` : `${this.describe(done, total)}\n`);
  };

  end(): void {
    if (this.shown >= 0 && process.stderr.isTTY) process.stderr.write("\r\x1b[K");
  }
}
