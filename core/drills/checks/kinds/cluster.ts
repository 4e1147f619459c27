/**
 * The `cluster` check: the members share one cluster ID, optionally the original one or one made from a given token.
 */
import * as v from "valibot";
import { computeMemberId } from "../../../etcd/membership/ids.ts";
import { boolean, text } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { hostsIn, statuses } from "../queries.ts";
import { bad, good, unreachable, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "cluster",
  runs: "often",
  args: ({ hosts }) => v.object({ hosts, same: v.optional(boolean), token: v.optional(text) }),
  async evaluate(args, inspector): Promise<Verdict> {
    const hosts = hostsIn(args.hosts, inspector);
    const known = await statuses(hosts, inspector);
    const silent = hosts.filter((host) => !known.some((one) => one.host === host));
    if (silent.length > 0) return unreachable(silent);
    const ids = new Set(known.map((one) => one.cluster));
    if (ids.size > 1)
      return bad(`more than one cluster: ${known.map((one) => `${one.host} is in ${one.cluster}`).join(", ")}`);
    const id = known[0]!.cluster;
    if (args.same !== undefined && args.same !== (id === inspector.firstCluster))
      return bad(
        args.same
          ? `the cluster ID changed to ${id}: this is a new cluster, not the original one`
          : `the cluster ID is still ${id}: this is the original cluster, not a new one`,
      );
    if (args.token !== undefined) {
      // the flag may have been changed since, but the IDs of the first members were computed from the token
      const { token } = args;
      const fits = (await inspector.members()).some(
        (row) => BigInt(`0x${row.id}`) === BigInt.asUintN(64, computeMemberId(row.peerUrls, token)),
      );
      return fits
        ? good(`the cluster was created with the token ${token}`)
        : bad(
            `the cluster was not created with the token ${token}, which is read only at a start with an empty data directory`,
          );
    }
    return good(`every member reports the cluster ID ${id}`);
  },
});
