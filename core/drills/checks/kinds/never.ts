/** The `never` check: none of the listed dangerous actions was detected. */
import type { DangerName } from "../../records/dangers.ts";
import type { CheckKind } from "../kind.ts";
import { bad, type Evaluate, good } from "../verdict.ts";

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

const evaluate: Evaluate = (args, inspector) => {
  const acts = args.words("acts") as readonly DangerName[];
  const done = inspector.dangers().filter(({ name }) => acts.includes(name));
  return Promise.resolve(
    done.length === 0 ? good(acts.map((act) => AVOIDED[act]).join("; ")) : bad(done.map(({ text }) => text).join("; ")),
  );
};

export const kind: CheckKind = { name: "never", takes: { acts: "words!" }, evaluate };
