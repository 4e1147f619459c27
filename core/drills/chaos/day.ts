/**
 * Runs the fault plan of a chaos drill. Injects each fault when it is due and the cluster can tolerate it, then polls
 * until it is fixed. Records when each fault was found and fixed, and counts wrong reports for the score.
 */
import type { Timer } from "../../base/platform/clock.ts";
import type { ChaosState } from "../checks/cluster-inspector.ts";
import { faultInjectors, type InjectedFault, type FaultContext } from "./kinds.ts";
import { isNamedBy, type PlannedFault, takesMemberDown } from "./plan.ts";

/** One injected fault, as the debrief reports it. */
export interface FaultRecord {
  readonly kind: string;
  readonly text: string;
  /** Wall-clock ms. */
  readonly at: number;
  /** When it was reported correctly, or fixed if that came first; undefined if neither happened. */
  readonly foundAt: number | undefined;
  /** When it was fixed; undefined if it was not. The name is a field of the JSON report. */
  readonly mendedAt: number | undefined;
}

export interface ChaosDayOptions extends Omit<FaultContext, "signal"> {
  readonly plan: readonly PlannedFault[];
  readonly onNote: (at: number, host: string, text: string) => void;
}

interface ActiveFault {
  readonly planned: PlannedFault;
  readonly done: InjectedFault;
  readonly at: number;
  foundAt: number | undefined;
  fixedAt: number | undefined;
}

const POLL_MS = 1000;
/** After this many failed injections, a fault is dropped from the plan. */
const TRIES_MAX = 20;
/** Minimum time between the repair of one member and the next fault that takes a member down. */
const REST_MS = 4000;

export class ChaosDay {
  private readonly running: ActiveFault[] = [];
  private readonly waiting: PlannedFault[];
  private readonly stopping = new AbortController();
  private timer: Timer | undefined;
  private startedAt = 0;
  private polling: Promise<void> = Promise.resolve();
  private tries = 0;
  private wrong = 0;

  constructor(private readonly options: ChaosDayOptions) {
    this.waiting = [...options.plan];
  }

  start(): void {
    this.startedAt = this.options.clock.now();
    this.schedule();
  }

  /** Stops injecting faults. Those already injected stay active. */
  async stop(): Promise<void> {
    this.stopping.abort();
    this.timer?.cancel();
    await this.polling;
  }

  get state(): ChaosState {
    const fixed = this.running.filter((one) => one.fixedAt !== undefined);
    return {
      planned: this.running.length + this.waiting.length,
      injected: this.running.length,
      fixed: fixed.length,
      lastFixedAt: fixed.length === 0 ? undefined : Math.max(...fixed.map((one) => one.fixedAt!)),
    };
  }
  get wrongReports(): number {
    return this.wrong;
  }
  get stories(): readonly FaultRecord[] {
    return this.running.map(({ planned, done, at, foundAt, fixedAt }) => ({
      kind: planned.kind,
      text: done.text,
      at,
      foundAt,
      mendedAt: fixedAt,
    }));
  }

  /**
   * Handles the learner's report of a fault, such as "network m2" or "nospace".
   * @returns the reply; undefined if no active fault matches, which counts as a wrong report
   */
  report(words: readonly string[]): string | undefined {
    const found = this.running.find(
      (one) => one.fixedAt === undefined && isNamedBy(one.planned.kind, one.done.hosts, words),
    );
    if (found === undefined) {
      this.wrong++;
      return undefined;
    }
    const { clock, onNote } = this.options;
    if (found.foundAt === undefined) onNote(clock.now(), "", `found: ${found.done.text}`);
    found.foundAt ??= clock.now();
    if (found.done.fixByOtherTeam === undefined) return "Correct. Now fix it.";
    found.done.fixByOtherTeam();
    return "Correct. The team responsible has fixed it.";
  }

  /** Checks whether the active faults have been fixed. */
  async poll(): Promise<void> {
    for (const one of this.running) {
      if (one.fixedAt !== undefined) continue;
      let fixed = false;
      try {
        fixed = await one.done.fixed();
      } catch {
        // no member responds, so the fault counts as still active
      }
      if (!fixed) continue;
      const now = this.options.clock.now();
      // another team's fault is gone without a report, so the learner removed it with the lab's fault controls
      if (one.foundAt === undefined && one.done.fixByOtherTeam !== undefined) this.wrong++;
      one.foundAt ??= now;
      one.fixedAt = now;
      this.options.onNote(now, "", `fixed: ${one.done.text}`);
    }
  }

  private schedule(): void {
    if (this.stopping.signal.aborted) return;
    this.timer = this.options.clock.after(POLL_MS, () => {
      this.polling = this.poll().then(() => this.next());
      void this.polling.then(() => this.schedule());
    });
  }

  /** Injects the next fault if it is due and the cluster can tolerate it. */
  private async next(): Promise<void> {
    const planned = this.waiting[0];
    const { clock } = this.options;
    if (planned === undefined || this.stopping.signal.aborted || clock.now() - this.startedAt < planned.dueMs) return;
    if (!(await this.canTolerate(planned))) return;
    try {
      const at = clock.now();
      const done = await faultInjectors[planned.kind](planned, { ...this.options, signal: this.stopping.signal });
      this.running.push({ planned, done, at, foundAt: undefined, fixedAt: undefined });
      this.waiting.shift();
      this.tries = 0;
    } catch (error) {
      if (++this.tries < TRIES_MAX) return;
      this.waiting.shift();
      this.tries = 0;
      this.options.onNote(
        clock.now(),
        "",
        `could not inject a fault (${planned.kind}): ${error instanceof Error ? error.message : String(error)}`,
      );
    }
  }

  /** At most one member is taken down at a time, and only when all members are healthy. */
  private async canTolerate(planned: PlannedFault): Promise<boolean> {
    if (!takesMemberDown(planned.kind)) return true;
    const { clock, inspector, hosts } = this.options;
    const now = clock.now();
    for (const one of this.running) {
      if (!takesMemberDown(one.planned.kind)) continue;
      if (one.fixedAt === undefined || now - one.fixedAt < REST_MS) return false;
    }
    const serving = await Promise.all(hosts.map((host) => inspector.serves(host)));
    if (!serving.every(Boolean)) return false;
    try {
      const members = await inspector.members();
      return members.length === hosts.length && members.every((member) => member.name !== "" && !member.learner);
    } catch {
      // no member responds at the moment
      return false;
    }
  }
}
