/** Runs scenarios of one rehearsal unattended, one after the other, and keeps their progress for the UI. */
import type { ScenarioView } from "../contract/rehearsal/commands.ts";
import type { Scenario } from "../contract/rehearsal/state.ts";
import type { LabSettings, Rehearsal } from "./rehearsal.ts";

type Progress = Pick<ScenarioView, "state" | "steps" | "problem">;

const IDLE: Progress = { state: "idle", steps: [], problem: "" };

export class UnattendedQueue {
  private readonly progress = new Map<Scenario, Progress>();
  private stop = new AbortController();
  private last: Promise<void> = Promise.resolve();

  constructor(
    /** It is called when the scenario's turn comes, because the settings or the keys may change until then. */
    private readonly rehearsalOf: (scenario: Scenario) => Promise<Rehearsal>,
    private readonly lab: LabSettings,
  ) {}

  get isBusy(): boolean {
    return [...this.progress.values()].some(({ state }) => state !== "idle");
  }

  progressOf(scenario: Scenario): Progress {
    return this.progress.get(scenario) ?? IDLE;
  }

  add(scenario: Scenario): void {
    if (this.progressOf(scenario).state !== "idle") return;
    this.progress.set(scenario, { ...IDLE, state: "waiting" });
    const { signal } = this.stop;
    this.last = this.last.then(async () => {
      let problem = "";
      try {
        signal.throwIfAborted();
        await this.run(scenario, signal);
      } catch (error) {
        if (!signal.aborted) problem = error instanceof Error ? error.message : String(error);
      }
      this.progress.set(scenario, { ...IDLE, problem });
    });
  }

  /** Resolves when the lab has been deleted. */
  cancel(): Promise<void> {
    this.stop.abort("SIGTERM");
    this.stop = new AbortController();
    return this.last;
  }

  private async run(scenario: Scenario, signal: AbortSignal): Promise<void> {
    const update = (change: Partial<Progress>): void =>
      void this.progress.set(scenario, { ...this.progressOf(scenario), ...change });
    update({ state: "preparing" });
    const rehearsal = await this.rehearsalOf(scenario);
    const { run, runUnattended } = await rehearsal.prepare(scenario, this.lab, signal);
    try {
      await runUnattended(({ title }, result) => {
        const done = this.progressOf(scenario).steps.filter((step) => step.result !== null);
        // The next step begins in the same turn, so only the last one leaves the state at "checking".
        update({
          state: result === undefined ? "running" : "checking",
          steps: [...done, { title, result: result ?? null }],
        });
      });
    } finally {
      await run.close();
    }
  }
}
