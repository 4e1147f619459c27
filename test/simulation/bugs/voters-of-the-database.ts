import type { UnsimulatedBug } from "./bug.ts";

export const bug: Omit<UnsimulatedBug, "name"> = {
  about:
    "the voters are read from the database, which lists the old cluster after a restore by etcd 3.4, so the member hangs",
  origin: "Quorum Lab itself",
  edits: [
    {
      file: "core/etcd/server/startup/recovery.ts",
      from: "withinReach(state, logMembership(snapshot, contents.entries, appliedIndex, maxLearners), consistent);",
      to: "ConfState.create({ voters: state.cluster.members().map(({ id }) => id) });",
    },
  ],
  test: "test/peers/restored-by-3.4.test.ts",
};
