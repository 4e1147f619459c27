/** What the rest of the UI needs of the Class tab at startup. The tab itself is loaded on demand. */
import { CLASS_EXTENSION } from "../../core/contract/classroom/state.ts";
import { preferences } from "../state/app.svelte.ts";
import { learn } from "../views/learn/store.svelte.ts";

export function showClassTab(): void {
  preferences.set("view", "learn");
  learn.tab = "class";
}

/** A window that was opened for a class file starts with the Class tab, but not again when a lesson reloads it. */
export function showOpenedClass(): void {
  const url = new URL(location.href);
  if (!url.searchParams.has("class")) return;
  url.searchParams.delete("class");
  history.replaceState(null, "", url);
  showClassTab();
}

export const isClassFile = (file: File): boolean => file.name.toLowerCase().endsWith(CLASS_EXTENSION);
