/** Performs a check that disrupts the lab, and so runs only once, after the attempt's measurements. */
import type { Clock } from "../../base/platform/clock.ts";
import type { ClusterInspector } from "../checks/cluster-inspector.ts";
import { type CheckSpec, evaluate, withAuthorsReason } from "../checks/evaluate.ts";
import type { FinalCheckSpec } from "../checks/final-kind.ts";
import type { Grader, LabControl } from "../checks/grader.ts";
import { bad, type Verdict } from "../checks/verdict.ts";
import type { Drill } from "../format/drill.ts";
import type { VisibleCheck } from "./concealing.ts";
import { Deadline } from "./deadline.ts";
import type { CheckOutcome } from "./score.ts";
import { settle } from "./settle.ts";
import { pause } from "./waiting.ts";

/** How long each service gets to start, unless the check says otherwise. */
const ETCD_MS = 45_000;
const KUBERNETES_MS = 120_000;
const POLL_MS = 250;

export interface FinalCheckOptions {
  readonly drill: Pick<Drill, "checks" | "kubernetes">;
  readonly inspector: ClusterInspector;
  readonly lab: LabControl;
  readonly clock: Clock;
  readonly underWay: () => Promise<readonly string[]>;
  readonly isClosed: () => boolean;
  readonly onChange: () => void;
}

export class FinalCheck {
  private readonly grader: Grader;
  private shown: VisibleCheck | undefined;

  constructor(
    private readonly spec: FinalCheckSpec,
    private readonly options: FinalCheckOptions,
  ) {
    const { drill, inspector, lab, clock, isClosed } = options;
    const serviceMs = drill.kubernetes ? KUBERNETES_MS : ETCD_MS;
    this.grader = {
      ...{ inspector, lab, clock, isClosed, serviceMs },
      repeated: spec.args.checks.flatMap((id) => drill.checks.filter((check) => check.id === id)),
      show: (step) => this.show(step),
      wait: (ms) => this.wait(ms),
      awaitPassing: (checks, limitMs = spec.args.within?.ms ?? serviceMs) => this.awaitPassing(checks, limitMs),
      awaitValue: (limitMs, observe) => this.awaitValue(limitMs, observe),
    };
  }

  private get action(): string {
    return this.spec.kind.action(this.spec.args, this.options.inspector.hosts);
  }

  /** What the learner is waiting for. */
  get progress(): string {
    const { waitsFor } = this.spec.kind;
    return waitsFor === undefined ? this.action : `${this.action}, and waiting for ${waitsFor}`;
  }

  /** What the learner sees of it now. */
  get visible(): VisibleCheck {
    return this.shown ?? this.deferred(`checked when you finish, by ${this.action}`);
  }

  /** The outcome if there is no result to test; undefined if all the listed checks pass. */
  private blockedBy(outcomes: readonly CheckOutcome[]): CheckOutcome | undefined {
    const failed = outcomes.find(({ id, passed }) => !passed && this.spec.args.checks.includes(id));
    return failed && this.outcome(bad(`not checked, because "${failed.name}" does not pass`));
  }

  /** The outcome at the start of the attempt. The check earns points only if there is one. */
  atStart(outcomes: readonly CheckOutcome[]): CheckOutcome | undefined {
    return this.spec.kind.alwaysScores ? this.outcome(bad("not checked at the start")) : this.blockedBy(outcomes);
  }

  /** The outcome if the grading stops now. */
  get interim(): CheckOutcome {
    const { shown } = this;
    return shown === undefined || shown.deferred
      ? this.outcome(bad("not checked, because the grading was interrupted"))
      : shown;
  }

  /** @param outcomes the final outcomes of the other checks */
  async run(outcomes: readonly CheckOutcome[], gaveUp: boolean, endedAt: number): Promise<CheckOutcome> {
    const skipped = gaveUp
      ? this.outcome(bad("not checked, because the attempt was given up"))
      : this.blockedBy(outcomes);
    this.shown = skipped ?? this.outcome(await this.verdict(), endedAt);
    return this.shown;
  }

  private show(step: string): void {
    this.shown = { ...this.deferred(step), running: true };
    this.options.onChange();
  }

  private async wait(ms: number): Promise<void> {
    const { clock, isClosed } = this.options;
    const end = clock.monotonic() + ms;
    while (clock.monotonic() < end && !isClosed()) await pause(clock, POLL_MS);
  }

  private async awaitValue<T>(limitMs: number, observe: () => Promise<T | undefined>): Promise<T | undefined> {
    const { clock, isClosed } = this.options;
    for (const deadline = new Deadline(clock, limitMs); !isClosed(); await pause(clock, POLL_MS)) {
      const value = await observe();
      if (value !== undefined || deadline.hasPassed()) return value;
    }
    return undefined;
  }

  private async awaitPassing(checks: readonly CheckSpec[], limitMs: number): Promise<string | undefined> {
    const { inspector, clock, underWay, isClosed } = this.options;
    const failures = new Map<CheckSpec, string>();
    await settle({
      checks,
      // Stops at the first failure, because more requests would only slow down the services that are starting.
      evaluate: async (due) => {
        for (const [at, check] of due.entries()) {
          const { passed, reason } = await evaluate(check, inspector);
          if (passed) failures.delete(check);
          else {
            failures.set(check, `"${check.name}" fails: ${reason}`);
            return due.slice(at);
          }
        }
        return [];
      },
      // The author who sets `within` may know of something that no state shows, such as a cron job.
      underWay: async () => [...(await underWay()), ...(this.spec.args.within ? ["within"] : [])],
      limitMs,
      clock,
      isCancelled: isClosed,
    });
    return checks.map((check) => failures.get(check)).find((failure) => failure !== undefined);
  }

  private async verdict(): Promise<Verdict> {
    const { isClosed } = this.options;
    const closed = bad("not checked, because the drill was closed");
    if (isClosed()) return closed;
    this.show(this.progress);
    const verdict = await this.spec.kind.perform(this.spec.args, this.grader).then(
      (found) => withAuthorsReason(this.spec, found),
      (error: Error) => bad(`not checked: ${error.message}`),
    );
    return isClosed() ? closed : verdict;
  }

  private outcome({ passed, reason }: Verdict, at?: number): CheckOutcome {
    return { id: this.spec.id, name: this.spec.name, passed, reason, greenAt: passed ? at : undefined };
  }

  private deferred(reason: string): VisibleCheck {
    return { ...this.outcome(bad(reason)), deferred: true };
  }
}
