/** The `revision` check: the store's revision is within given limits, or a given revision is compacted. */
import * as v from "valibot";
import { polledKind } from "../kind.ts";
import { revisionOf } from "../queries.ts";
import { bad, good, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "revision",
  runs: "often",
  args: ({ revision }) =>
    v.object({ above: v.optional(revision), "at-most": v.optional(revision), compacted: v.optional(revision) }),
  async evaluate(args, inspector): Promise<Verdict> {
    const { revision } = await inspector.range("revision", false);
    const facts = [`etcd is at revision ${revision}`];
    if (args.above !== undefined) {
      const seen = revisionOf(args.above, inspector);
      if (revision <= seen)
        return bad(`etcd is at revision ${revision}, and must be above ${seen}, which clients have already seen`);
      facts.push(`above ${seen}`);
    }
    if (args["at-most"] !== undefined && revision > revisionOf(args["at-most"], inspector))
      return bad(
        `etcd is at revision ${revision}: keys were changed after revision ${revisionOf(args["at-most"], inspector)}`,
      );
    if (args.compacted !== undefined) {
      const old = revisionOf(args.compacted, inspector);
      if (old > revision || !(await inspector.isCompacted(old)))
        return bad(`revision ${old} is not compacted, so a client that resumes from it gets no error`);
      facts.push(`and revision ${old} is compacted`);
    }
    return good(facts.join(", "));
  },
});
