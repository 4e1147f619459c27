/** What a lab and the real hosts have in common for the tests of incidents. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { CommandResult } from "../../core/drills/checks/cluster-inspector.ts";
import { IncidentCatalog } from "../../core/drills/format/incidents/catalog.ts";
import { type Incident, isIncident, type Layout } from "../../core/drills/format/incidents/incident.ts";
import { type Choices, OBSERVATION_FILE } from "../../core/drills/format/incidents/read-incident.ts";
import { inShard } from "../shard.ts";
import type { State } from "./state.ts";

export const RESOURCES = fileURLToPath(new URL("../../resources", import.meta.url));
export const catalog = new IncidentCatalog(join(RESOURCES, "incidents"));
/** Both sides draw the host and the values with this seed. */
export const SEED = 1;

export interface Cluster {
  readonly layout: Layout;
  run(host: string, command: string): Promise<CommandResult>;
}

/** The content of real-host.json. It has the names of a lab's hosts. */
export interface Observation extends State {
  readonly fingerprint: string;
  readonly clue: {
    readonly host: string;
    readonly command: string;
    readonly line: string;
    /** the logs of the incident's host that have the clue's text */
    readonly logs: readonly string[];
  };
}

export const observationPath = (name: string): string => join(catalog.directory, name, OBSERVATION_FILE);

export function storedObservation(name: string): Observation | undefined {
  const path = observationPath(name);
  return existsSync(path) ? (JSON.parse(readFileSync(path, "utf8")) as Observation) : undefined;
}

export function incidentOn(layout: Layout, name: string, choices?: Choices): Incident {
  const incident = catalog.read(name, SEED, layout, choices);
  if (!isIncident(incident)) throw new RangeError(`${name} is harmless`);
  return incident;
}

/** The others would change the clock, the swap or the disk, which real hosts share with this computer. */
export const isStaged = (name: string): boolean =>
  !/^not-compared:/m.test(catalog.files(name).texts.get("incident.md")!);

/** INCIDENTS is `all` or a list of names. @returns undefined without that variable */
export function chosenIncidents(): readonly string[] | undefined {
  const choice = process.env["INCIDENTS"];
  return choice === "all" ? inShard(catalog.onCall().map(({ name }) => name)) : choice?.split(",");
}
