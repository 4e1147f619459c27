/** Opens the glossary from the command palette, and either help dialog from the desktop app's Help menu. */
import { GLOSSARY, GLOSSARY_IDS, searchGlossary } from "../../core/contract/glossary/terms.ts";
import type { App } from "../state/app.svelte.ts";
import type { Action } from "../state/screen.svelte.ts";
import { glossaryText as t } from "../text/glossary.ts";

export function glossaryAction({ screen }: App): Action {
  return { id: "glossary", label: t.title, icon: "book", run: () => (screen.dialog = { kind: "glossary" }) };
}

/** One palette entry for each term whose name or alias matches. The query may start with "glossary", as labels do. */
export function termActions({ screen }: App, query: string): Action[] {
  const [first = "", ...rest] = query.trim().split(/\s+/);
  const name = first.replace(/:$/, "").toLowerCase() === t.title.toLowerCase() ? rest.join(" ") : query;
  return (name === "" ? GLOSSARY_IDS : searchGlossary(name, "names")).map((term) => ({
    id: `glossary-${term}`,
    label: t.paletteEntry(GLOSSARY[term].name),
    icon: "book",
    run: () => (screen.dialog = { kind: "glossary", term }),
  }));
}

/** Does nothing in a browser, which has no application menu. */
export function listenToHelpMenu({ screen }: App): void {
  window.quorumLabMenu?.onHelp((kind) => {
    screen.paletteOpen = false;
    screen.menu = null;
    screen.dialog = { kind };
  });
}
