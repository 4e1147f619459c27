/** The `same-data` check: the members have reached the same revision and report the same HashKV. */
import * as v from "valibot";
import { plural } from "../../../base/text/numbers.ts";
import { polledKind } from "../kind.ts";
import { hostsIn, statuses } from "../queries.ts";
import { bad, good, list, unreachable, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "same-data",
  runs: "seldom",
  args: ({ hosts }) => v.object({ hosts }),
  async evaluate(args, inspector): Promise<Verdict> {
    const hosts = hostsIn(args.hosts, inspector);
    const known = await statuses(hosts, inspector);
    const silent = hosts.filter((host) => !known.some((one) => one.host === host));
    if (silent.length > 0) return unreachable(silent);
    if (new Set(known.map(({ cluster }) => cluster)).size > 1)
      return bad(`${list(hosts)} are not all in the same cluster, so their data cannot be compared`);
    const learner = known.find((one) => one.learner);
    if (learner !== undefined)
      return bad(`${learner.host} is a learner, which does not report a hash; promote it first`);
    const revision = Math.max(...known.map((one) => one.revision));
    for (const { host } of known.filter((one) => one.revision < revision)) {
      // a linearizable read waits until a member that is only a moment behind has caught up
      await inspector.serves(host);
      const reached = (await inspector.status(host))?.revision;
      if (reached === undefined) return unreachable([host]);
      if (reached < revision)
        return bad(
          `${host} is ${plural(revision - reached, "revision")} behind and is not catching up; check that it can reach the leader`,
        );
    }
    const hashes = await Promise.all(hosts.map((host) => inspector.hash(host, revision)));
    const odd = new Map<number, string[]>();
    hosts.forEach((host, at) => odd.set(hashes[at]!, [...(odd.get(hashes[at]!) ?? []), host]));
    if (odd.size === 1) return good(`the same data on ${list(hosts)} at revision ${revision}`);
    return bad(
      `different data at revision ${revision}: ${[...odd].map(([hash, names]) => `hash ${hash} on ${list(names)}`).join("; ")}`,
    );
  },
});
