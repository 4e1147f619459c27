/**
 * A day of faults: each comes when it is due and the cluster can bear it, and is watched until nothing of it is left. When it was
 * named rightly and when it was mended is what the day's score is made of.
 */
import type { Timer } from "../../base/platform/clock.ts";
import type { ChaosState } from "../checks/eyes.ts";
import { chaosDoings, type DoneFault, type Ground } from "./kinds.ts";
import { isNamedBy, type PlannedFault, takesAMember } from "./plan.ts";

/** One fault as the debrief tells of it. */
export interface FaultStory {
  readonly kind: string;
  readonly text: string;
  /** wall ms */
  readonly at: number;
  /** named rightly, at the latest when it was mended; undefined: it was not found */
  readonly foundAt: number | undefined;
  readonly mendedAt: number | undefined;
}

export interface ChaosDayOptions extends Omit<Ground, "signal"> {
  readonly plan: readonly PlannedFault[];
  readonly onNote: (at: number, host: string, text: string) => void;
}

interface Running {
  readonly planned: PlannedFault;
  readonly done: DoneFault;
  readonly at: number;
  foundAt: number | undefined;
  mendedAt: number | undefined;
}

const LOOK_MS = 1000;
/** A fault that could not be done is tried again so often, then left out of the day. */
const TRIES_MAX = 20;
/** A member that was mended is left alone so long before the next is taken. */
const REST_MS = 4000;

export class ChaosDay {
  private readonly running: Running[] = [];
  private readonly waiting: PlannedFault[];
  private readonly stopping = new AbortController();
  private timer: Timer | undefined;
  private startedAt = 0;
  private looking: Promise<void> = Promise.resolve();
  private tries = 0;
  private wrong = 0;

  constructor(private readonly options: ChaosDayOptions) {
    this.waiting = [...options.plan];
  }

  start(): void {
    this.startedAt = this.options.clock.now();
    this.schedule();
  }

  /** No more faults come; what has come stays. */
  async stop(): Promise<void> {
    this.stopping.abort();
    this.timer?.cancel();
    await this.looking;
  }

  get state(): ChaosState {
    const mended = this.running.filter((one) => one.mendedAt !== undefined);
    return {
      planned: this.running.length + this.waiting.length,
      come: this.running.length,
      mended: mended.length,
      lastMendedAt: mended.length === 0 ? undefined : Math.max(...mended.map((one) => one.mendedAt!)),
    };
  }
  get wrongReports(): number {
    return this.wrong;
  }
  get stories(): readonly FaultStory[] {
    return this.running.map(({ planned, done, at, foundAt, mendedAt }) => ({
      kind: planned.kind,
      text: done.text,
      at,
      foundAt,
      mendedAt,
    }));
  }

  /**
   * Somebody names a fault: "network m2", "nospace".
   * @returns what there is to say; undefined where there is no such fault, which is counted
   */
  report(words: readonly string[]): string | undefined {
    const found = this.running.find(
      (one) => one.mendedAt === undefined && isNamedBy(one.planned.kind, one.done.hosts, words),
    );
    if (found === undefined) {
      this.wrong++;
      return undefined;
    }
    const { clock, onNote } = this.options;
    if (found.foundAt === undefined) onNote(clock.now(), "", `found: ${found.done.text}`);
    found.foundAt ??= clock.now();
    if (found.done.byOthers === undefined) return "That is it. Mend it.";
    found.done.byOthers();
    return "That is it. The people who look after it have mended it.";
  }

  /** What has come is looked at now. */
  async look(): Promise<void> {
    for (const one of this.running) {
      if (one.mendedAt !== undefined) continue;
      let mended = false;
      try {
        mended = await one.done.mended();
      } catch {
        // nobody can be asked: then it is not mended, or cannot be told
      }
      if (!mended) continue;
      const now = this.options.clock.now();
      // gone without having been named: whoever looks after it was not told, so somebody took it off the board
      if (one.foundAt === undefined && one.done.byOthers !== undefined) this.wrong++;
      one.foundAt ??= now;
      one.mendedAt = now;
      this.options.onNote(now, "", `mended: ${one.done.text}`);
    }
  }

  private schedule(): void {
    if (this.stopping.signal.aborted) return;
    this.timer = this.options.clock.after(LOOK_MS, () => {
      this.looking = this.look().then(() => this.next());
      void this.looking.then(() => this.schedule());
    });
  }

  /** The next fault, if it is due and the cluster can bear it. */
  private async next(): Promise<void> {
    const planned = this.waiting[0];
    const { clock } = this.options;
    if (planned === undefined || this.stopping.signal.aborted || clock.now() - this.startedAt < planned.dueMs) return;
    if (!(await this.bearable(planned))) return;
    try {
      const at = clock.now();
      const done = await chaosDoings[planned.kind](planned, { ...this.options, signal: this.stopping.signal });
      this.running.push({ planned, done, at, foundAt: undefined, mendedAt: undefined });
      this.waiting.shift();
      this.tries = 0;
    } catch (error) {
      if (++this.tries < TRIES_MAX) return;
      this.waiting.shift();
      this.tries = 0;
      this.options.onNote(
        clock.now(),
        "",
        `a fault could not be done (${planned.kind}): ${error instanceof Error ? error.message : String(error)}`,
      );
    }
  }

  /** Never more than one member is taken at a time, and none before all are whole again. */
  private async bearable(planned: PlannedFault): Promise<boolean> {
    if (!takesAMember(planned.kind)) return true;
    const { clock, eyes, hosts } = this.options;
    const now = clock.now();
    for (const one of this.running) {
      if (!takesAMember(one.planned.kind)) continue;
      if (one.mendedAt === undefined || now - one.mendedAt < REST_MS) return false;
    }
    const serving = await Promise.all(hosts.map((host) => eyes.serves(host)));
    if (!serving.every(Boolean)) return false;
    try {
      const members = await eyes.members();
      return members.length === hosts.length && members.every((member) => member.name !== "" && !member.learner);
    } catch {
      // nobody can be asked just now
      return false;
    }
  }
}
