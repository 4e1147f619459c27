import type { OutsideBug } from "./bug.ts";

export const bug: Omit<OutsideBug, "name"> = {
  about:
    "who votes is read from the database, which after a restore by a 3.4 tool is another cluster's: the member hangs for ever",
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
