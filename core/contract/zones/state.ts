/** Zones: the failure domains that a lab's hosts are in. */
import { textUpTo } from "../../base/schema/fields.ts";
import { plural } from "../../base/text/numbers.ts";

/** The zone of each host, in the order m1, m2, ...; "" for a host that is in no zone. */
export type HostZones = readonly string[];

export interface Zone {
  readonly name: string;
  readonly hosts: readonly string[];
}

export const ZONE_FAULT_KINDS = ["zone-off", "zone-isolated", "zone-latency"] as const;
export type ZoneFaultKind = (typeof ZONE_FAULT_KINDS)[number];

export const zoneFaultId = (kind: ZoneFaultKind, zones: readonly string[]): string =>
  `${kind}:${zones.toSorted().join("+")}`;

/** The ID of a link's fault that a zone's fault causes. It differs from `id`, because the link can have both. */
export const causedFaultId = (causeId: string, id: string): string => `${causeId}/${id}`;

const ZONE_NAME_CHARS_MAX = 63;
export const zoneName = textUpTo(ZONE_NAME_CHARS_MAX);

/** Why the name is invalid; "" if it is valid. It must be a valid value of the label topology.kubernetes.io/zone. */
export function zoneNameProblem(name: string): string {
  if (name.length > ZONE_NAME_CHARS_MAX) return `a zone's name can have at most ${ZONE_NAME_CHARS_MAX} characters`;
  return /^[A-Za-z0-9](?:[\w.-]*[A-Za-z0-9])?$/.test(name)
    ? ""
    : "a zone's name consists of letters, digits, dashes, dots and underscores, and begins and ends with a letter or digit";
}

const namedProblem = (name: string): string => {
  const problem = zoneNameProblem(name);
  return problem === "" ? "" : `invalid zone ${quoted(name)}: ${problem}`;
};

/** A name may come from someone else's file, and is printed to terminals. */
const quoted = (name: string): string =>
  JSON.stringify(name.length > ZONE_NAME_CHARS_MAX ? `${name.slice(0, ZONE_NAME_CHARS_MAX)}...` : name).replace(
    /[\p{Cc}\p{Cf}]/gu,
    "?",
  );

/** Why these are not the zones of a lab with that many hosts; "" if they are. */
export function zonesProblem(zones: HostZones, hostCount: number): string {
  if (zones.length !== hostCount)
    return `the zones are given for ${plural(zones.length, "host")}, but the lab has ${hostCount}`;
  return zones.map((name) => (name === "" ? "" : namedProblem(name))).find((problem) => problem !== "") ?? "";
}

/** Turns lists of hosts into the zone of each host. `problem` is "" if the lists are valid. */
export function assignZones(given: readonly Zone[], hostCount: number): { zones: HostZones; problem: string } {
  const names = Array.from({ length: hostCount }, (_, at) => `m${at + 1}`);
  const zones = names.map(() => "");
  const refused = (problem: string): { zones: HostZones; problem: string } => ({ zones: [], problem });
  for (const { name, hosts } of given) {
    if (namedProblem(name) !== "") return refused(namedProblem(name));
    if (hosts.length === 0) return refused(`zone ${name} has no hosts`);
    for (const host of hosts) {
      const at = names.indexOf(host);
      if (at < 0) return refused(`unknown host ${quoted(host)} in zone ${name}; the hosts are ${names.join(", ")}`);
      if (zones[at] !== "" && zones[at] !== name) return refused(`${host} is in two zones, ${zones[at]!} and ${name}`);
      zones[at] = name;
    }
  }
  return { zones, problem: "" };
}

/** In the order of their first hosts. Hosts that are in no zone are left out. */
export function zonesOf(members: readonly { readonly host: string; readonly zone?: string | undefined }[]): Zone[] {
  const names = new Set(members.flatMap(({ zone }) => (zone === undefined || zone === "" ? [] : [zone])));
  return [...names].map((name) => ({
    name,
    hosts: members.filter(({ zone }) => zone === name).map(({ host }) => host),
  }));
}
