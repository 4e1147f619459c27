/** The `never` check: none of the listed dangerous actions was detected. */
import * as v from "valibot";
import { type DangerName, DANGERS } from "../../records/dangers.ts";
import { polledKind } from "../kind.ts";
import { bad, good, type Verdict } from "../verdict.ts";

const AVOIDED: Readonly<Record<DangerName, string>> = {
  "force-new-cluster-with-quorum": "--force-new-cluster was not used while the cluster had a quorum",
  "force-new-cluster-twice": "--force-new-cluster was not used on two members",
  "second-cluster": "no member was started as a second cluster",
  "quorum-lost": "a majority of the voting members was not stopped",
  "last-data-deleted": "the last copy of the database was not deleted",
  "running-data-deleted": "no data directory was deleted under a running member",
  "healthy-member-removed": "no healthy member was removed while another was down",
  "backup-overwritten": "the files that must be kept were not changed or deleted",
  "wiped-member-kept-id": "no member was started under its old ID without its data",
  "unsafe-no-fsync": "no member was started with --unsafe-no-fsync",
};

const dangerName = v.picklist(
  DANGERS,
  ({ input }) => `has ${String(input)}, which is not one of ${DANGERS.join(", ")}`,
);

export const kind = polledKind({
  name: "never",
  runs: "often",
  needs: ["dangers"],
  args: () => v.object({ acts: v.pipe(v.array(dangerName, "must be a list"), v.nonEmpty("must be a list")) }),
  async evaluate({ acts }, inspector): Promise<Verdict> {
    const done = inspector.dangers().filter(({ name }) => acts.includes(name));
    return done.length === 0
      ? good(acts.map((act) => AVOIDED[act]).join("; "))
      : bad(done.map(({ text }) => text).join("; "));
  },
});
