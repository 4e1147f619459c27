/**
 * The probes of one running container (kubernetes pkg/kubelet/prober). Liveness and readiness probes wait until the
 * startup probe succeeds. Repeated liveness or startup failures kill the container; readiness failures only mark it not
 * ready.
 */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { Probe } from "./static-pod.ts";

export interface ProbeResult {
  readonly ok: boolean;
  /** the reason for a failure */
  readonly output: string;
}

/** Probes once. Never rejects: a failed call is a result too. */
export type ProbeCall = (probe: Probe, timeoutMs: number) => Promise<ProbeResult>;

export interface ProberOptions {
  readonly probes: readonly Probe[];
  readonly clock: Clock;
  readonly call: ProbeCall;
  /** wall ms */
  readonly startedAt: number;
  /** Called on each failure. */
  readonly onFailure: (probe: Probe, output: string) => void;
  /** Called when the failure threshold is reached and the container must be restarted. */
  readonly onUnhealthy: (probe: Probe) => void;
  /** Called when `started` or `ready` changes. */
  readonly onChange: () => void;
}

export class Prober {
  private readonly timers = new Map<Probe["kind"], Timer>();
  private readonly failures = new Map<Probe["kind"], number>();
  private readonly successes = new Map<Probe["kind"], number>();
  private over = false;
  private hasStarted: boolean;
  private isReady: boolean;

  constructor(private readonly options: ProberOptions) {
    const has = (kind: Probe["kind"]): boolean => options.probes.some((one) => one.kind === kind);
    this.hasStarted = !has("startup");
    this.isReady = !has("readiness");
    for (const probe of options.probes)
      if (probe.kind === "startup" || this.hasStarted) this.schedule(probe, this.firstDelay(probe));
  }

  get started(): boolean {
    return this.hasStarted;
  }
  get ready(): boolean {
    return this.hasStarted && this.isReady;
  }

  stop(): void {
    this.over = true;
    for (const timer of this.timers.values()) timer.cancel();
    this.timers.clear();
  }

  private firstDelay(probe: Probe): number {
    return Math.max(0, this.options.startedAt + probe.initialDelayS * 1000 - this.options.clock.now());
  }

  private schedule(probe: Probe, delayMs: number): void {
    if (this.over) return;
    this.timers.set(
      probe.kind,
      this.options.clock.after(delayMs, () => void this.ask(probe)),
    );
  }

  private async ask(probe: Probe): Promise<void> {
    const { clock, call } = this.options;
    const begun = clock.monotonic();
    const answer = await call(probe, probe.timeoutS * 1000);
    if (this.over) return;
    this.count(probe, answer);
    // A startup probe stops after its first success.
    if (this.over || (probe.kind === "startup" && this.hasStarted)) return;
    this.schedule(probe, Math.max(0, probe.periodS * 1000 - (clock.monotonic() - begun)));
  }

  private count(probe: Probe, { ok, output }: ProbeResult): void {
    const { kind } = probe;
    const counted = ok ? this.successes : this.failures;
    (ok ? this.failures : this.successes).set(kind, 0);
    const times = (counted.get(kind) ?? 0) + 1;
    counted.set(kind, times);
    if (!ok) this.options.onFailure(probe, output);
    if (times < (ok ? probe.successThreshold : probe.failureThreshold)) return;
    if (kind === "readiness") this.turnReady(ok);
    else if (!ok) {
      this.stop();
      this.options.onUnhealthy(probe);
    } else if (kind === "startup") {
      this.hasStarted = true;
      for (const other of this.options.probes)
        if (other.kind !== "startup") this.schedule(other, this.firstDelay(other));
      this.options.onChange();
    }
  }

  private turnReady(ready: boolean): void {
    if (ready === this.isReady) return;
    this.isReady = ready;
    this.options.onChange();
  }
}
