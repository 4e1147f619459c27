/** What the rest of the UI needs of the Class tab at startup. The tab itself is loaded on demand. */
import { CLASS_EXTENSION } from "../../core/contract/classroom/state.ts";
import type { App } from "../state/app.svelte.ts";
import { LearnStore } from "../views/learn/store.svelte.ts";

export function showClassTab(app: App): void {
  app.preferences.set("view", "learn");
  app.feature(LearnStore).tab = "class";
}

/** A window that was opened for a class file starts with the Class tab, but not again when a lesson reloads it. */
export function showOpenedClass(app: App): void {
  const url = new URL(location.href);
  if (!url.searchParams.has("class")) return;
  url.searchParams.delete("class");
  history.replaceState(null, "", url);
  showClassTab(app);
}

export const isClassFile = (file: File): boolean => file.name.toLowerCase().endsWith(CLASS_EXTENSION);
