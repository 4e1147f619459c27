/** The `uninterrupted` check: etcd was neither stopped nor restarted during the attempt. */
import type { CheckKind } from "../kind.ts";
import { bad, type Evaluate, good, list } from "../verdict.ts";

const evaluate: Evaluate = (args, inspector) => {
  const hosts = args.words("hosts", inspector.hosts);
  const stopped = hosts.filter(
    (host) => inspector.settings(host) === undefined || inspector.starts(host).at(-1)?.initial !== true,
  );
  return Promise.resolve(
    stopped.length === 0
      ? good(`etcd on ${list(hosts)} has been running since the drill began`)
      : bad(`etcd on ${list(stopped)} was stopped or restarted during the drill`),
  );
};

export const kind: CheckKind = { name: "uninterrupted", takes: { hosts: "hosts!" }, evaluate };
