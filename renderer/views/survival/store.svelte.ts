/** The table and the probes' last results. It outlasts the tab, so that a trial continues while another view is open. */
import type { Effects, SurvivalRow } from "../../../core/contract/survival/state.ts";
import type { App } from "../../state/app.svelte.ts";
import type { LabStore } from "../../state/lab.svelte.ts";
import { describes, type Displayed, faultOf, nextDisplayed } from "./trial.ts";

const IDLE_POLL_MS = 2000;
const TRIAL_POLL_MS = 1000;

export class SurvivalStore {
  displayed = $state.raw<Displayed | null>(null);
  observed = $state.raw<Effects | null>(null);
  /** why the last reading failed; otherwise "" */
  problem = $state("");

  readonly #lab: LabStore;
  /** A string, so that other changes of the faults do not restart the polling. */
  readonly #offKey = $derived.by(() =>
    (this.#lab.present?.faults ?? []).flatMap(({ kind, host }) => (kind === "powered-off" ? [host] : [])).join(" "),
  );
  /** the hosts that are powered off now */
  readonly off = $derived(this.#offKey.split(" ").filter((host) => host !== ""));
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
    let isOver = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const read = async (): Promise<void> => {
      const probe = this.displayed?.table.rows.some((row) => this.isObserved(row)) === true;
      try {
        const report = document.hidden ? undefined : await this.#lab.call("survival.read", { probe });
        if (isOver) return;
        if (report !== undefined) {
          this.displayed = nextDisplayed(this.displayed, report.table, performance.now());
          this.observed = report.observed;
          this.problem = "";
        }
      } catch (error) {
        if (isOver) return;
        this.observed = null;
        this.problem = error instanceof Error ? error.message : String(error);
      }
      timer = setTimeout(() => void read(), this.off.length > 0 ? TRIAL_POLL_MS : IDLE_POLL_MS);
    };
    void read();
    return () => {
      isOver = true;
      clearTimeout(timer);
      this.observed = null;
    };
  }
}
