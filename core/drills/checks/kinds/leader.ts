/** The `leader` check: the cluster has a leader, optionally on or not on a given host. */
import * as v from "valibot";
import { boolean } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { statuses } from "../queries.ts";
import { bad, good, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "leader",
  runs: "often",
  args: ({ host }) => v.object({ any: v.optional(boolean), is: v.optional(host), not: v.optional(host) }),
  async evaluate(args, inspector): Promise<Verdict> {
    const known = await statuses(inspector.hosts, inspector);
    const leads = known.find((one) => one.id === one.leader);
    if (leads === undefined) return bad("the cluster has no leader");
    if (args.is !== undefined && leads.host !== args.is)
      return bad(`${leads.host} is the leader; it should be ${args.is}`);
    if (args.not !== undefined && leads.host === args.not)
      return bad(`${leads.host} is the leader; it should be another member`);
    return good(`${leads.host} is the leader`);
  },
});
