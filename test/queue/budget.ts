/** Decides when the next test file starts, so that the cores are busy but not overbooked. */

/** Files alternate between computing and waiting. While cores are idle, this many times their number may be booked. */
const MAX_OVERBOOKING = 1.75;
/** Less idle time than this, in cores, is not worth another file. */
const MIN_IDLE_CORES = 0.25;

interface Booking {
  readonly load: number;
  readonly start: () => void;
}

export class Budget {
  private readonly waiting: Booking[] = [];
  private readonly running = new Set<Booking>();

  constructor(private readonly cores: number) {}

  /**
   * Calls `start` when all earlier bookings have started and the load fits.
   * @param load the number of cores that the file keeps busy
   * @returns a function that ends the booking, whether or not it has started
   */
  book(load: number, start: () => void): () => void {
    const booking = { load, start };
    this.waiting.push(booking);
    this.startFitting();
    return () => {
      if (this.waiting.includes(booking)) this.waiting.splice(this.waiting.indexOf(booking), 1);
      this.running.delete(booking);
      this.startFitting();
    };
  }

  /** Starts at most one file beyond the budget, because the next observation must show its effect first. */
  observeIdle(idleCores: number): void {
    if (idleCores >= MIN_IDLE_CORES) this.startNext(this.cores * MAX_OVERBOOKING);
  }

  private startFitting(): void {
    while (this.startNext(this.cores));
  }

  private startNext(limit: number): boolean {
    const [next] = this.waiting;
    if (next === undefined) return false;
    const booked = [...this.running].reduce((sum, { load }) => sum + load, 0);
    if (this.running.size > 0 && booked + next.load > limit) return false;
    this.waiting.shift();
    this.running.add(next);
    next.start();
    return true;
  }
}
