/** Each member's last report of its watchers and leases, at the displayed time. */
import type { WatchingView } from "../../core/contract/watching/state.ts";
import type { LabStore } from "./lab.svelte.ts";

export class WatchingStore {
  #views = $state.raw<ReadonlyMap<string, WatchingView>>(new Map());
  readonly views = $derived.by(() =>
    this.#lab.past === null ? [...this.#views.values()] : Object.values(this.#lab.past.views.watching),
  );
  /** The report of the member that tracks lease TTLs. If several claim to, the most recent report wins. */
  readonly timer = $derived(this.views.filter((one) => one.timesLeases).sort((a, b) => b.at - a.at)[0]);

  readonly #lab: LabStore;
  #displays = 0;
  #isDisplayed = $state(false);

  constructor(lab: LabStore) {
    this.#lab = lab;
    lab.on("watching", ({ watching }) => {
      this.#views = new Map([...this.#views, [watching.host, watching]]);
    });
  }

  startEffects(): void {
    $effect(() => {
      // After a disconnect, the last reports stay on screen. Reports that are not displayed would become stale.
      if (this.#isDisplayed) this.#lab.whileConnected(() => this.#lab.look("watching"));
      else this.#views = new Map();
    });
  }

  /** Members report only while a component displays their reports. @returns a function that ends this display */
  display(): () => void {
    this.#isDisplayed = ++this.#displays > 0;
    return () => (this.#isDisplayed = --this.#displays > 0);
  }
}
