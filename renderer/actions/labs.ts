/** Lab actions for the lab menu and the command palette. */
import { isTemporaryLab, type LabSummary } from "../../core/contract/labs/state.ts";
import { lab, labs, screen } from "../state/app.svelte.ts";
import type { Action, LabsPage } from "../state/screen.svelte.ts";
import { text } from "../text/index.ts";
import { welcomeAction } from "../welcome/action.ts";

const t = text.labs;
const SHOWN_MAX = 12;

/** Whether the backend has a lab library. */
export function hasLibrary(): boolean {
  return lab.present?.lab.id !== undefined;
}

function showPage(page: LabsPage): void {
  screen.dialog = { kind: "labs", page };
}

function page(name: "list" | "create" | "import", label: string, icon: string, separated = false): Action {
  return {
    id: `labs-${name}`,
    label,
    icon,
    separated,
    blocked: lab.online ? "" : text.actions.offline,
    run: () => showPage({ name }),
  };
}

function pageActions(): Action[] {
  if (!hasLibrary()) return [];
  return [page("create", t.create, "plus", true), page("import", t.importOne, "snapshot"), page("list", t.all, "rows")];
}

/** Running labs first, then the most recently used. */
function switches(): Action[] {
  const rank = (one: LabSummary): number => (one.state === "running" ? 0 : 1);
  const others = labs.all
    .filter((one) => !one.shown && one.shape !== null)
    .sort((a, b) => rank(a) - rank(b) || b.usedAt - a.usedAt);
  return others.slice(0, SHOWN_MAX).map((one) => ({
    id: `lab-${one.id}`,
    label: t.switchTo(one.name),
    short: one.name,
    icon: one.state === "running" ? "play" : "cluster",
    blocked: lab.online ? (one.state === "elsewhere" ? t.blocked.elsewhere : "") : text.actions.offline,
    run: () => showPage({ name: "open", id: one.id }),
  }));
}

export function labActions(): Action[] {
  return hasLibrary() ? [...switches(), ...pageActions()] : [];
}

/** Actions on the displayed lab. Each opens a page of the labs dialog. */
export function ownLabActions(): Action[] {
  const own = lab.present?.lab;
  const id = own?.id;
  if (own === undefined || id === undefined || isTemporaryLab(id)) return [];
  return (
    [
      ["clone", t.cloneOf, "copy"],
      ["rename", t.renameOf, "edit"],
      ["save", t.saveOf, "save"],
    ] as const
  ).map(([name, label, icon]) => ({
    id: `labs-${name}`,
    label: label(own.name),
    icon,
    blocked: lab.online ? "" : text.actions.offline,
    run: () => showPage({ name, id }),
  }));
}

/**
 * Opens the menu below the lab's name. Listing labs is slow, because the backend measures each lab's directory, so only
 * the first call waits for it. The dialog that an entry opens reloads the list.
 */
export async function openLabMenu(at: HTMLElement): Promise<void> {
  const loading = labs.load();
  if (!labs.loaded) await loading;
  const { left, bottom } = at.getBoundingClientRect();
  screen.openMenu({
    x: left,
    y: bottom + 2,
    label: t.title,
    actions: [...labActions(), welcomeAction()],
    returnTo: at,
  });
}
