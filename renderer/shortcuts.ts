/** Global keyboard shortcuts. Single-key shortcuts are ignored while a text field has the focus. */
import { injectFaultAction, healAction, messageAction } from "./actions/index.ts";
import { toggleOverview } from "./actions/control-plane.ts";
import { toggleDrillCluster } from "./actions/drills.ts";
import { inLab } from "./actions/in-lab.ts";
import { hasControlPlane } from "./derive/control-plane.ts";
import { TEXT_FIELDS } from "./frame/key-label.ts";
import { focusNextPane, focusView } from "./frame/pane-focus.ts";
import { linksAction, presentAction } from "./actions/panes.ts";
import { rewindAction } from "./rewind/actions.ts";
import type { App } from "./state/app.svelte.ts";
import { offersHeal } from "./state/guidance.ts";
import { viewEntries, views } from "./views/index.ts";

function takesText(target: EventTarget | null): boolean {
  return target instanceof HTMLElement && target.matches(TEXT_FIELDS);
}

export function handleShortcut(app: App, event: KeyboardEvent): void {
  const { drills, lab, preferences, screen, terminals } = app;
  if (event.defaultPrevented) return;
  const modified = event.ctrlKey || event.metaKey;
  const inTerminal = event.target instanceof Element && event.target.closest(".xterm") !== null;
  const take = (run: () => void): void => {
    event.preventDefault();
    run();
  };
  if (event.ctrlKey && (event.code === "Backquote" || event.key === "`")) return take(() => terminals.toggle());
  // A view can open a dialog of its own.
  const hasDialog = screen.dialog !== null || document.querySelector("dialog[open]") !== null;
  const overlaid = hasDialog || screen.paletteOpen || screen.menu !== null;
  if (event.key === "F6" && !overlaid) return take(() => focusNextPane(event.shiftKey ? -1 : 1));
  if (event.ctrlKey && event.shiftKey && event.code === "KeyF") return take(() => terminals.openSearch());
  // All other shortcuts lead to views and actions that an exam does not have.
  if (drills.inExamTask) return;
  if (event.key === "F1" || (modified && !event.shiftKey && event.key.toLowerCase() === "k" && !inTerminal)) {
    return take(() => (screen.paletteOpen = !screen.paletteOpen));
  }
  if (event.key === "F2" && drills.isWorking && !overlaid) return take(() => toggleDrillCluster(app));
  if (event.ctrlKey && event.shiftKey && event.code === "KeyO") return take(() => linksAction(app).run());
  if (modified || event.altKey || takesText(event.target) || overlaid) return;
  const view = views.find((one) => viewEntries[one].shortcut === event.key);
  if (view !== undefined) {
    return take(() => {
      preferences.set("view", view);
      focusView();
    });
  }
  switch (event.key) {
    case "h":
    case "H": {
      const heal = inLab(app, healAction(app));
      if (offersHeal(app) && (heal.blocked ?? "") === "") take(() => heal.run());
      return;
    }
    case "b":
    case "B": {
      const more = inLab(app, injectFaultAction(app));
      if ((more.blocked ?? "") === "") take(() => more.run());
      return;
    }
    case "e":
    case "E":
      if (lab.state !== null && hasControlPlane(lab.state)) take(() => (toggleOverview(app), focusView()));
      return;
    case "m":
    case "M":
      return take(() => inLab(app, messageAction(app)).run());
    case "p":
    case "P":
      return take(() => presentAction(app).run());
    case "l":
    case "L":
      if (screen.presenting) take(() => (screen.showsRing = !screen.showsRing));
      return;
    case "r":
    case "R": {
      const rewind = inLab(app, rewindAction(app));
      if ((rewind.blocked ?? "") === "") take(() => rewind.run());
      return;
    }
    case "?":
      return take(() => (screen.dialog = { kind: "shortcuts" }));
    case "Escape":
      if (screen.presenting) take(() => (screen.presenting = false));
      else if (screen.selection !== null) take(() => (screen.selection = null));
      return;
  }
}
