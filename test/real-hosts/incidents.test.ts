/** Causes each incident of the catalog on real hosts, repairs it, and stores what it did there. */
import { writeFileSync } from "node:fs";
import { beforeAll, expect, it } from "vitest";
import {
  chosenIncidents,
  incidentOn,
  isStaged,
  type Observation,
  observationPath,
  storedObservation,
} from "../incidents/cluster.ts";
import { withoutChance } from "../incidents/differences.ts";
import { leaveToNightly } from "../nightly.ts";
import { IncidentHosts, ON_CALL_HOSTS } from "./incident-hosts.ts";
import { describeOnRealHosts, type RealHosts } from "./real-hosts.ts";

const LIMIT_MS = 1_200_000;

function defineTests(hosts: RealHosts, names: readonly string[]): void {
  const cluster = new IncidentHosts(hosts);
  beforeAll(() => cluster.prepare(), LIMIT_MS);

  it.for(names.filter(isStaged))(
    "%s shows its alert and its clue, and is repaired",
    { timeout: LIMIT_MS },
    async (name) => {
      const incident = incidentOn(cluster.layout, name);
      await cluster.reset();
      const [observed] = await Promise.allSettled([cluster.observe(incident, process.env["INCIDENT_LOGS"])]);
      const [repaired] = await Promise.allSettled([cluster.repair(incident)]);
      if (repaired.status === "rejected") await cluster.restore();
      if (observed.status === "rejected") throw observed.reason;
      if (repaired.status === "rejected") throw repaired.reason;

      const [before, now] = [storedObservation(name), observed.value];
      writeFileSync(observationPath(name), `${JSON.stringify(now, null, 2)}\n`);
      if (before?.fingerprint !== now.fingerprint) return;
      const outcomeOf = (one: Observation) => ({ ...withoutChance(one, now), clue: one.clue.line });
      expect(outcomeOf(now), "the same scripts have the same outcome").toEqual(outcomeOf(before));
    },
  );
}

const names = chosenIncidents();
if (names === undefined) leaveToNightly("real-incidents", "every incident on real hosts");
else describeOnRealHosts("incidents on real hosts", (hosts) => defineTests(hosts, names), ON_CALL_HOSTS);
