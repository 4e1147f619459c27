/**
 * The `old-ca-refused` check: the running members, or the running API servers, no longer trust etcd's initial CA, and
 * would not read it from their CA files at a restart.
 */
import * as v from "valibot";
import { certificatesIn } from "../../../base/tls/chain-problem.ts";
import type { ClusterInspector } from "../cluster-inspector.ts";
import { hostPathOf, mountsOf } from "../containers.ts";
import { findPort, oldCa } from "../etcd-ca.ts";
import { boolean } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { flagValues, processOf } from "../processes.ts";
import { hostsIn } from "../queries.ts";
import { all, bad, list, type Verdict } from "../verdict.ts";

const MEMBER_FLAGS = ["trusted-ca-file", "peer-trusted-ca-file"];

function inspectFile(
  host: string,
  path: string | undefined,
  reader: string,
  inspector: ClusterInspector,
): Verdict | undefined {
  return path && certificatesIn(inspector.file(host, path)).some((one) => oldCa(inspector).holdsKeyOf(one))
    ? bad(`${path} on ${host} contains the old CA, so ${reader} will trust it again after a restart`)
    : undefined;
}

/** The process may trust other CAs than the file holds now, because it read the file at startup. */
async function inspectApiserver(host: string, inspector: ClusterInspector): Promise<Verdict | undefined> {
  const loaded = inspector.apiserverEtcdCas(host);
  if (loaded === undefined) return bad(`not checked, because no API server is running on ${host}`);
  if (certificatesIn(loaded.join("\n")).some((one) => oldCa(inspector).holdsKeyOf(one)))
    return bad(`the API server on ${host} trusts the old CA, which was in its --etcd-cafile when it started`);
  const path = flagValues(processOf(inspector, host, "kube-apiserver")?.command ?? "", "etcd-cafile").at(-1);
  const mounts = (await mountsOf(inspector, host, "kube-apiserver")) ?? [];
  return inspectFile(host, path && (hostPathOf(mounts, path) ?? path), "the API server", inspector);
}

export const kind = polledKind({
  name: "old-ca-refused",
  runs: "seldom",
  args: ({ hosts }) => v.object({ hosts, apiservers: v.optional(boolean) }),
  async evaluate(args, inspector): Promise<Verdict> {
    const hosts = hostsIn(args.hosts, inspector);
    if (args.apiservers)
      return all(
        await Promise.all(hosts.map((host) => inspectApiserver(host, inspector))),
        `the API servers on ${list(hosts)} do not trust the old CA`,
      );
    const port = await findPort(inspector, hosts, oldCa(inspector), true);
    if (port !== undefined)
      return bad(`etcd on ${port.host} accepts a certificate from the old CA on its ${port.side} port`);
    return all(
      hosts.flatMap((host) =>
        MEMBER_FLAGS.map((flag) => inspectFile(host, inspector.settings(host)?.get(flag), "etcd", inspector)),
      ),
      `etcd on ${list(hosts)} refuses a certificate from the old CA on its client port and its peer port`,
    );
  },
});
