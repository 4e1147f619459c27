import type { CheckKind } from "../kind.ts";
import { statuses } from "../looks.ts";
import { bad, type Evaluate, good } from "../verdict.ts";

const evaluate: Evaluate = async (args, eyes) => {
  const known = await statuses(eyes.hosts, eyes);
  const leads = known.find((one) => one.id === one.leader);
  if (leads === undefined) return bad("the cluster has no leader");
  if (args.has("is") && leads.host !== args.text("is"))
    return bad(`${leads.host} is the leader; it should be ${args.text("is")}`);
  if (args.has("not") && leads.host === args.text("not"))
    return bad(`${leads.host} is the leader; it should be another member`);
  return good(`${leads.host} is the leader`);
};

export const kind: CheckKind = { name: "leader", takes: { any: "boolean", is: "host", not: "host" }, evaluate };
