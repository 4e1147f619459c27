/** The user's actions, each defined once for menus, buttons, shortcuts and the command palette. */
import type { ActiveFault } from "../../core/contract/faults/state.ts";
import { linkFaultKinds, linkFaults } from "../../core/contract/faults/link/index.ts";
import { act, offlineOr, realEtcdReason } from "./act.ts";
import { printableKey } from "../derive/bytes.ts";
import { paneActions } from "./panes.ts";
import { controlPlaneActions, showOverview } from "./control-plane.ts";
import { drillActions } from "./drills.ts";
import { inLab } from "./in-lab.ts";
import { examAction } from "./learn.ts";
import { memberMenu, startMember, undoFault } from "./members.ts";
import type { PaletteAction } from "./palette-action.ts";
import { labActions, ownLabActions } from "./labs.ts";
import { rewindActions } from "../rewind/actions.ts";
import { savePictureActions } from "../save-picture/actions.ts";
import type { App } from "../state/app.svelte.ts";
import { offersHeal, offersUndo } from "../state/guidance.ts";
import { type View, viewEntries, views } from "../views/index.ts";
import type { Action } from "../state/screen.svelte.ts";
import { text } from "../text/index.ts";
import { viewActions } from "./views.ts";
import { welcomeAction } from "../welcome/action.ts";
import { glossaryAction } from "../glossary/actions.ts";

export { memberActions, memberMenu, openMemberPage, startMember, undoFault } from "./members.ts";

const t = text.actions;

export function healAction(app: App): Action {
  return {
    id: "heal",
    label: t.heal,
    keys: "H",
    icon: "heal",
    blocked: offlineOr(app, app.lab.faultCount === 0 ? t.noFaults : ""),
    run: () => {
      const { downMembers } = app.lab;
      // Members start last, so that they find their hosts powered on and their files restored.
      act(app, t.heal, "fault.heal", {}, () => downMembers.forEach(({ host }) => startMember(app, host)));
    },
  };
}

export function stepAction(app: App): Action {
  const { stepping } = app.lab.mail;
  return {
    id: "step",
    label: stepping ? t.stepOff : t.stepOn,
    icon: "step",
    blocked: offlineOr(app, app.lab.members.length === 0 ? text.cluster.none : realEtcdReason(app, "step-mode")),
    run: () => {
      if (!stepping && app.preferences.get("view") !== "log") showOverview(app, "etcd");
      act(app, stepping ? t.stepOff : t.stepOn, "step.set", { on: !stepping });
    },
  };
}

function undoActions(app: App, faults: readonly ActiveFault[]): Action[] {
  return faults
    .filter((fault) => offersUndo(app, fault.since))
    .map((fault) => ({
      id: `undo-${fault.id}`,
      label: text.faults.undoOf(fault.text),
      icon: "heal",
      blocked: offlineOr(app, ""),
      run: () => undoFault(app, fault),
    }));
}

/** Opens the dialog that lists all faults that can be injected into a member. */
export function injectFaultAction(app: App): Action {
  const { lab, screen } = app;
  const host = screen.selection?.kind === "member" ? screen.selection.host : (lab.members[0]?.host ?? "");
  return {
    id: "break",
    label: t.breakSomething,
    keys: "B",
    icon: "fault",
    blocked: offlineOr(app, host === "" ? text.cluster.none : ""),
    run: () => (screen.dialog = { kind: "break", host }),
  };
}

export function faultOn({ lab }: App, from: string, to: string, kind: ActiveFault["kind"]): ActiveFault | undefined {
  return lab.directFaults.find((fault) => fault.kind === kind && fault.host === from && fault.to === to);
}

/** One direction of one link. */
export function linkActions(app: App, from: string, to: string): Action[] {
  const { lab, screen } = app;
  const isOnLink = (fault: ActiveFault): boolean => fault.host === from && fault.to === to;
  const injected = lab.directFaults.filter((fault) => isOnLink(fault) && offersUndo(app, fault.since));
  const hasVrrp = lab.state?.services.some(({ host, name }) => host === from && name === "keepalived") === true;
  const kinds = linkFaultKinds.filter((kind) => kind !== "vrrp" || hasVrrp);
  const actions = kinds.map((fault): Action => {
    const { amount, window } = linkFaults[fault];
    const common = { id: `${fault}-${from}-${to}`, short: window.menu, icon: window.icon };
    if (amount === undefined)
      return {
        ...common,
        label: window.title(from, to),
        blocked: offlineOr(app, faultOn(app, from, to, fault)?.text ?? realEtcdReason(app, fault, [from, to])),
        run: () => act(app, window.title(from, to), "fault.link", { from, to, kind: fault, amount: 0 }),
      };
    return {
      ...common,
      label: `${window.title(from, to)}...`,
      blocked: offlineOr(app, realEtcdReason(app, fault, [from, to])),
      run: () => (screen.dialog = { kind: "link", fault, from, to }),
    };
  });
  if (injected.length > 0) {
    actions.push({
      id: `heal-${from}-${to}`,
      label: t.healOf(from, to),
      short: t.healOf(from, to),
      icon: "heal",
      separated: true,
      blocked: offlineOr(app, ""),
      run: () => injected.forEach((fault) => undoFault(app, fault)),
    });
  }
  const causes = new Set(lab.faults.filter(isOnLink).map(({ causedBy }) => causedBy));
  return [
    ...actions,
    ...undoActions(
      app,
      lab.faults.filter(({ id }) => causes.has(id)),
    ),
  ];
}

/** Both directions, for the menu of the link between two members. */
export function pairMenu(app: App, a: string, b: string): Action[] {
  const back = linkActions(app, b, a).map((action, at) => (at === 0 ? { ...action, separated: true } : action));
  const both: Action = {
    id: `cut-both-${a}-${b}`,
    label: t.cutBoth(a, b),
    icon: "cut",
    separated: true,
    blocked: offlineOr(
      app,
      faultOn(app, a, b, "cut") !== undefined && faultOn(app, b, a, "cut") !== undefined
        ? text.cluster.legend.cut
        : realEtcdReason(app, "cut", [a, b]),
    ),
    run: () => {
      for (const [from, to] of [
        [a, b],
        [b, a],
      ] as const)
        act(app, t.cutOf(from, to), "fault.link", { from, to, kind: "cut", amount: 0 });
    },
  };
  // Both directions offer to undo the same faults of zones.
  const there = linkActions(app, a, b).filter(({ id }) => !back.some((action) => action.id === id));
  return [...there, ...back, both];
}

export function putAction(app: App): Action {
  return {
    id: "put",
    label: t.put,
    icon: "plus",
    blocked: offlineOr(app, ""),
    run: () => (app.screen.dialog = { kind: "put", key: "", found: null }),
  };
}

export function saveSnapshotAction(app: App): Action {
  return {
    id: "save-snapshot",
    label: t.saveSnapshot,
    icon: "snapshot",
    blocked: offlineOr(app, app.lab.members.length === 0 ? text.cluster.none : ""),
    run: () => (app.screen.dialog = { kind: "save-snapshot" }),
  };
}

export function userAction(app: App): Action {
  return {
    id: "user",
    label: t.user,
    icon: "user",
    blocked: offlineOr(app, ""),
    run: () => (app.screen.dialog = { kind: "user" }),
  };
}

/** Selects the last significant Raft message. Its panel lists the other messages between the same two members. */
export function messageAction({ lab, lastMessages, screen }: App): Action {
  const mark = lastMessages.newest;
  return {
    id: "message",
    label: t.message,
    keys: "M",
    icon: "info",
    blocked:
      mark === undefined
        ? lab.members.some(({ real }) => real !== undefined)
          ? text.cluster.legend.real
          : t.noMessage
        : "",
    run: () => mark !== undefined && (screen.selection = { kind: "message", mark }),
  };
}

export function jumpAction({ screen }: App): Action {
  return { id: "jump", label: t.jump, icon: "jump", run: () => (screen.dialog = { kind: "jump" }) };
}

export function goAction({ preferences }: App, view: View): Action {
  const { shortcut } = viewEntries[view];
  return {
    id: `view-${view}`,
    label: t.go(text.views[view]),
    ...(shortcut !== undefined && { keys: shortcut }),
    icon: view,
    run: () => preferences.set("view", view),
  };
}

/** The selectable Raft speeds, as slowdown factors relative to real time. */
export const SLOWDOWNS = [1, 2, 5, 10, 20, 50, 100] as const;

function paceActions(app: App): Action[] {
  const { pace, paceOf } = text.cluster;
  return SLOWDOWNS.map((slowdown) => ({
    id: `pace-${slowdown}`,
    label: `${pace}: ${paceOf(slowdown)}`,
    icon: "clock",
    blocked: offlineOr(app, realEtcdReason(app, "slow-motion")),
    run: () => act(app, pace, "fault.pace", { slowdown }),
  }));
}

/** Actions on the selected key. */
function keyActions(app: App): Action[] {
  if (app.screen.selection?.kind !== "key") return [];
  const { key } = app.screen.selection;
  return [
    {
      id: "delete-key",
      label: t.deleteKey(printableKey(key)),
      icon: "trash",
      tone: "bad",
      blocked: offlineOr(app, ""),
      run: () => (app.screen.dialog = { kind: "delete", key }),
    },
  ];
}

/** Actions on the lab's cluster, its members and their links. */
function clusterActions(app: App): Action[] {
  const { lab } = app;
  const actions = [injectFaultAction(app), stepAction(app), ...rewindActions(app)];
  if (offersHeal(app)) actions.unshift(healAction(app));
  for (const member of lab.members) actions.push(...memberMenu(app, member));
  for (const from of lab.members)
    for (const to of lab.members) if (from !== to) actions.push(...linkActions(app, from.host, to.host));
  for (const [at, a] of lab.members.entries())
    for (const b of lab.members.slice(at + 1)) actions.push(...pairMenu(app, a.host, b.host).slice(-1));
  actions.push(
    ...controlPlaneActions(app),
    ...paceActions(app),
    putAction(app),
    ...keyActions(app),
    saveSnapshotAction(app),
    userAction(app),
    jumpAction(app),
    messageAction(app),
  );
  return actions;
}

/** All actions for the current state, for the command palette. */
export function allActions(app: App): PaletteAction[] {
  const { lab, preferences, screen, terminals } = app;
  const actions: PaletteAction[] = views.map((view) => ({
    ...goAction(app, view),
    keywords: view === "learn" ? t.keywords.learn : viewEntries[view].about,
  }));
  actions.push(
    ...clusterActions(app).map((action) => inLab(app, action)),
    ...savePictureActions(app),
    {
      id: "ring",
      label: t.ringLayout,
      icon: "cluster",
      run: () => (preferences.set("layout", "ring"), showOverview(app, "etcd")),
    },
    {
      id: "rows",
      label: t.rowLayout,
      icon: "rows",
      run: () => (preferences.set("layout", "rows"), showOverview(app, "etcd")),
    },
    { id: "survival", label: text.cluster.survivalQuestion, icon: "power", run: () => showOverview(app, "survival") },
    { id: "dock", label: t.toggleTerminal, keys: "Ctrl `", icon: "terminal", run: () => terminals.toggle() },
    {
      id: "search-terminal",
      label: t.searchTerminal,
      keys: "Ctrl Shift F",
      icon: "search",
      run: () => terminals.openSearch(),
    },
    ...paneActions(app),
    {
      id: "theme-light",
      label: t.theme(text.settings.light),
      icon: "sun",
      run: () => preferences.set("theme", "light"),
    },
    { id: "theme-dark", label: t.theme(text.settings.dark), icon: "moon", run: () => preferences.set("theme", "dark") },
    {
      id: "theme-system",
      label: t.theme(text.settings.system),
      icon: "settings",
      run: () => preferences.set("theme", "system"),
    },
    { id: "moving", label: t.moving, icon: "play", run: () => preferences.set("moving", true) },
    { id: "still", label: t.still, icon: "pause", run: () => preferences.set("moving", false) },
    ...undoActions(app, lab.directFaults).map((action) => inLab(app, action)),
    ...viewActions(app),
    ...drillActions(app),
    examAction(app),
    ...labActions(app).map((action) => inLab(app, action)),
    ...ownLabActions(app).map((action) => inLab(app, action)),
    { ...welcomeAction(app), keywords: t.keywords.help },
    { ...glossaryAction(app), keywords: t.keywords.help },
    {
      id: "settings",
      label: t.settings,
      keywords: t.keywords.settings,
      icon: "settings",
      run: () => (screen.dialog = { kind: "settings" }),
    },
    {
      id: "shortcuts",
      label: t.shortcuts,
      keywords: t.keywords.help,
      keys: "?",
      icon: "keyboard",
      run: () => (screen.dialog = { kind: "shortcuts" }),
    },
  );
  const seen = new Set<string>();
  return actions.filter((action) => !seen.has(action.id) && seen.add(action.id));
}
