/** The `db` check: the size and fragmentation of the members' databases. */
import type { CheckKind } from "../kind.ts";
import { size, statuses } from "../queries.ts";
import { bad, type Evaluate, good, unreachable } from "../verdict.ts";

const evaluate: Evaluate = async (args, inspector) => {
  const hosts = args.words("hosts", inspector.hosts);
  const known = await statuses(hosts, inspector);
  const silent = hosts.filter((host) => !known.some((one) => one.host === host));
  if (silent.length > 0) return unreachable(silent);
  const big = known.find((one) => args.has("below") && one.dbSize >= args.bytes("below"));
  if (big !== undefined)
    return bad(`the database of ${big.host} is ${size(big.dbSize)}; it should be below ${args.text("below")}`);
  const fragmented = known.find(
    (one) => args.has("in-use-at-least") && one.dbSizeInUse / one.dbSize < args.number("in-use-at-least"),
  );
  if (fragmented !== undefined)
    return bad(
      `the database of ${fragmented.host} is fragmented: only ${size(fragmented.dbSizeInUse)} of ${size(fragmented.dbSize)} are in use`,
    );
  return good(`database sizes: ${known.map((one) => `${one.host} ${size(one.dbSize)}`).join(", ")}`);
};

export const kind: CheckKind = {
  name: "db",
  takes: { hosts: "hosts!", below: "bytes", "in-use-at-least": "number" },
  evaluate,
};
