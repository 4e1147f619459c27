/** Actions on a control-plane component: stopping, pausing, isolating or misconfiguring it. */
import { COMPONENT_LABELS, type ComponentName } from "../../core/contract/control-plane/components.ts";
import type { ComponentFaultKind } from "../../core/contract/control-plane/state.ts";
import { isComponent, type ComponentView, type ServiceView } from "../../core/contract/members/state.ts";
import type { App } from "../state/app.svelte.ts";
import type { Action } from "../state/screen.svelte.ts";
import { text } from "../text/index.ts";
import { act, offlineOr } from "./act.ts";

const t = text.actions;

const poweredOff = ({ lab }: App, host: string): string | undefined =>
  lab.faults.find((fault) => fault.host === host && fault.kind === "powered-off")?.text;

/** Resolves when the lab has answered. A failure is shown as a notice. */
export function startComponent(app: App, { host, name }: ComponentView): Promise<boolean> {
  return new Promise((resolve) =>
    act(app, t.startPart(COMPONENT_LABELS[name], host), "part.turn", { host, part: name, on: true }, resolve),
  );
}

export function turnAction(app: App, part: ComponentName, { host, active, pod }: ServiceView): Action {
  const on = active === "inactive" || (active === "failed" && pod !== true);
  const label = (on ? t.startPart : t.stopPart)(COMPONENT_LABELS[part], host);
  return {
    id: `turn-${part}-${host}`,
    label,
    icon: on ? "play" : "stop",
    blocked: offlineOr(app, poweredOff(app, host) ?? ""),
    run: () => act(app, label, "part.turn", { host, part, on }),
  };
}

export function misconfigureActions(app: App, part: ComponentName, { host, pod }: ServiceView): Action[] {
  // An API server that runs as a systemd unit has no manifest to misconfigure.
  if (part === "kube-apiserver" && pod !== true) return [];
  const label = t.misconfigurePart(COMPONENT_LABELS[part], host);
  const fault = app.lab.faults.find((one) => one.host === host && one.part === part && !(one.kind in TOGGLES));
  return [
    {
      id: `misconfigure-${part}-${host}`,
      label,
      icon: "fault",
      blocked: offlineOr(app, poweredOff(app, host) ?? fault?.text ?? ""),
      run: () => act(app, label, "fault.part", { host, part }),
    },
  ];
}

const TOGGLES = {
  "component-paused": { inject: t.pausePart, undo: t.resumePart, icons: ["pause", "play"] },
  "component-isolated": { inject: t.isolatePart, undo: t.reconnectPart, icons: ["isolate", "heal"] },
} as const;

/** Injects the fault, or undoes it if it is active. */
export function toggleAction(
  app: App,
  kind: ComponentFaultKind,
  host: string,
  part: ComponentName,
  isRunning: boolean,
): Action {
  const fault = app.lab.faults.find((one) => one.kind === kind && one.host === host && one.part === part);
  const { inject, undo, icons } = TOGGLES[kind];
  const label = (fault === undefined ? inject : undo)(COMPONENT_LABELS[part], host);
  return {
    id: `${kind}-${part}-${host}`,
    label,
    icon: icons[fault === undefined ? 0 : 1],
    ...(kind === "component-isolated" && { keys: "I" }),
    blocked: offlineOr(app, fault !== undefined || isRunning ? "" : t.partNotRunning),
    run: () =>
      fault === undefined
        ? act(app, label, "fault.component", { host, part, kind })
        : act(app, label, "fault.undo", { id: fault.id }),
  };
}

/** The components' entries in the menu of their host's member. */
export function partActions(app: App, host: string): Action[] {
  const parts = app.lab.state?.services.filter((service) => service.host === host).filter(isComponent) ?? [];
  return parts.flatMap((service, at) => [
    { ...turnAction(app, service.name, service), separated: at === 0 },
    ...misconfigureActions(app, service.name, service),
  ]);
}
