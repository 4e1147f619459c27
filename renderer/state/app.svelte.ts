/** Creates the UI's stores, one instance of each. */
import { connectToBackend } from "../link/backend-connection.ts";
import { createLinkResolver } from "../terminal/link-resolver.ts";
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

export const preferences = new Preferences();
export const screen = new Screen();
export const lab = new LabStore(connectToBackend());
preferences.keptBy((settings) => lab.call("window.keep", { settings }));
export const labs = new LabsStore(lab);
export const drills = new DrillsStore(lab, labs, preferences);
export const navigation = new Navigation(preferences, drills);
export const lastMessages = new LastMessages(lab);
export const keys = new KeysStore(lab);
export const snapshots = new SnapshotsStore(lab);
export const watching = new WatchingStore(lab);
export const meters = new MeterStore(lab);
export const terminals = new Terminals(
  lab,
  preferences,
  drills,
  navigation,
  createLinkResolver(lab, keys, preferences, screen),
);
export const welcome = new WelcomeStore(lab, preferences, navigation);
export const keeping = new KeepingStore();
export const rewind = new RewindStore(lab, screen);
