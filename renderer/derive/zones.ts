/** How the pictures group hosts by zone, and which faults belong to a zone. */
import type { LabState } from "../../core/contract/state.ts";
import type { ActiveFault } from "../../core/contract/faults/state.ts";
import { type Zone, type ZoneFaultKind, zonesOf } from "../../core/contract/zones/state.ts";
import { zonesText } from "../text/zones.ts";

/** The zones, followed by a group named "" for the hosts that are in no zone. A lab without zones has only that group. */
export function hostGroupsOf(members: Parameters<typeof zonesOf>[0]): Zone[] {
  const zones = zonesOf(members);
  const rest = members.map(({ host }) => host).filter((host) => !zones.some(({ hosts }) => hosts.includes(host)));
  return rest.length === 0 ? zones : [...zones, { name: "", hosts: rest }];
}

/** The active fault of that kind which affects all of `zones`. */
export function zoneFaultOf(
  faults: readonly ActiveFault[],
  kind: ZoneFaultKind,
  ...zones: string[]
): ActiveFault | undefined {
  return faults.find((fault) => fault.kind === kind && zones.every((zone) => fault.zones?.includes(zone)));
}

export type ZoneState = "off" | "partly-off" | "isolated";

/** A zone is partly off after some of its hosts were powered on one by one. */
export function statesOf({ name, hosts }: Zone, faults: readonly ActiveFault[]): ZoneState[] {
  const states: ZoneState[] = [];
  const isOff = (host: string): boolean => faults.some((fault) => fault.kind === "powered-off" && fault.host === host);
  if (zoneFaultOf(faults, "zone-off", name) !== undefined) states.push(hosts.every(isOff) ? "off" : "partly-off");
  if (zoneFaultOf(faults, "zone-isolated", name) !== undefined) states.push("isolated");
  return states;
}

/** Why the links from a zone cannot be cut or delayed; "" if they can. */
export function obstacleTo(kind: "cut" | "delay", zone: string, state: LabState | null): string {
  const members = state?.members ?? [];
  const outside = members.filter((member) => member.zone !== zone && (kind === "cut" || member.zone !== undefined));
  if (outside.length === 0) return kind === "cut" ? zonesText.blocked.noOtherHost : zonesText.blocked.noOtherZone;
  if (state?.lab.concealed === true) return zonesText.blocked.concealed;
  const reasonIn = (name: string | undefined): string =>
    members.find((member) => member.zone === name && member.impossible?.[kind] !== undefined)?.impossible?.[kind] ?? "";
  const reasons = outside.map((member) => reasonIn(member.zone));
  // A cut affects all other hosts, but a latency needs only one other zone.
  return reasonIn(zone) || (kind === "delay" && reasons.includes("") ? "" : (reasons.find((why) => why !== "") ?? ""));
}

/** Leaves out the faults of hosts and links that a zone's fault causes. They are shown and undone with the zone. */
export const directFaultsOf = (faults: readonly ActiveFault[]): ActiveFault[] =>
  faults.filter(({ causedBy }) => causedBy === undefined);

export interface ZoneLatency {
  /** In the order of the picture. */
  readonly zones: readonly [string, string];
  /** In each direction. */
  readonly ms: number;
  /** The row of its line below the zones. The lines in a row do not overlap. */
  readonly lane: number;
}

/** More rows than this would take the room of the hosts. */
export const LANES_MAX = 4;

/** Those between neighbors come first, so that the shortest lines are nearest to the zones. */
export function latenciesOf(groups: readonly Zone[], faults: readonly ActiveFault[]): ZoneLatency[] {
  const lanes: (readonly [from: number, to: number])[][] = [];
  const latencies: ZoneLatency[] = [];
  for (let distance = 1; distance < groups.length; distance++)
    for (let from = 0, to = distance; to < groups.length; from++, to++) {
      const zones = [groups[from]!.name, groups[to]!.name] as const;
      const fault = zoneFaultOf(faults, "zone-latency", ...zones);
      if (fault === undefined) continue;
      const free = lanes.findIndex((lines) => lines.every(([start, end]) => end <= from || start >= to));
      const lane = free === -1 ? lanes.length : free;
      (lanes[lane] ??= []).push([from, to]);
      latencies.push({ zones, ms: fault.amount, lane });
    }
  return latencies;
}
