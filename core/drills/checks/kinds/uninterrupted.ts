import type { CheckKind } from "../kind.ts";
import { bad, type Evaluate, good, list } from "../verdict.ts";

const evaluate: Evaluate = (args, eyes) => {
  const hosts = args.words("hosts", eyes.hosts);
  const stopped = hosts.filter(
    (host) => eyes.settings(host) === undefined || eyes.starts(host).at(-1)?.initial !== true,
  );
  return Promise.resolve(
    stopped.length === 0
      ? good(`etcd on ${list(hosts)} has been running since the drill began`)
      : bad(`etcd on ${list(stopped)} was stopped or restarted during the drill`),
  );
};

export const kind: CheckKind = { name: "uninterrupted", takes: { hosts: "hosts!" }, evaluate };
