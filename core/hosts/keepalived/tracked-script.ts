/** Runs a `vrrp_script` at its interval, and decides with `rise` and `fall` whether it is passing. */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { RunningService } from "../units/service-runner.ts";
import type { ScriptSettings } from "./configuration.ts";

export interface ScriptContext {
  readonly clock: Clock;
  readonly start: () => Pick<RunningService, "ended" | "stop">;
  readonly log: (text: string) => void;
  readonly onChange: () => void;
}

export class TrackedScript {
  /** consecutive results that contradict `passes` */
  private streak = 0;
  private lastCode = 0;
  private running: ReturnType<ScriptContext["start"]> | undefined;
  private timer: Timer | undefined;
  private timeout: Timer | undefined;

  /** @param passes undefined until the first result, which decides alone */
  constructor(
    private readonly settings: ScriptSettings,
    private readonly context: ScriptContext,
    public passes: boolean | undefined,
  ) {
    if (passes === false) this.lastCode = -1;
  }

  start(): void {
    const { script, intervalS, timeoutS } = this.settings;
    const { clock, log } = this.context;
    this.timer = clock.after(intervalS * 1000, () => this.start());
    if (this.running !== undefined) return log(`Track script ${script} is already running, expect idle - skipping run`);
    const running = (this.running = this.context.start());
    this.timeout = clock.after(timeoutS * 1000, () => {
      this.endRun();
      this.count(false, "timed_out");
    });
    void running.ended.then(({ code }) => {
      if (this.running !== running) return;
      this.running = undefined;
      this.timeout?.cancel();
      if (code === null) return this.count(false, "failed");
      if (code !== this.lastCode && this.lastCode >= 0) log(`Script \`${script}\` now returning ${code}`);
      this.lastCode = code;
      this.count(code === 0, code === 0 ? "succeeded" : `failed (exited with status ${code})`);
    });
  }

  stop(): void {
    this.timer?.cancel();
    this.timeout?.cancel();
    this.endRun();
  }

  private endRun(): void {
    this.running?.stop(0);
    this.running = undefined;
  }

  private count(passed: boolean, outcome: string): void {
    const { script, rise, fall } = this.settings;
    this.streak = passed === this.passes ? 0 : this.streak + 1;
    if (this.passes !== undefined && this.streak < (passed ? rise : fall)) return;
    this.streak = 0;
    this.passes = passed;
    this.context.log(`VRRP_Script(${script}) ${outcome}`);
    this.context.onChange();
  }
}
