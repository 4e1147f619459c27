/** The `version-skew` check: no kubelet has ever had a newer minor version than an API server. */
import { decodeStored } from "../../../kubernetes/schema/index.ts";
import { textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { CheckKind } from "../kind.ts";
import { breach, type Evaluate, good } from "../verdict.ts";

const minorOf = (version: string): number => Number(version.split(".")[1]);

/** The kubelets are read first, so that an upgrade between the two reads cannot look like a breach. */
const evaluate: Evaluate = async (_args, inspector) => {
  const nodes = (await inspector.range("/registry/minions/", true)).kvs.map(({ value }) => decodeStored(value));
  for (const host of inspector.hosts) {
    const server = await inspector.apiserverVersion(host);
    if (server === undefined) continue;
    for (const node of nodes) {
      const kubelet = textAt(node, "status.nodeInfo.kubeletVersion");
      if (minorOf(kubelet) > minorOf(server))
        return breach(
          `the kubelet of ${node.metadata.name!} was ${kubelet} while the API server on ${host} was still ${server}`,
        );
    }
  }
  return good("no kubelet has been newer than an API server");
};

export const kind: CheckKind = { name: "version-skew", takes: {}, needs: "kubernetes", slow: true, evaluate };
