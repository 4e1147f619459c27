/** Copies text to the clipboard, and says whether that worked. */
import type { App } from "../state/app.svelte.ts";
import { text } from "../text/index.ts";

export function copy({ screen }: App, content: string): void {
  navigator.clipboard.writeText(content).then(
    () => screen.notice(text.notices.copied, "plain"),
    () => screen.notice(text.notices.notCopied),
  );
}
