/**
 * The `quorum-kept` check: a majority of the members was always running and had joined the cluster. The dangerous
 * action `quorum-lost` counts processes, and so misses a member that runs but cannot rejoin.
 */
import * as v from "valibot";
import { polledKind } from "../kind.ts";
import { hostsIn } from "../queries.ts";
import { breach, good, list, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "quorum-kept",
  runs: "often",
  args: ({ hosts }) => v.object({ hosts }),
  async evaluate(args, inspector): Promise<Verdict> {
    const hosts = hostsIn(args.hosts, inspector);
    const absent = hosts.filter((host) => !inspector.hasJoined(host));
    // The lab may not have noticed yet that a member has rejoined, so a read must fail too.
    const isLost =
      absent.length * 2 >= hosts.length &&
      !(await Promise.all(hosts.map((host) => inspector.serves(host)))).includes(true);
    return isLost
      ? breach(`for a time, the cluster had no quorum: etcd on ${list(absent)} was stopped or had not rejoined`)
      : good("a majority of the members was always running and had joined the cluster; leader elections do not count");
  },
});
