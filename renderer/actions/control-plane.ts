/** The actions of the picture of the control plane: the menus of its boxes, and step mode. */
import type { ComponentName } from "../../core/contract/control-plane/components.ts";
import { isComponent, type MemberView } from "../../core/contract/members/state.ts";
import { act, offlineOr } from "./act.ts";
import { misconfigureActions, toggleAction, turnAction } from "./components.ts";
import { memberActions, memberMenu } from "./members.ts";
import { hasControlPlane } from "../derive/control-plane.ts";
import { hasNoEtcd } from "../derive/member-display.ts";
import type { App } from "../state/app.svelte.ts";
import type { Action, OverviewTab } from "../state/screen.svelte.ts";
import { text } from "../text/index.ts";

const t = text.actions;
const ETCD_VERBS = ["start", "stop", "kill", "pause", "resume", "restart"] as const;

/** The menu of a component in the picture. An embedded component has the menu of the API server that it runs in. */
export function componentActions(app: App, host: string, part: ComponentName): Action[] {
  const service = app.lab.state?.services.find((one) => one.host === host && one.name === part);
  if (service === undefined) return part === "kube-apiserver" ? [] : componentActions(app, host, "kube-apiserver");
  const isRunning = service.active === "active" || service.active === "activating";
  return [
    turnAction(app, part, service),
    toggleAction(app, "component-paused", host, part, isRunning),
    toggleAction(app, "component-isolated", host, part, isRunning),
    ...misconfigureActions(app, part, service),
  ];
}

/** The short menu of etcd's box. A host runs more than etcd, so each label says what the action affects. */
export function etcdActions(app: App, host: string): Action[] {
  const member = app.lab.member(host);
  if (member === undefined) return [];
  const all = memberMenu(app, member);
  const isOff = app.lab.faults.some((fault) => fault.kind === "powered-off" && fault.host === host);
  const labels = Object.entries(t.etcdMenu(host, isOff));
  return [
    ...labels.flatMap(([verb, label]) =>
      all
        .filter(({ id }) => id === `${verb}-${host}`)
        .map((action) => ({ ...action, label, separated: ["isolate", "join", "show"].includes(verb) })),
    ),
    { id: `more-${host}`, label: t.allActions, icon: "more", run: () => app.screen.reopenMenu(all) },
  ];
}

/** All actions on a host. Beside Kubernetes, "Stop m1" could mean the host or its etcd, and a worker has no etcd. */
export function hostActions(app: App, member: MemberView): Action[] {
  const actions = memberActions(app, member);
  if (app.lab.state === null || !hasControlPlane(app.lab.state)) return actions;
  const labels = t.etcdMenu(member.host, false);
  return actions.flatMap((action) => {
    const verb = ETCD_VERBS.find((one) => action.id === `${one}-${member.host}`);
    if (verb === undefined) return [action];
    return hasNoEtcd(member)
      ? []
      : [{ ...action, label: verb === "restart" ? t.restartEtcd(member.host) : labels[verb] }];
  });
}

/** A worker has no box of etcd, whose menu has these actions on a control plane. */
export function powerActions(app: App, host: string): Action[] {
  return etcdActions(app, host).filter(({ id }) =>
    ["isolate", "join", "power"].some((verb) => id === `${verb}-${host}`),
  );
}

export function showOverview({ preferences, screen }: App, tab: OverviewTab): void {
  screen.overviewTab = tab;
  preferences.set("view", "cluster");
}

/** Switches between the picture and etcd's members. From another view, it shows the members. */
export function toggleOverview(app: App): void {
  showOverview(
    app,
    app.preferences.get("view") === "cluster" && app.screen.overviewTab === "etcd" ? "control-plane" : "etcd",
  );
}

export function controllerStepAction(app: App): Action {
  const stepping = app.lab.state?.controlPlane?.step.stepping === true;
  const label = stepping ? t.controllerStepOff : t.controllerStepOn;
  return {
    id: "step-controllers",
    label,
    icon: "step",
    blocked: offlineOr(app, ""),
    run: () => {
      if (!stepping) showOverview(app, "control-plane");
      act(app, label, "controllers.step", { on: !stepping });
    },
  };
}

/** For the command palette; empty in a lab without Kubernetes. */
export function controlPlaneActions(app: App): Action[] {
  const { lab } = app;
  if (lab.state === null || !hasControlPlane(lab.state)) return [];
  const next = lab.state.controlPlane?.step.held[0];
  return [
    {
      id: "control-plane",
      label: t.showControlPlane,
      icon: "kubernetes",
      run: () => showOverview(app, "control-plane"),
    },
    controllerStepAction(app),
    {
      id: "deliver-next",
      label: t.deliverNext,
      icon: "step",
      blocked: offlineOr(app, next === undefined ? t.noHeldEvent : ""),
      run: () => next !== undefined && act(app, t.deliverNext, "controllers.deliver", { event: next.id }),
    },
    {
      id: "next-change",
      label: t.nextChange,
      icon: "step",
      blocked: offlineOr(app, next === undefined ? t.noHeldEvent : ""),
      run: () => act(app, t.nextChange, "controllers.nextChange", {}),
    },
    ...lab.state.services.filter(isComponent).flatMap(({ host, name }) => componentActions(app, host, name)),
  ];
}
