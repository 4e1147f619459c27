/** The `version-skew` check: no kubelet has ever had a newer minor version than an API server. */
import * as v from "valibot";
import { decodeStored } from "../../../kubernetes/schema/index.ts";
import { textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { polledKind } from "../kind.ts";
import { breach, good, type Verdict } from "../verdict.ts";

const minorOf = (version: string): number => Number(version.split(".")[1]);

export const kind = polledKind({
  name: "version-skew",
  runs: "seldom",
  needs: ["kubernetes"],
  args: () => v.object({}),
  /** The kubelets are read first, so that an upgrade between the two reads cannot look like a breach. */
  async evaluate(_args, inspector): Promise<Verdict> {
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
  },
});
