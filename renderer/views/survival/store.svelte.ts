/** The table and the probes' last results. It outlasts the tab, so that a trial continues while another view is open. */
import type { Effects, SurvivalRow } from "../../../core/contract/survival/state.ts";
import type { App } from "../../state/app.svelte.ts";
import type { LabStore } from "../../state/lab.svelte.ts";
import { Query } from "../../state/query.svelte.ts";
import { stable } from "../../state/stable.svelte.ts";
import { describes, type Displayed, faultOf, nextDisplayed } from "./trial.ts";

const IDLE_POLL_MS = 2000;
const TRIAL_POLL_MS = 1000;

export class SurvivalStore {
  displayed = $state.raw<Displayed | null>(null);
  readonly #reading = new Query<Effects | null>();
  readonly observed = $derived(this.#reading.value);
  /** why the last reading failed; otherwise "" */
  readonly problem = $derived(this.#reading.failure);

  readonly #lab: LabStore;
  /** the hosts that are powered off now */
  readonly off = $derived.by(
    stable(() => (this.#lab.present?.faults ?? []).flatMap(({ kind, host }) => (kind === "powered-off" ? [host] : []))),
  );
  /** Hosts have been powered off since the displayed table was made. */
  readonly isTrying = $derived(this.off.some((host) => this.displayed?.table.off.includes(host) === false));

  constructor({ lab }: App) {
    this.#lab = lab;
  }

  /** Whether the row's failure is in effect, and no other that the row does not count. */
  isObserved(row: SurvivalRow): boolean {
    return (
      this.displayed !== null &&
      faultOf(row, this.#lab.faults) !== undefined &&
      describes(this.displayed.table, row, this.off)
    );
  }

  /** Drops a table that the lab may have outdated while the tab was closed. */
  forgetUnlessTrying(): void {
    if (!this.isTrying) this.displayed = null;
  }

  /** Reads the lab until the returned function is called. Call it again when `off` changes. */
  poll(): () => void {
    const everyMs = this.off.length > 0 ? TRIAL_POLL_MS : IDLE_POLL_MS;
    const stop = this.#reading.poll((signal) => this.#read(signal), { everyMs });
    return () => {
      stop();
      this.#reading.value = null;
    };
  }

  async #read(signal: AbortSignal): Promise<Effects | null> {
    const probe = this.displayed?.table.rows.some((row) => this.isObserved(row)) === true;
    const { table, observed } = await this.#lab.call("survival.read", { probe });
    signal.throwIfAborted();
    this.displayed = nextDisplayed(this.displayed, table, performance.now());
    return observed;
  }
}
