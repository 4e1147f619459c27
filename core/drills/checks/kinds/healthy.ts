/** The `healthy` check: each member serves a linearizable read. */
import * as v from "valibot";
import { polledKind } from "../kind.ts";
import { hostsIn, statuses } from "../queries.ts";
import { bad, good, list, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "healthy",
  runs: "often",
  args: ({ hosts }) => v.object({ hosts }),
  async evaluate(args, inspector): Promise<Verdict> {
    const hosts = hostsIn(args.hosts, inspector);
    const answers = await Promise.all(hosts.map((host) => inspector.serves(host)));
    const silent = hosts.filter((_, at) => answers[at] !== true);
    const answering = await statuses(silent, inspector);
    const learners = answering.filter(({ learner }) => learner).map(({ host }) => host);
    if (learners.length > 0)
      return bad(`linearizable reads fail on ${list(learners)}: a learner does not serve them until it is promoted`);
    if (silent.length === 0) return good(`linearizable reads succeed on ${list(hosts)}`);
    const down = silent.filter((host) => !answering.some((one) => one.host === host));
    return bad(
      down.length > 0
        ? `linearizable reads fail on ${list(silent)}: etcd does not respond on ${list(down)}`
        : `linearizable reads fail on ${list(silent)}: etcd responds there, but may have no quorum`,
    );
  },
});
