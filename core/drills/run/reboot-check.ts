/** Performs a drill's `reboot` check: reboots the hosts after the attempt, and repeats the checks that it lists. */
import type { Clock } from "../../base/platform/clock.ts";
import type { ClusterInspector } from "../checks/cluster-inspector.ts";
import { type CheckSpec, evaluate, withAuthorsReason } from "../checks/evaluate.ts";
import { bad, good, list, type Verdict } from "../checks/verdict.ts";
import type { Drill } from "../format/drill.ts";
import type { VisibleCheck } from "./concealing.ts";
import type { CheckOutcome } from "./score.ts";
import { settle } from "./settle.ts";

/** How long each service gets to start, unless the check says otherwise. */
const ETCD_MS = 45_000;
const KUBERNETES_MS = 120_000;

export interface RebootCheckOptions {
  readonly drill: Pick<Drill, "checks" | "kubernetes">;
  readonly inspector: ClusterInspector;
  readonly clock: Clock;
  /** @returns the units that were active but not enabled, which is the usual cause of a failure */
  readonly reboot: (hosts: readonly string[]) => Promise<readonly string[]>;
  readonly underWay: () => Promise<readonly string[]>;
  readonly isClosed: () => boolean;
  readonly onChange: () => void;
}

export class RebootCheck {
  /** What the learner sees of it now. */
  visible: VisibleCheck;
  private readonly hosts: readonly string[];
  private readonly repeated: readonly CheckSpec[];
  private readonly limitMs: number;
  /** The reasons of the repeated checks whose last evaluation failed. */
  private readonly failures = new Map<CheckSpec, string>();
  /** The hosts, as messages name them. */
  private readonly subject: string;

  constructor(
    private readonly spec: CheckSpec,
    private readonly options: RebootCheckOptions,
  ) {
    const { args } = spec;
    const { drill, inspector } = options;
    this.hosts = args.words("hosts", inspector.hosts);
    this.subject = args.text("hosts") === "all" && this.hosts.length > 1 ? "the hosts" : list(this.hosts);
    this.repeated = args.words("checks").flatMap((id) => drill.checks.filter((check) => check.id === id));
    this.limitMs = args.has("within") ? args.ms("within") : drill.kubernetes ? KUBERNETES_MS : ETCD_MS;
    this.visible = this.deferred(`checked when you finish, by rebooting ${this.subject}`);
  }

  /** What the learner is waiting for. */
  get progress(): string {
    return `rebooting ${this.subject}, and waiting for the services to start`;
  }

  /** The outcome if there is no result that could survive a reboot; undefined if all the listed checks pass. */
  blockedBy(outcomes: readonly CheckOutcome[]): CheckOutcome | undefined {
    const failed = outcomes.find(({ id, passed }) => !passed && this.repeated.some((check) => check.id === id));
    return failed && this.outcome(bad(`not checked, because "${failed.name}" does not pass`));
  }

  /** @param outcomes the final outcomes of the other checks */
  async run(outcomes: readonly CheckOutcome[], gaveUp: boolean, endedAt: number): Promise<CheckOutcome> {
    const skipped = gaveUp
      ? this.outcome(bad("not checked, because the attempt was given up"))
      : this.blockedBy(outcomes);
    this.visible = skipped ?? this.outcome(withAuthorsReason(this.spec, await this.rebootAndRepeat()), endedAt);
    return this.visible;
  }

  private async rebootAndRepeat(): Promise<Verdict> {
    const { clock, reboot, underWay, isClosed, onChange } = this.options;
    this.visible = this.deferred(this.progress);
    onChange();
    const disabled = await reboot(this.hosts);
    const remark = disabled.length === 0 ? "" : `. Running before, but not enabled: ${list(disabled)}`;
    await settle({
      checks: this.repeated,
      evaluate: (checks) => this.failingOf(checks),
      // The author who sets `within` may know of something that no state shows, such as a cron job.
      underWay: async () => [...(await underWay()), ...(this.spec.args.has("within") ? ["within"] : [])],
      limitMs: this.limitMs,
      clock,
      isCancelled: isClosed,
    });
    if (isClosed()) return bad("not checked, because the drill was closed");
    const failed = this.repeated.find((check) => this.failures.has(check));
    return failed === undefined
      ? good(`the checks passed again after a reboot of ${this.subject}`)
      : bad(`after a reboot of ${this.subject}, "${failed.name}" fails: ${this.failures.get(failed)!}${remark}`);
  }

  /** Stops at the first failure, because more requests would only slow down the services that are starting. */
  private async failingOf(checks: readonly CheckSpec[]): Promise<readonly CheckSpec[]> {
    for (const [at, check] of checks.entries()) {
      const { passed, reason } = await evaluate(check, this.options.inspector);
      if (passed) this.failures.delete(check);
      else {
        this.failures.set(check, reason);
        return checks.slice(at);
      }
    }
    return [];
  }

  private outcome({ passed, reason }: Verdict, at?: number): CheckOutcome {
    return { id: this.spec.id, name: this.spec.name, passed, reason, greenAt: passed ? at : undefined };
  }

  private deferred(reason: string): VisibleCheck {
    return { ...this.outcome(bad(reason)), deferred: true };
  }
}
