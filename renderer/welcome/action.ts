/** Reopens the welcome page, from the lab menu or the command palette. */
import type { App } from "../state/app.svelte.ts";
import type { Action } from "../state/screen.svelte.ts";
import { text } from "../text/index.ts";

export function welcomeAction({ welcome }: App): Action {
  return { id: "welcome", label: text.actions.welcome, icon: "hint", separated: true, run: () => welcome.open() };
}
