import { expect, it } from "vitest";
import type { HostSettings } from "./host-settings.ts";
import type { LabSnapshot } from "./lab-snapshot.ts";
import { planExport } from "./plan.ts";

it.each([
  ["3.5.1", "3.5.37"],
  ["3.5.10", "3.5.37"],
  ["3.5.11", "3.5.11"],
  ["3.6.1", "3.6.1"],
])("exports a lab of etcd %s as %s, which has the probes and restore flags", (release, exported) => {
  const source: HostSettings = { host: "m1", settings: new Map([["name", "m1"]]), release, database: "", wal: "" };
  const metadata = { clusterVersion: release, members: [{ id: "a1", name: "m1", isLearner: false }] };
  const snapshot = { source, metadata, keys: 0, revision: 1, bytes: 0, notes: [] } as unknown as LabSnapshot;
  expect(planExport("old", [source], snapshot)).toMatchObject({
    release: exported,
    notes: release === exported ? [] : [expect.stringContaining(`instead of ${release}`)],
  });
});
