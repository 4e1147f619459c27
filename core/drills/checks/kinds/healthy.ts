import type { CheckKind } from "../kind.ts";
import { bad, type Evaluate, good, list } from "../verdict.ts";

const evaluate: Evaluate = async (args, eyes) => {
  const hosts = args.words("hosts", eyes.hosts);
  const answers = await Promise.all(hosts.map((host) => eyes.serves(host)));
  const silent = hosts.filter((_, at) => answers[at] !== true);
  return silent.length === 0
    ? good(`linearizable reads succeed on ${list(hosts)}`)
    : bad(`linearizable reads fail on ${list(silent)}: etcd is down there, or has no quorum`);
};

export const kind: CheckKind = { name: "healthy", takes: { hosts: "hosts!" }, evaluate };
