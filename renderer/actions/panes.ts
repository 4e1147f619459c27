/** Actions on the UI itself: panes, separate windows, presenter mode and terminal links. */
import type { App } from "../state/app.svelte.ts";
import { views } from "../views/index.ts";
import type { SingleView } from "../state/preferences.svelte.ts";
import type { Action } from "../state/screen.svelte.ts";
import { TEXT_SIZES } from "../styles/zoom.ts";
import { text } from "../text/index.ts";
import type { PaletteAction } from "./palette-action.ts";

const t = text.actions;

/** Opens this page in a separate window for one view. The token is passed in the URL's fragment. */
export function windowAction({ lab, screen }: App, view: SingleView): Action {
  return {
    id: `window-${view}`,
    label: text.windows.open(text.windowNames[view]),
    icon: "window",
    run: () => {
      const id = lab.state?.lab.id ?? "";
      const search = id === "" ? `?view=${view}` : `?view=${view}&lab=${id}`;
      const opened = window.open(
        `${location.pathname}${search}${location.hash}`,
        `quorum-lab-${view}-${id}`,
        "popup,width=1100,height=760",
      );
      // Electron opens the window itself and returns no handle.
      if (opened === null && window.quorumLab === undefined) screen.notice(text.windows.blocked);
    },
  };
}

export function presentAction({ screen }: App): Action {
  return {
    id: "present",
    label: screen.presenting ? t.presentOff : t.present,
    keys: "P",
    icon: "present",
    run: () => {
      screen.presenting = !screen.presenting;
      if (screen.presenting) screen.selection = null;
    },
  };
}

/** Opens a menu of the links in the active terminal, as a keyboard alternative to clicking them. */
export function linksAction({ lab, screen, terminals }: App): Action {
  return {
    id: "links",
    label: t.followLink,
    keys: "Ctrl Shift O",
    icon: "jump",
    blocked: lab.connected ? "" : t.offline,
    run: () => {
      const things = terminals.named.toReversed();
      if (things.length === 0) return screen.notice(text.terminal.noLinks, "plain");
      const pane = document.getElementById("terminal-pane")?.getBoundingClientRect();
      screen.openMenu({
        x: pane?.left ?? 100,
        y: pane?.top ?? 100,
        label: text.terminal.links,
        actions: things.map((thing) => ({
          id: `${thing.kind} ${thing.value}`,
          label: text.terminal.linkTo[thing.kind](thing.value),
          icon: { member: "members", key: "keys", revision: "timeline", index: "log" }[thing.kind],
          run: () => terminals.follow(thing),
        })),
        returnTo: document.activeElement instanceof HTMLElement ? document.activeElement : null,
      });
    },
  };
}

export function paneActions(app: App): PaletteAction[] {
  const { preferences } = app;
  return [
    presentAction(app),
    linksAction(app),
    ...([...views, "terminal"] as const).map((view) => windowAction(app, view)),
    { id: "inspector-right", label: t.inspectorRight, icon: "panes", run: () => preferences.set("inspector", "right") },
    { id: "inspector-left", label: t.inspectorLeft, icon: "panes", run: () => preferences.set("inspector", "left") },
    {
      id: "inspector-hidden",
      label: t.inspectorHidden,
      icon: "panes",
      run: () => preferences.set("inspector", "hidden"),
    },
    { id: "dock-below", label: t.dockBelow, icon: "panes", run: () => preferences.set("dockSide", "bottom") },
    { id: "dock-right", label: t.dockRight, icon: "panes", run: () => preferences.set("dockSide", "right") },
    ...TEXT_SIZES.map((percent) => ({
      id: `text-size-${percent}`,
      label: t.textSize(percent),
      keywords: t.keywords.textSize,
      icon: "search",
      run: () => preferences.set("textSize", percent),
    })),
    { id: "contrast-more", label: t.moreContrast, icon: "sun", run: () => preferences.set("contrast", "more") },
    {
      id: "contrast-system",
      label: t.systemContrast,
      icon: "settings",
      run: () => preferences.set("contrast", "system"),
    },
  ];
}
