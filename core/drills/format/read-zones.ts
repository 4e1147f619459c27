/** Reads `zones` in the front matter of a drill or a lesson. */
import { assignZones, type HostZones } from "../../contract/zones/state.ts";

/** @returns undefined if the field is absent, or after reporting why it is invalid */
export function readZones(value: unknown, hostCount: number, say: (message: string) => void): HostZones | undefined {
  if (value === undefined) return undefined;
  const entries = typeof value === "object" && value !== null && !Array.isArray(value) ? Object.entries(value) : [];
  if (entries.length === 0 || !entries.every(([, hosts]) => isHostList(hosts)))
    return void say("zones must map each zone to a list of hosts, such as {dc1: [m1, m2], dc2: [m3]}");
  const { zones, problem } = assignZones(
    entries.map(([name, hosts]) => ({ name, hosts: hosts as string[] })),
    hostCount,
  );
  return problem === "" ? zones : void say(`zones: ${problem}`);
}

const isHostList = (value: unknown): boolean => Array.isArray(value) && value.every((host) => typeof host === "string");
