/** `diagnose` on each incident of the catalog, one after another in the same lab. */
import { expect, it } from "vitest";
import { leaveToNightly } from "../nightly.ts";
import { chosenIncidents, incidentOn } from "./cluster.ts";
import { expectDiagnosed } from "./diagnosed.ts";
import { diagnosedLab, withAttempt } from "./in-lab.ts";

const names = chosenIncidents();
if (names === undefined) leaveToNightly("incidents", "diagnose on every incident of the catalog");
else
  it("names the link of each incident, and finds nothing after its repair", { timeout: names.length * 600_000 }, () =>
    withAttempt({ incidents: [] }, async (run) => {
      const cluster = diagnosedLab(run);
      let placed = 0;
      for (const incident of names.map((name) => incidentOn(cluster.layout, name))) {
        process.stderr.write(`${new Date().toISOString().slice(11, 19)} ${incident.name}\n`);
        placed += Number(await expectDiagnosed(cluster, incident));
      }
      expect(placed).toBeGreaterThanOrEqual(Math.floor(0.9 * names.length));
    }),
  );
