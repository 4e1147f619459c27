/** The `db` check: the size and fragmentation of the members' databases. */
import * as v from "valibot";
import { byteSize, number } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { hostsIn, size, statuses } from "../queries.ts";
import { bad, good, unreachable, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "db",
  runs: "often",
  args: ({ hosts }) => v.object({ hosts, below: v.optional(byteSize), "in-use-at-least": v.optional(number) }),
  async evaluate(args, inspector): Promise<Verdict> {
    const hosts = hostsIn(args.hosts, inspector);
    const known = await statuses(hosts, inspector);
    const silent = hosts.filter((host) => !known.some((one) => one.host === host));
    if (silent.length > 0) return unreachable(silent);
    const { below } = args;
    const big = below && known.find((one) => one.dbSize >= below.bytes);
    if (below && big)
      return bad(`the database of ${big.host} is ${size(big.dbSize)}; it should be below ${below.text}`);
    const fragmented = known.find(
      (one) => args["in-use-at-least"] !== undefined && one.dbSizeInUse / one.dbSize < args["in-use-at-least"],
    );
    if (fragmented !== undefined)
      return bad(
        `the database of ${fragmented.host} is fragmented: only ${size(fragmented.dbSizeInUse)} of ${size(fragmented.dbSize)} are in use`,
      );
    return good(`database sizes: ${known.map((one) => `${one.host} ${size(one.dbSize)}`).join(", ")}`);
  },
});
