/** The zones in the form that creates a lab, whose number of hosts can change. Pure. */
import type { HostZones } from "../../../core/contract/zones/state.ts";

/** If every host so far is in a zone, a further host joins the first of the smallest zones. Otherwise it has none. */
export function zonesForHosts(entered: HostZones, hostCount: number): HostZones {
  const zones = entered.slice(0, hostCount);
  const sizeOf = (name: string): number => zones.filter((zone) => zone === name).length;
  while (zones.length < hostCount)
    zones.push(zones.includes("") ? "" : (zones.toSorted((a, b) => sizeOf(a) - sizeOf(b))[0] ?? ""));
  return zones;
}
