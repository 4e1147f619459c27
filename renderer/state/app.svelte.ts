/** The stores of one window. A component gets them with `useApp`, and a plain function as its first parameter. */
import { getContext } from "svelte";
import { on } from "svelte/events";
import type { BackendConnection } from "../../core/contract/protocol.ts";
import { Tooltip } from "../glossary/tooltip.svelte.ts";
import { createLinkResolver } from "../terminal/link-resolver.ts";
import { Activity } from "./activity.svelte.ts";
import { DrillsStore } from "./drills.svelte.ts";
import { KeepingStore } from "./keeping.svelte.ts";
import { KeysStore } from "./keys.svelte.ts";
import { LabStore } from "./lab.svelte.ts";
import { LastMessages } from "./last-messages.ts";
import { LabsStore } from "./labs.svelte.ts";
import { Preferences } from "./preferences.svelte.ts";
import { MeterStore } from "./meters.svelte.ts";
import { Navigation } from "./navigation.svelte.ts";
import { RewindStore } from "./rewind.svelte.ts";
import { Screen } from "./screen.svelte.ts";
import { SnapshotsStore } from "./snapshots.svelte.ts";
import { Terminals } from "./terminals.svelte.ts";
import { WatchingStore } from "./watching.svelte.ts";
import { WelcomeStore } from "./welcome.svelte.ts";

/** The class of a store that belongs to one feature. Only that feature imports it, so it is loaded with the feature. */
type Feature<Store> = new (app: App) => Store;

export class App {
  readonly screen = new Screen();
  readonly activity = new Activity(() => this.screen.presenting);
  readonly tooltip = new Tooltip();
  readonly keeping = new KeepingStore();
  readonly lab: LabStore;
  readonly preferences: Preferences;
  readonly labs: LabsStore;
  readonly drills: DrillsStore;
  readonly rewind: RewindStore;
  readonly navigation: Navigation;
  readonly lastMessages: LastMessages;
  readonly keys: KeysStore;
  readonly snapshots: SnapshotsStore;
  readonly watching: WatchingStore;
  readonly meters: MeterStore;
  readonly terminals: Terminals;
  readonly welcome: WelcomeStore;
  readonly stopEffects: () => void;
  readonly #features = new Map<Feature<unknown>, unknown>();

  constructor(connection: BackendConnection) {
    const { screen, activity } = this;
    const lab = (this.lab = new LabStore(connection, activity));
    const preferences = (this.preferences = new Preferences(lab));
    this.labs = new LabsStore(lab);
    this.drills = new DrillsStore(lab, this.labs, preferences);
    this.rewind = new RewindStore(lab, screen);
    this.navigation = new Navigation(preferences, this.drills, this.rewind);
    this.lastMessages = new LastMessages(lab);
    this.keys = new KeysStore(lab);
    this.snapshots = new SnapshotsStore(lab);
    this.watching = new WatchingStore(lab);
    this.meters = new MeterStore(lab);
    const links = createLinkResolver(lab, this.keys, preferences, screen);
    this.terminals = new Terminals(lab, preferences, screen, this.drills, this.navigation, links);
    this.welcome = new WelcomeStore(lab, preferences, screen, this.drills, this.navigation);
    // The stores are created outside this root, so that an error in a derived value reaches the boundary of its reader.
    this.stopEffects = $effect.root(() => {
      const { drills, navigation, watching, terminals, welcome } = this;
      for (const store of [screen, activity, lab, drills, navigation, watching, terminals, welcome])
        store.startEffects();
    });
  }

  /** Returns this window's instance of a feature's store, which is created on first use. */
  feature<Store>(Class: Feature<Store>): Store {
    if (!this.#features.has(Class)) runOutsideComponents(() => this.#features.set(Class, new Class(this)));
    return this.#features.get(Class) as Store;
  }
}

/**
 * A derived value belongs to the component that creates it, and stops updating with that component. Under
 * `$effect.root`, its errors would reach no boundary. Only an event handler runs at once and has no owner.
 */
function runOutsideComponents(run: () => void): void {
  const target = new EventTarget();
  on(target, "run", run, { capture: true });
  target.dispatchEvent(new Event("run"));
}

/** The `context` option of Svelte's `mount`. */
export function contextOf(app: App): Map<unknown, App> {
  return new Map([[App, app]]);
}

/** Call while a component initializes. */
export function useApp(): App {
  return getContext<App>(App);
}
