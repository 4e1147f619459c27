/** The `leader` check: the cluster has a leader, optionally on or not on a given host. */
import type { CheckKind } from "../kind.ts";
import { statuses } from "../queries.ts";
import { bad, type Evaluate, good } from "../verdict.ts";

const evaluate: Evaluate = async (args, inspector) => {
  const known = await statuses(inspector.hosts, inspector);
  const leads = known.find((one) => one.id === one.leader);
  if (leads === undefined) return bad("the cluster has no leader");
  if (args.has("is") && leads.host !== args.text("is"))
    return bad(`${leads.host} is the leader; it should be ${args.text("is")}`);
  if (args.has("not") && leads.host === args.text("not"))
    return bad(`${leads.host} is the leader; it should be another member`);
  return good(`${leads.host} is the leader`);
};

export const kind: CheckKind = { name: "leader", takes: { any: "boolean", is: "host", not: "host" }, evaluate };
