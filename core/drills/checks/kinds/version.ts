/** The `version` check: the members' server and storage versions, and whether a downgrade is in progress. */
import * as v from "valibot";
import { boolean, pattern } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { hostsIn, statuses } from "../queries.ts";
import { bad, good, unreachable, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "version",
  runs: "often",
  args: ({ hosts }) =>
    v.object({ hosts, server: v.optional(pattern), storage: v.optional(pattern), downgrade: v.optional(boolean) }),
  // the leader updates the cluster version on a timer
  lags: () => true,
  async evaluate(args, inspector): Promise<Verdict> {
    const hosts = hostsIn(args.hosts, inspector);
    const known = await statuses(hosts, inspector);
    const silent = hosts.filter((host) => !known.some((one) => one.host === host));
    if (silent.length > 0) return unreachable(silent);
    const output = known
      .map(
        (one) =>
          `${one.host} runs etcd ${one.version} with storage version ${one.storage === "" ? "before 3.6" : one.storage}`,
      )
      .join(", ");
    const wrong = known.some(
      (one) =>
        (args.server !== undefined && !args.server.test(one.version)) ||
        (args.storage !== undefined && !args.storage.test(one.storage)) ||
        (args.downgrade !== undefined && args.downgrade !== one.downgrading),
    );
    const going = known.some((one) => one.downgrading) ? "; a downgrade is in progress" : "";
    return wrong ? bad(`${output}${going}`) : good(`${output}${going}`);
  },
});
