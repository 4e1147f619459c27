/** Actions on a whole zone: powering it off, isolating it, and setting its latency to another zone. */
import { act, offlineOr } from "./act.ts";
import { obstacleTo, zoneFaultOf } from "../derive/zones.ts";
import type { App } from "../state/app.svelte.ts";
import type { Action } from "../state/screen.svelte.ts";
import { zonesText as t } from "../text/zones.ts";

function powerAction(app: App, zone: string): Action {
  const fault = zoneFaultOf(app.lab.faults, "zone-off", zone);
  const label = (fault === undefined ? t.actions.powerOff : t.actions.powerOn)(zone);
  return {
    id: `power-zone-${zone}`,
    label,
    icon: "power",
    ...(fault === undefined && { tone: "bad" }),
    separated: true,
    blocked: offlineOr(app, ""),
    run: () =>
      fault === undefined
        ? act(app, label, "zone.powerOff", { zone })
        : act(app, label, "fault.undo", { id: fault.id }),
  };
}

function isolateAction(app: App, zone: string): Action {
  const fault = zoneFaultOf(app.lab.faults, "zone-isolated", zone);
  const label = (fault === undefined ? t.actions.isolate : t.actions.reconnect)(zone);
  return {
    id: `isolate-zone-${zone}`,
    label,
    icon: fault === undefined ? "isolate" : "heal",
    blocked: offlineOr(app, fault === undefined ? obstacleTo("cut", zone, app.lab.state) : ""),
    run: () =>
      fault === undefined ? act(app, label, "zone.isolate", { zone }) : act(app, label, "fault.undo", { id: fault.id }),
  };
}

function latencyAction(app: App, zone: string): Action {
  return {
    id: `latency-zone-${zone}`,
    label: t.actions.latency(zone),
    icon: "clock",
    blocked: offlineOr(app, obstacleTo("delay", zone, app.lab.state)),
    run: () => (app.screen.dialog = { kind: "zone-latency", zone }),
  };
}

export function zoneActions(app: App, zone: string): Action[] {
  return [powerAction(app, zone), isolateAction(app, zone), latencyAction(app, zone)];
}
