import { expect, test } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { Observation } from "./observation.ts";

test("a member's metrics name its peers by their hosts, because a restore changes their IDs", () => {
  let present = "";
  const seen = new Observation(
    nodeClock,
    {
      lab: { name: "lab", folder: "", version: "0", startedAt: 0 },
      mail: { stepping: false, letters: [] },
      ...{ members: [], faults: [], logs: [], timeline: [], services: [], terminals: [] },
    },
    { hostOf: (id) => (id === present ? "m2" : undefined), shownOn: (_, text) => text, termOn: () => 0 },
  );
  const sizes = { committed: 1, pending: 0, dbSize: 0, dbSizeInUse: 0, residentBytes: 0 };
  for (const [at, id] of ["a1", "a1", "b2"].entries()) {
    present = id;
    const roundTrip = { [id]: [at, at * 2] } as const;
    seen.measured("m1", { kind: "meters", at, fsync: [0, 0], backendCommit: [0, 0], roundTrip, ...sizes });
  }
  seen.close();
  const samples = seen.metersOf("m1").list();
  expect(samples.map(({ roundTripMs }) => roundTripMs)).toEqual([{ m2: 2 }, { m2: 2 }]);
});
