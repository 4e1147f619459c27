/** A node has a network for its pods when a plugin has left its configuration. The plugin's pod is pretended: the kubelet writes the file for it. */
import { mkdirSync, writeFileSync } from "node:fs";
import { namesAt, unlessInTheWay } from "../../base/platform/node/in-the-way.ts";
import type { PodHost } from "../../kubernetes/controllers/simulated/pods.ts";
import { listAt, textAt } from "../../kubernetes/server/kube-object.ts";
import type { HostFiles } from "../../userland/world.ts";

const FOLDER = "/etc/cni/net.d";

export function configureNetwork(tree: HostFiles, name: string): void {
  mkdirSync(tree.real(FOLDER), { recursive: true });
  writeFileSync(
    tree.real(`${FOLDER}/10-${name}.conflist`),
    `${JSON.stringify({ cniVersion: "1.0.0", name, plugins: [{ type: "pretended" }] }, null, 2)}\n`,
  );
}

export function podNetwork(tree: HostFiles, onChange: () => void): PodHost {
  return {
    networkProblem: () =>
      namesAt(tree, FOLDER).some((name) => /\.(conf|conflist|json)$/.test(name))
        ? ""
        : "container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized",
    started(pod) {
      if (
        !listAt(pod, "spec.volumes").some(
          (volume) =>
            ["/etc", "/etc/cni", FOLDER].includes(textAt(volume, "hostPath.path")) &&
            textAt(volume, "name").includes("cni"),
        )
      )
        return;
      unlessInTheWay(() => configureNetwork(tree, pod.metadata.ownerReferences?.[0]?.name ?? pod.metadata.name!));
      onChange();
    },
  };
}
