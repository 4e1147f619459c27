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

  constructor(lab: LabStore) {
    this.#lab = lab;
    lab.on("watching", ({ watching }) => {
      this.#views = new Map([...this.#views, [watching.host, watching]]);
    });
  }

  /** Call when the reports are no longer displayed. They would be stale by the next time. */
  clear(): void {
    this.#views = new Map();
  }
}
