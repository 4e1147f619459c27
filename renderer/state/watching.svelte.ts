/** Watchers and leases as each member told last, now or at the moment of the past that is on the screen. */
import type { WatchingView } from "../../core/contract/watching.ts";
import type { LabStore } from "./lab.svelte.ts";

export class WatchingStore {
  #views = $state.raw<ReadonlyMap<string, WatchingView>>(new Map());
  readonly views = $derived.by(() =>
    this.#lab.past === null ? [...this.#views.values()] : Object.values(this.#lab.past.views.watching),
  );
  /** the member whose clock counts for leases; of several that say so the last to speak */
  readonly timer = $derived(this.views.filter((one) => one.timesLeases).sort((a, b) => b.at - a.at)[0]);

  readonly #lab: LabStore;

  constructor(lab: LabStore) {
    this.#lab = lab;
    lab.on("watching", ({ watching }) => {
      this.#views = new Map([...this.#views, [watching.host, watching]]);
    });
  }

  /** Nobody looks any more: what is kept would be old when somebody looks again. */
  clear(): void {
    this.#views = new Map();
  }
}
