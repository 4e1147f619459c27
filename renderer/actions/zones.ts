/** Actions on a whole zone: powering it off, isolating it, and setting its latency to another zone. */
import { act, offlineOr } from "./act.ts";
import { obstacleTo, zoneFaultOf } from "../derive/zones.ts";
import { lab, screen } from "../state/app.svelte.ts";
import type { Action } from "../state/screen.svelte.ts";
import { zonesText as t } from "../text/zones.ts";

function powerAction(zone: string): Action {
  const fault = zoneFaultOf(lab.faults, "zone-off", zone);
  const label = (fault === undefined ? t.actions.powerOff : t.actions.powerOn)(zone);
  return {
    id: `power-zone-${zone}`,
    label,
    icon: "power",
    ...(fault === undefined && { tone: "bad" }),
    separated: true,
    blocked: offlineOr(""),
    run: () =>
      fault === undefined ? act(label, "zone.powerOff", { zone }) : act(label, "fault.undo", { id: fault.id }),
  };
}

function isolateAction(zone: string): Action {
  const fault = zoneFaultOf(lab.faults, "zone-isolated", zone);
  const label = (fault === undefined ? t.actions.isolate : t.actions.reconnect)(zone);
  return {
    id: `isolate-zone-${zone}`,
    label,
    icon: fault === undefined ? "isolate" : "heal",
    blocked: offlineOr(fault === undefined ? obstacleTo("cut", zone, lab.state) : ""),
    run: () =>
      fault === undefined ? act(label, "zone.isolate", { zone }) : act(label, "fault.undo", { id: fault.id }),
  };
}

function latencyAction(zone: string): Action {
  return {
    id: `latency-zone-${zone}`,
    label: t.actions.latency(zone),
    icon: "clock",
    blocked: offlineOr(obstacleTo("delay", zone, lab.state)),
    run: () => (screen.dialog = { kind: "zone-latency", zone }),
  };
}

export function zoneActions(zone: string): Action[] {
  return [powerAction(zone), isolateAction(zone), latencyAction(zone)];
}
