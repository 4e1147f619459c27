/** A notice about an action that switches labs, and so reloads the page. */
import type { App } from "../state/app.svelte.ts";
import { readTabStorage, writeTabStorage } from "../state/tab-storage.ts";

const NOTICE = "quorum-lab.notice";

export function noticeAfterReload(text: string): void {
  writeTabStorage(NOTICE, text);
}

export function showStoredNotice({ screen }: App): void {
  const text = readTabStorage(NOTICE);
  writeTabStorage(NOTICE, "");
  if (text !== "") screen.notice(text, "plain");
}
