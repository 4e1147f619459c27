/** The `one-at-a-time` check: no two of the members were ever stopped, or still starting, at the same moment. */
import type { CheckKind } from "../kind.ts";
import { breach, type Evaluate, good, list } from "../verdict.ts";

const evaluate: Evaluate = async (args, inspector) => {
  const hosts = args.words("hosts", inspector.hosts);
  const together = inspector
    .downTogether()
    .map((down) => down.filter((host) => hosts.includes(host)))
    .find((down) => down.length > 1);
  return together === undefined
    ? good("at most one member was down at any time")
    : breach(`etcd on ${list(together)} was stopped, or had not yet rejoined, at the same time`);
};

export const kind: CheckKind = { name: "one-at-a-time", takes: { hosts: "hosts!" }, evaluate };
