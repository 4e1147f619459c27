/** Actions on the control-plane components: stopping, pausing, isolating or misconfiguring one, and step mode. */
import { isComponent, COMPONENT_LABELS, type ComponentName } from "../../core/contract/components.ts";
import type { ComponentFaultKind } from "../../core/contract/control-plane.ts";
import type { ServiceView } from "../../core/contract/state.ts";
import { act, offlineOr } from "./act.ts";
import { hasControlPlane } from "../derive/control-plane.ts";
import { lab, preferences, screen } from "../state/app.ts";
import type { Action, OverviewTab } from "../state/screen.svelte.ts";
import { text } from "../text/index.ts";

const t = text.actions;

const poweredOff = (host: string): string | undefined =>
  lab.faults.find((fault) => fault.host === host && fault.kind === "powered-off")?.text;

function turnAction(part: ComponentName, { host, active, pod }: ServiceView): Action {
  const on = active === "inactive" || (active === "failed" && pod !== true);
  const label = (on ? t.startPart : t.stopPart)(COMPONENT_LABELS[part], host);
  return {
    id: `turn-${part}-${host}`,
    label,
    icon: on ? "play" : "stop",
    blocked: offlineOr(poweredOff(host) ?? ""),
    run: () => act(label, "part.turn", { host, part, on }),
  };
}

function misconfigureActions(part: ComponentName, { host, pod }: ServiceView): Action[] {
  // An API server that runs as a systemd unit has no manifest to misconfigure.
  if (part === "kube-apiserver" && pod !== true) return [];
  const label = t.misconfigurePart(COMPONENT_LABELS[part], host);
  const fault = lab.faults.find((one) => one.host === host && one.part === part && !(one.kind in TOGGLES));
  return [
    {
      id: `misconfigure-${part}-${host}`,
      label,
      icon: "fault",
      blocked: offlineOr(poweredOff(host) ?? fault?.text ?? ""),
      run: () => act(label, "fault.part", { host, part }),
    },
  ];
}

const TOGGLES = {
  "component-paused": { inject: t.pausePart, undo: t.resumePart, icons: ["pause", "play"] },
  "component-isolated": { inject: t.isolatePart, undo: t.reconnectPart, icons: ["isolate", "heal"] },
} as const;

/** Injects the fault, or undoes it if it is active. */
function toggleAction(kind: ComponentFaultKind, host: string, part: ComponentName, isRunning: boolean): Action {
  const fault = lab.faults.find((one) => one.kind === kind && one.host === host && one.part === part);
  const { inject, undo, icons } = TOGGLES[kind];
  const label = (fault === undefined ? inject : undo)(COMPONENT_LABELS[part], host);
  return {
    id: `${kind}-${part}-${host}`,
    label,
    icon: icons[fault === undefined ? 0 : 1],
    ...(kind === "component-isolated" && { keys: "I" }),
    blocked: offlineOr(fault !== undefined || isRunning ? "" : t.partNotRunning),
    run: () =>
      fault === undefined
        ? act(label, "fault.component", { host, part, kind })
        : act(label, "fault.undo", { id: fault.id }),
  };
}

/** The components' entries in the menu of their host's member. */
export function partActions(host: string): Action[] {
  const parts = lab.state?.services.filter((service) => service.host === host).filter(isComponent) ?? [];
  return parts.flatMap((service, at) => [
    { ...turnAction(service.name, service), separated: at === 0 },
    ...misconfigureActions(service.name, service),
  ]);
}

/** The menu of a component in the picture. An embedded component has the menu of the API server that it runs in. */
export function componentActions(host: string, part: ComponentName): Action[] {
  const service = lab.state?.services.find((one) => one.host === host && one.name === part);
  if (service === undefined) return part === "kube-apiserver" ? [] : componentActions(host, "kube-apiserver");
  const isRunning = service.active === "active" || service.active === "activating";
  return [
    turnAction(part, service),
    toggleAction("component-paused", host, part, isRunning),
    toggleAction("component-isolated", host, part, isRunning),
    ...misconfigureActions(part, service),
  ];
}

export function showOverview(tab: OverviewTab): void {
  screen.overviewTab = tab;
  preferences.set("view", "cluster");
}

/** Switches between the picture and etcd's members. From another view, it shows the members. */
export function toggleOverview(): void {
  showOverview(preferences.get("view") === "cluster" && screen.overviewTab === "etcd" ? "control-plane" : "etcd");
}

export function controllerStepAction(): Action {
  const stepping = lab.state?.controlPlane?.step.stepping === true;
  const label = stepping ? t.controllerStepOff : t.controllerStepOn;
  return {
    id: "step-controllers",
    label,
    icon: "step",
    blocked: offlineOr(""),
    run: () => {
      if (!stepping) showOverview("control-plane");
      act(label, "controllers.step", { on: !stepping });
    },
  };
}

/** For the command palette; empty in a lab without Kubernetes. */
export function controlPlaneActions(): Action[] {
  if (lab.state === null || !hasControlPlane(lab.state)) return [];
  const next = lab.state.controlPlane?.step.held[0];
  return [
    { id: "control-plane", label: t.showControlPlane, icon: "kubernetes", run: () => showOverview("control-plane") },
    controllerStepAction(),
    {
      id: "deliver-next",
      label: t.deliverNext,
      icon: "step",
      blocked: offlineOr(next === undefined ? t.noHeldEvent : ""),
      run: () => next !== undefined && act(t.deliverNext, "controllers.deliver", { event: next.id }),
    },
    ...lab.state.services.filter(isComponent).flatMap(({ host, name }) => componentActions(host, name)),
  ];
}
