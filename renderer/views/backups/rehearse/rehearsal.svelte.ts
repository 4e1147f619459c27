/** The rehearsal of one open backup. The backend runs it, and stores its settings and results. */
import type { RehearsalSettings, RehearsalView } from "../../../../core/contract/rehearsal/commands.ts";
import type { Scenario } from "../../../../core/contract/rehearsal/state.ts";
import type { LabStore } from "../../../state/lab.svelte.ts";
import { Query } from "../../../state/query.svelte.ts";
import { inSettingsTerms } from "../control-terms.ts";

export class RehearsalState {
  readonly id: string;
  readonly query = new Query<RehearsalView>();
  readonly #lab: LabStore;

  constructor(lab: LabStore, id: string) {
    this.#lab = lab;
    this.id = id;
  }

  /** The stored settings may give no plan, and must be shown so that they can be corrected. */
  async settings(): Promise<RehearsalSettings> {
    return this.query.value?.settings ?? (await this.#lab.call("rehearsal.settings", { id: this.id })).settings;
  }

  get isRunning(): boolean {
    return this.query.value?.scenarios.some(({ state }) => state !== "idle") === true;
  }

  load(): Promise<void> {
    const { id } = this;
    return this.query.run(async () => (await this.#lab.call("rehearsal.now", { id })).view ?? (await this.#plan()));
  }

  /** If it fails, the previous plan stays. */
  async plan(settings: RehearsalSettings): Promise<void> {
    await this.#plan(settings);
    await this.load();
  }

  async #plan(settings?: RehearsalSettings): Promise<RehearsalView> {
    try {
      return (await this.#lab.call("rehearsal.plan", { id: this.id, settings })).view;
    } catch (error) {
      if (error instanceof Error) error.message = inSettingsTerms(error.message);
      throw error;
    }
  }

  async run(scenarios: readonly Scenario[]): Promise<void> {
    await this.#lab.call("rehearsal.run", { id: this.id, scenarios });
    await this.load();
  }

  async cancel(): Promise<void> {
    await this.#lab.call("rehearsal.cancel", { id: this.id });
    await this.load();
  }
}
