/** Tries regularly whether kubectl works, for the status bar. */
import type { Clock, Timer } from "../../../base/platform/clock.ts";
import type { KubectlView } from "../../../contract/control-plane/state.ts";

const EVERY_MS = 2000;
const CONFIRM_MS = 250;

/** Reports a result only after two equal results in a row, because one request can meet a restart or a busy computer. */
export class KubectlProbe {
  private timer: Timer | undefined;
  private last: KubectlView | null = null;

  constructor(
    private readonly clock: Clock,
    private readonly attempt: () => Promise<KubectlView | null>,
    private readonly report: (kubectl: KubectlView | null) => void,
  ) {}

  begin(): void {
    if (this.timer === undefined) this.next(0);
  }

  end(): void {
    this.timer?.cancel();
    this.timer = undefined;
    this.last = null;
  }

  /** Withdraws the result, and tries again at once. */
  restart(): void {
    if (this.timer === undefined) return;
    this.end();
    this.report(null);
    this.next(0);
  }

  private next(waitMs: number): void {
    const timer = (this.timer = this.clock.after(waitMs, () => {
      void this.attempt().then((result) => {
        if (this.timer !== timer) return;
        const isConfirmed = result?.host === this.last?.host && result?.works === this.last?.works;
        this.last = result;
        this.report(isConfirmed ? result : null);
        this.next(isConfirmed ? EVERY_MS : CONFIRM_MS);
      });
    }));
  }
}
