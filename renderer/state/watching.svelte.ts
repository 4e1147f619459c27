/** Each member's last report of its watchers and leases, at the displayed time. */
import type { WatchingView } from "../../core/contract/watching/state.ts";
import type { LabStore } from "./lab.svelte.ts";
import type { Navigation } from "./navigation.svelte.ts";
import type { Screen } from "./screen.svelte.ts";

export class WatchingStore {
  #views = $state.raw<ReadonlyMap<string, WatchingView>>(new Map());
  readonly views = $derived.by(() =>
    this.#lab.past === null ? [...this.#views.values()] : Object.values(this.#lab.past.views.watching),
  );
  /** The report of the member that tracks lease TTLs. If several claim to, the most recent report wins. */
  readonly timer = $derived(this.views.filter((one) => one.timesLeases).sort((a, b) => b.at - a.at)[0]);

  readonly #lab: LabStore;
  readonly #navigation: Navigation;
  readonly #screen: Screen;
  /** A selected lease is displayed in every view. */
  readonly #isDisplayed = $derived.by(
    () => this.#navigation.view === "watchers" || this.#screen.selection?.kind === "lease",
  );

  constructor(lab: LabStore, navigation: Navigation, screen: Screen) {
    this.#lab = lab;
    this.#navigation = navigation;
    this.#screen = screen;
    lab.on("watching", ({ watching }) => {
      this.#views = new Map([...this.#views, [watching.host, watching]]);
    });
  }

  startEffects(): void {
    $effect(() => {
      // Members report only while their reports are displayed. After a disconnect, the last reports stay on screen.
      if (this.#isDisplayed) this.#lab.whileConnected(() => this.#lab.look("watching"));
      else this.#views = new Map();
    });
  }
}
