/**
 * Uploads and downloads the cluster and kubelet configuration, for joins and upgrades; also annotates, labels and
 * taints the node.
 */
import { hasChange } from "../../../base/platform/kubernetes-changes/index.ts";
import { type JsonMap, listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { yamlText } from "../../../kubernetes/schema/yaml-text.ts";
import {
  API_VERSION,
  type ClusterConfiguration,
  CONTROL_PLANE,
  durationMs,
  NODE_TOKEN_GROUP,
  type NodeConfiguration,
} from "../configuration.ts";
import { KubeadmError, type KubeadmHost, wrapped } from "../host.ts";
import { clusterOf, readDocuments } from "../read-configuration.ts";
import { type Api, groups, objectOf, readers, SYSTEM } from "./api.ts";
import { checkStored, endpointsIn } from "./stored-endpoints.ts";

const NODES = "system:nodes";

export const clusterText = (cluster: ClusterConfiguration): string =>
  yamlText({ ...cluster, apiVersion: API_VERSION, kind: "ClusterConfiguration" });

export async function uploadCluster(machine: KubeadmHost, api: Api, cluster: ClusterConfiguration): Promise<void> {
  machine.say(
    '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace',
  );
  for (const url of endpointsIn(cluster)) machine.io.addressBook.stored?.register(url);
  const map = objectOf("ConfigMap", SYSTEM, "kubeadm-config", { data: { ClusterConfiguration: clusterText(cluster) } });
  await api.put(map, ...readers("kubeadm:nodes-kubeadm-config", map, groups(NODE_TOKEN_GROUP, NODES)));
}

export async function uploadKubelet(machine: KubeadmHost, api: Api, kubelet: string): Promise<void> {
  machine.say(
    '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster',
  );
  const map = objectOf("ConfigMap", SYSTEM, "kubelet-config", { data: { kubelet } });
  await api.put(map, ...readers("kubeadm:kubelet-config", map, groups(NODES, NODE_TOKEN_GROUP)));
}

async function mapValue(api: Api, name: string, key: string): Promise<string> {
  const map = await wrapped("failed to get config map", api.get("ConfigMap", SYSTEM, name));
  if (map === undefined) throw new KubeadmError(`failed to get config map: configmaps "${name}" not found`);
  return textAt(map, `data.${key}`);
}

/** @param who the message prefix, such as "preflight" */
export async function downloadCluster(machine: KubeadmHost, api: Api, who: string): Promise<ClusterConfiguration> {
  machine.say(`[${who}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...`);
  machine.say(`[${who}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.`);
  const documents = readDocuments(await mapValue(api, "kubeadm-config", "ClusterConfiguration"), machine);
  const cluster = clusterOf(documents["ClusterConfiguration"], machine.version);
  checkStored(machine, endpointsIn(cluster));
  return cluster;
}

export const downloadKubelet = (api: Api): Promise<string> => mapValue(api, "kubelet-config", "kubelet");

/** Waits until the kubelet has registered the node. */
async function patchNode(
  machine: KubeadmHost,
  api: Api,
  node: NodeConfiguration,
  make: (found: unknown) => JsonMap,
): Promise<void> {
  await machine.until(durationMs(node.timeouts.kubernetesAPICall), async () => {
    const found = machine.isDry ? undefined : await api.get("Node", "", node.name);
    if (found === undefined && !machine.isDry) throw new KubeadmError(`nodes "${node.name}" not found`);
    const patch = make(found);
    await api.patch(
      objectOf("Node", "", node.name, {
        ...patch,
        metadata: { ...(patch["metadata"] as JsonMap), resourceVersion: found?.metadata.resourceVersion },
      }),
    );
  });
}

export async function annotateCriSocket(machine: KubeadmHost, api: Api, node: NodeConfiguration): Promise<void> {
  if (hasChange(machine.version, "instanceConfig")) return;
  await patchNode(machine, api, node, () => ({
    metadata: { annotations: { "kubeadm.alpha.kubernetes.io/cri-socket": node.criSocket } },
  }));
}

export function markControlPlane(machine: KubeadmHost, api: Api, node: NodeConfiguration): Promise<void> {
  const labels = { [CONTROL_PLANE]: "", "node.kubernetes.io/exclude-from-external-load-balancers": "" };
  const taints = node.taints ?? [{ key: CONTROL_PLANE, effect: "NoSchedule" }];
  const words = (taint: unknown): string =>
    `${textAt(taint, "key")}${textAt(taint, "value").replace(/^(?=.)/, "=")}:${textAt(taint, "effect")}`;
  const isSame = (a: unknown, b: unknown): boolean =>
    ["key", "effect"].every((field) => textAt(a, field) === textAt(b, field));
  const marking = `[mark-control-plane] Marking the node ${node.name} as control-plane by adding the`;
  machine.say(`${marking} labels: [${Object.keys(labels).join(" ")}]`);
  if (taints.length > 0) machine.say(`${marking} taints [${taints.map(words).join(" ")}]`);
  return patchNode(machine, api, node, (found) => ({
    metadata: { labels },
    spec: {
      taints: [...taints, ...listAt(found, "spec.taints").filter((one) => !taints.some((other) => isSame(other, one)))],
    },
  }));
}
