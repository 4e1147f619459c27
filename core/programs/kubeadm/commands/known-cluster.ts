/** Loads the cluster's configuration on a node that has joined, for the maintenance commands. */
import { listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { FlagSet } from "../../cobra/flags.ts";
import type { Api } from "../cluster/api.ts";
import { downloadCluster } from "../cluster/configuration.ts";
import type { Plan } from "../configuration.ts";
import { KUBELET_FLAGS } from "../files/kubelet.ts";
import { ownManifest } from "../files/manifests.ts";
import type { KubeadmHost } from "../host.ts";
import { nodeOf } from "../read-configuration.ts";

export const imageIn = (pod: unknown): string => textAt(listAt(pod, "spec.containers")[0], "image");

/** @param who the message prefix */
export async function knownPlan(machine: KubeadmHost, api: Api, flags: FlagSet, who: string): Promise<Plan> {
  const cluster = await downloadCluster(machine, api, who);
  const usual = nodeOf(machine, flags, undefined);
  const name =
    /--hostname-override=([^\s"]+)/.exec(machine.has(KUBELET_FLAGS) ? machine.read(KUBELET_FLAGS) : "")?.[1] ??
    usual.name;
  const annotations = JSON.stringify(ownManifest(machine, "kube-apiserver") ?? "");
  const [, address = usual.address, port = usual.port] =
    /advertise-address\.endpoint":"([^"]+):(\d+)"/.exec(annotations) ?? [];
  return { cluster, node: { ...usual, name, address, port: Number(port) }, ...machine.releases };
}
