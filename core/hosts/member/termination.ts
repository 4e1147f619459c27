/** Stops a service's process as systemd does: with SIGTERM, and with SIGKILL after a grace period. */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { MemberProcess } from "./member-process.ts";

export class Termination {
  /** The process was killed because its grace period ended. */
  isOverdue = false;
  private hasExited = false;
  private timer: Timer | undefined;

  constructor(
    private readonly process: Pick<MemberProcess, "kill">,
    private readonly clock: Clock,
  ) {}

  /** @param graceMs 0 kills immediately; otherwise a grace period that has begun keeps running */
  begin(graceMs: number): void {
    if (this.hasExited) return;
    if (graceMs === 0) this.process.kill("SIGKILL");
    else if (this.timer === undefined) {
      // A stopped process does not handle SIGTERM until it is continued.
      this.process.kill("SIGCONT");
      this.process.kill("SIGTERM");
      this.timer = this.clock.after(graceMs, () => (this.isOverdue = this.process.kill("SIGKILL")));
    }
  }

  /** Call when the process has exited. A pending timer would keep the lab's own process from exiting. */
  end(): void {
    this.hasExited = true;
    this.timer?.cancel();
  }
}
