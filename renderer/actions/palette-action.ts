/** An action in the command palette, and how well it matches a query. */
import { matchesWords } from "../derive/word-search.ts";
import type { Action } from "../state/screen.svelte.ts";

export interface PaletteAction extends Action {
  /** More words under which the palette finds it. */
  readonly keywords?: string;
}

/** All words must occur. Labels that start with the first word rank highest, and matches in keywords lowest. */
function score({ label, keywords }: PaletteAction, words: readonly string[]): number {
  const low = label.toLowerCase();
  if (!words.every((word) => low.includes(word)))
    return keywords !== undefined && matchesWords(`${label} ${keywords}`, words) ? 1 : 0;
  if (low.startsWith(words[0] ?? "")) return 4;
  return low.split(/\s+/).some((part) => part.startsWith(words[0] ?? "")) ? 3 : 2;
}

/** The matching actions, best first. */
export function rankActions(actions: readonly PaletteAction[], words: readonly string[]): PaletteAction[] {
  return actions
    .map((action) => ({ action, value: score(action, words) }))
    .filter(({ value }) => value > 0)
    .sort((a, b) => b.value - a.value)
    .map(({ action }) => action);
}
