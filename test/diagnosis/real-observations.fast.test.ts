/** The judgment of `diagnose`, on what it observed on real kubeadm hosts during and after each incident. */
import { expect, it } from "vitest";
import type { DiagnosisReport } from "../../core/contract/diagnosis/report.ts";
import type { Layout } from "../../core/drills/format/incidents/incident.ts";
import { diagnose } from "../../core/recovery/diagnosis/index.ts";
import { catalog, incidentOn, isStaged } from "../incidents/cluster.ts";
import { namesPlace } from "../incidents/named-place.ts";
import { realObservations } from "./real-observations.ts";

const HOSTS = ["cp1", "cp2", "cp3", "w1", "w2"];
const LAYOUT: Layout = {
  kind: "virtual-ip",
  controlPlanes: HOSTS.slice(0, 3),
  workers: HOSTS.slice(3),
  addresses: Object.fromEntries(HOSTS.map((host, at) => [host, `10.77.0.${at + 1}`])),
  virtualIp: "10.77.0.100",
};
const observed = realObservations();
const names = catalog.onCall().flatMap(({ name }) => (isStaged(name) && `${name}.broken` in observed ? name : []));
const reportOn = (key: string): Promise<DiagnosisReport> => diagnose([{ name: key, text: observed[key]! }]);

it("names the link of every incident first, and the file or setting of nine in ten", async () => {
  const unplaced: string[] = [];
  for (const incident of names.map((name) => incidentOn(LAYOUT, name))) {
    const { causes, verdict } = await reportOn(`${incident.name}.broken`);
    expect.soft(causes[0]?.link, `${incident.name}: ${verdict}`).toBe(incident.component);
    if (!namesPlace(causes[0], incident)) unplaced.push(incident.name);
  }
  expect(names.length).toBeGreaterThanOrEqual(60);
  expect(unplaced.length, unplaced.join()).toBeLessThanOrEqual(names.length / 10);
});

it("calls the host healthy after each repair, although its logs still have the errors", async () => {
  for (const name of names) expect.soft((await reportOn(`${name}.repaired`)).verdict, name).toMatch(/^Healthy/);
});

it("has no private key and no token in any file", () => {
  for (const [name, text] of Object.entries(observed))
    expect(/PRIVATE KEY|key-data: (?!hidden)|eyJ[\w-]{16}|auth_pass (?!hidden)/.exec(text)?.[0], name).toBeUndefined();
});
