/** `diagnose`, from the command-line archive, on each incident of the catalog that real hosts can stage. */
import { afterAll, beforeAll, expect, it } from "vitest";
import { chosenIncidents, incidentOn, isStaged } from "../incidents/cluster.ts";
import { expectDiagnosed } from "../incidents/diagnosed.ts";
import { leaveToNightly } from "../nightly.ts";
import { IncidentHosts, ON_CALL_HOSTS } from "./incident-hosts.ts";
import { describeOnRealHosts, type RealHosts } from "./real-hosts.ts";

const LIMIT_MS = 1_200_000;

function defineTests(hosts: RealHosts, names: readonly string[]): void {
  const cluster = new IncidentHosts(hosts);
  const placed: boolean[] = [];
  beforeAll(() => cluster.prepare().then(() => cluster.installArchive()), LIMIT_MS);
  afterAll(() => expect(placed.filter(Boolean).length).toBeGreaterThanOrEqual(Math.floor(0.9 * placed.length)));

  it.for(names.filter(isStaged))("%s is named, and is gone after its repair", { timeout: LIMIT_MS }, async (name) => {
    const incident = incidentOn(cluster.layout, name);
    if (await cluster.restoreIfBroken()) await cluster.installArchive();
    placed.push(await expectDiagnosed(cluster, incident));
  });
}

const names = chosenIncidents();
if (names === undefined) leaveToNightly("real-diagnose", "diagnose on every incident, on real hosts");
else describeOnRealHosts("diagnose on real hosts", (hosts) => defineTests(hosts, names), ON_CALL_HOSTS);
