/**
 * A node's pod network is ready once a CNI plugin has written its configuration. The plugin's pod is simulated, so the
 * kubelet writes the file on its behalf.
 */
import { namesAt, unlessPathConflict } from "../../base/platform/node/path-conflicts.ts";
import type { PodHost } from "../../kubernetes/controllers/simulated/pods.ts";
import { listAt, textAt } from "../../kubernetes/server/objects/kube-object.ts";
import type { HostFiles } from "../../userland/world.ts";
import { mkdirSync, writeFileSync } from "../../base/platform/confinement/fs.ts";

const CNI_DIRECTORY = "/etc/cni/net.d";

export function configureNetwork(tree: HostFiles, name: string): void {
  mkdirSync(tree.real(CNI_DIRECTORY), { recursive: true });
  writeFileSync(
    tree.real(`${CNI_DIRECTORY}/10-${name}.conflist`),
    `${JSON.stringify({ cniVersion: "1.0.0", name, plugins: [{ type: "simulated" }] }, null, 2)}\n`,
  );
}

export function podNetwork(tree: HostFiles, onChange: () => void): PodHost {
  return {
    networkProblem: () =>
      namesAt(tree, CNI_DIRECTORY).some((name) => /\.(conf|conflist|json)$/.test(name))
        ? ""
        : "container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized",
    started(pod) {
      if (
        !listAt(pod, "spec.volumes").some(
          (volume) =>
            ["/etc", "/etc/cni", CNI_DIRECTORY].includes(textAt(volume, "hostPath.path")) &&
            textAt(volume, "name").includes("cni"),
        )
      )
        return;
      unlessPathConflict(() => configureNetwork(tree, pod.metadata.ownerReferences?.[0]?.name ?? pod.metadata.name!));
      onChange();
    },
  };
}
