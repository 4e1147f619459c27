/** The `healthy` check: each member serves a linearizable read. */
import type { CheckKind } from "../kind.ts";
import { statuses } from "../queries.ts";
import { bad, type Evaluate, good, list } from "../verdict.ts";

const evaluate: Evaluate = async (args, inspector) => {
  const hosts = args.words("hosts", inspector.hosts);
  const answers = await Promise.all(hosts.map((host) => inspector.serves(host)));
  const silent = hosts.filter((_, at) => answers[at] !== true);
  const learners = (await statuses(silent, inspector)).filter(({ learner }) => learner).map(({ host }) => host);
  if (learners.length > 0)
    return bad(`linearizable reads fail on ${list(learners)}: a learner does not serve them until it is promoted`);
  return silent.length === 0
    ? good(`linearizable reads succeed on ${list(hosts)}`)
    : bad(`linearizable reads fail on ${list(silent)}: etcd is down there, or has no quorum`);
};

export const kind: CheckKind = { name: "healthy", takes: { hosts: "hosts!" }, evaluate };
