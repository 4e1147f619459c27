/** Lab actions for the lab menu and the command palette. */
import { isTemporaryLab, type LabSummary } from "../../core/contract/labs/state.ts";
import type { App } from "../state/app.svelte.ts";
import type { Action, LabsPage } from "../state/screen.svelte.ts";
import { text } from "../text/index.ts";
import { welcomeAction } from "../welcome/action.ts";

const t = text.labs;
const SHOWN_MAX = 12;

/** Whether the backend has a lab library. */
export function hasLibrary({ lab }: App): boolean {
  return lab.present?.lab.id !== undefined;
}

function showPage({ screen }: App, page: LabsPage): void {
  screen.dialog = { kind: "labs", page };
}

function page(app: App, name: "list" | "create" | "import", label: string, icon: string, separated = false): Action {
  return {
    id: `labs-${name}`,
    label,
    icon,
    separated,
    blocked: app.lab.online ? "" : text.actions.offline,
    run: () => showPage(app, { name }),
  };
}

function pageActions(app: App): Action[] {
  if (!hasLibrary(app)) return [];
  return [
    page(app, "create", t.create, "plus", true),
    page(app, "import", t.importOne, "snapshot"),
    page(app, "list", t.all, "rows"),
  ];
}

/** Running labs first, then the most recently used. */
function switches(app: App): Action[] {
  const rank = (one: LabSummary): number => (one.state === "running" ? 0 : 1);
  const others = app.labs.all
    .filter((one) => !one.shown && one.shape !== null)
    .sort((a, b) => rank(a) - rank(b) || b.usedAt - a.usedAt);
  return others.slice(0, SHOWN_MAX).map((one) => ({
    id: `lab-${one.id}`,
    label: t.switchTo(one.name),
    short: one.name,
    icon: one.state === "running" ? "play" : "cluster",
    blocked: app.lab.online ? (one.state === "elsewhere" ? t.blocked.elsewhere : "") : text.actions.offline,
    run: () => showPage(app, { name: "open", id: one.id }),
  }));
}

export function labActions(app: App): Action[] {
  return hasLibrary(app) ? [...switches(app), ...pageActions(app)] : [];
}

/** Actions on the displayed lab. Each opens a page of the labs dialog. */
export function ownLabActions(app: App): Action[] {
  const own = app.lab.present?.lab;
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
    blocked: app.lab.online ? "" : text.actions.offline,
    run: () => showPage(app, { name, id }),
  }));
}

/**
 * Opens the menu below the lab's name. Listing labs is slow, because the backend measures each lab's directory, so only
 * the first call waits for it. The dialog that an entry opens reloads the list.
 */
export async function openLabMenu(app: App, at: HTMLElement): Promise<void> {
  const loading = app.labs.load();
  if (!app.labs.loaded) await loading;
  const { left, bottom } = at.getBoundingClientRect();
  app.screen.openMenu({
    x: left,
    y: bottom + 2,
    label: t.title,
    actions: [...labActions(app), welcomeAction(app)],
    returnTo: at,
  });
}
