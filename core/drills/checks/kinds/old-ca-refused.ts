/** The `old-ca-refused` check: the running members, or the running API servers, no longer trust etcd's initial CA. */
import { certificatesIn } from "../../../base/tls/chain-problem.ts";
import type { ClusterInspector } from "../cluster-inspector.ts";
import { findPort, oldCa } from "../etcd-ca.ts";
import type { CheckKind } from "../kind.ts";
import { all, bad, type Evaluate, good, list, type Verdict } from "../verdict.ts";

/** The file says nothing about the process, which read it at startup. */
function inspectApiserver(host: string, inspector: ClusterInspector): Verdict | undefined {
  const loaded = inspector.apiserverEtcdCas(host);
  if (loaded === undefined) return bad(`not checked, because no API server is running on ${host}`);
  return certificatesIn(loaded.join("\n")).some((one) => oldCa(inspector).holdsKeyOf(one))
    ? bad(`the API server on ${host} trusts the old CA, which was in its --etcd-cafile when it started`)
    : undefined;
}

const evaluate: Evaluate = async (args, inspector) => {
  const hosts = args.words("hosts", inspector.hosts);
  if (args.flag("apiservers"))
    return all(
      hosts.map((host) => inspectApiserver(host, inspector)),
      `the API servers on ${list(hosts)} do not trust the old CA`,
    );
  const port = await findPort(inspector, hosts, oldCa(inspector), true);
  return port === undefined
    ? good(`etcd on ${list(hosts)} refuses a certificate from the old CA on its client port and its peer port`)
    : bad(`etcd on ${port.host} accepts a certificate from the old CA on its ${port.side} port`);
};

export const kind: CheckKind = {
  name: "old-ca-refused",
  takes: { hosts: "hosts!", apiservers: "boolean" },
  slow: true,
  evaluate,
};
