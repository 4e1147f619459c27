/** The `one-at-a-time` check: no two of the members were ever stopped, or still starting, at the same moment. */
import * as v from "valibot";
import { polledKind } from "../kind.ts";
import { hostsIn } from "../queries.ts";
import { breach, good, list, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "one-at-a-time",
  runs: "often",
  args: ({ hosts }) => v.object({ hosts }),
  async evaluate(args, inspector): Promise<Verdict> {
    const hosts = hostsIn(args.hosts, inspector);
    const together = inspector
      .downTogether()
      .map((down) => down.filter((host) => hosts.includes(host)))
      .find((down) => down.length > 1);
    return together === undefined
      ? good("at most one member was down at any time")
      : breach(`etcd on ${list(together)} was stopped, or had not yet rejoined, at the same time`);
  },
});
