/** Runs an action of the drill pages, and shows a notice if it fails. */
import type { App } from "../../state/app.svelte.ts";
import { text } from "../../text/index.ts";

export async function attempt({ screen }: App, what: string, action: Promise<unknown>): Promise<void> {
  try {
    await action;
  } catch (error) {
    screen.notice(text.notices.failed(what, error instanceof Error ? error.message : String(error)));
  }
}
