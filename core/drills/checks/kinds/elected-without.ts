/** The `elected-without` check: a leader was elected during the attempt, before etcd started on any of the hosts. */
import type { CheckKind } from "../kind.ts";
import { bad, type Evaluate, good, list } from "../verdict.ts";

const evaluate: Evaluate = (args, inspector) => {
  const hosts = args.words("hosts", inspector.hosts);
  const first = inspector
    .events()
    .filter(({ kind, host }) => kind === (hosts.includes(host) ? "started" : "elected"))
    .toSorted((a, b) => a.at - b.at)[0];
  if (first === undefined) return Promise.resolve(bad("no leader has been elected yet"));
  return Promise.resolve(
    first.kind === "elected"
      ? good(`${first.host} became the leader without ${list(hosts)}`)
      : bad(`etcd started on ${first.host} before the other hosts had a leader`),
  );
};

export const kind: CheckKind = { name: "elected-without", takes: { hosts: "hosts!" }, evaluate };
