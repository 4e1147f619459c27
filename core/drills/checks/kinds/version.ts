/** The `version` check: the members' server and storage versions, and whether a downgrade is in progress. */
import type { CheckKind } from "../kind.ts";
import { statuses } from "../queries.ts";
import { bad, type Evaluate, good, unreachable } from "../verdict.ts";

const evaluate: Evaluate = async (args, inspector) => {
  const hosts = args.words("hosts", inspector.hosts);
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
      (args.has("server") && !args.pattern("server").test(one.version)) ||
      (args.has("storage") && !args.pattern("storage").test(one.storage)) ||
      (args.has("downgrade") && args.flag("downgrade") !== one.downgrading),
  );
  const going = known.some((one) => one.downgrading) ? "; a downgrade is in progress" : "";
  return wrong ? bad(`${output}${going}`) : good(`${output}${going}`);
};

export const kind: CheckKind = {
  name: "version",
  takes: { hosts: "hosts!", server: "pattern", storage: "pattern", downgrade: "boolean" },
  // the leader updates the cluster version on a timer
  lags: () => true,
  evaluate,
};
