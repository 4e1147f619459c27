/** Keeps an action from changing or selecting something in a lab that the user cannot see. */
import type { App } from "../state/app.svelte.ts";
import type { Action } from "../state/screen.svelte.ts";

/** The same action, which first returns from a job to the lab. */
export function inLab({ navigation }: App, action: Action): Action {
  return { ...action, run: () => (navigation.showLab(), action.run()) };
}
