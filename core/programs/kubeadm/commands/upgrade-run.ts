/** What the subcommands of `kubeadm upgrade` share: the cluster's configuration, versions and health. */
import { isReady } from "../../../kubernetes/server/objects/conditions.ts";
import { textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { FlagSet } from "../../cobra/flags.ts";
import { Api, SYSTEM } from "../cluster/api.ts";
import { CONTROL_PLANE, durationMs, type Plan, TIMEOUTS } from "../configuration.ts";
import { KUBELET_KUBECONFIG } from "../files/kubelet.ts";
import { manifestPath } from "../files/manifests.ts";
import { type KubeadmHost, wrapped } from "../host.ts";
import { tagOf } from "../images.ts";
import { ROOT, runChecks } from "../preflight.ts";
import { imageIn, knownPlan } from "./known-cluster.ts";

export interface Run {
  readonly machine: KubeadmHost;
  readonly flags: FlagSet;
  readonly skipPhases?: never;
  /** with the target version */
  readonly plan: Plan;
  /** the version that the cluster's configuration names */
  readonly from: string;
  readonly isControlPlane: boolean;
  ask<T>(work: (api: Api) => Promise<T>): Promise<T>;
}

export async function begin(machine: KubeadmHost, flags: FlagSet, who: string, version?: string): Promise<Run> {
  await runChecks(machine, [ROOT], flags.strings("ignore-preflight-errors"));
  const isControlPlane = machine.has(manifestPath("kube-apiserver"));
  const kubeconfig = isControlPlane || flags.changed("kubeconfig") ? flags.string("kubeconfig") : KUBELET_KUBECONFIG;
  const known = await wrapped(
    `[${who}] FATAL`,
    Api.with(machine, kubeconfig, 0, (api) => knownPlan(machine, api, flags, who)),
  );
  const from = known.cluster.kubernetesVersion;
  const plan = { ...known, cluster: { ...known.cluster, kubernetesVersion: version ?? from } };
  return {
    machine,
    flags,
    plan,
    from,
    isControlPlane,
    ask: (work) => Api.with(machine, kubeconfig, durationMs(TIMEOUTS.kubernetesAPICall), work),
  };
}

/** The image tags of a component's pods, by node. */
export async function versionsOf(api: Api, component: string): Promise<(readonly [node: string, tag: string])[]> {
  return (await api.list("Pod", SYSTEM, `labelSelector=component%3D${component}`)).map((pod) => [
    textAt(pod, "spec.nodeName"),
    tagOf(imageIn(pod)),
  ]);
}

export async function checkHealth({ machine, plan, ask }: Run): Promise<void> {
  machine.say("[upgrade] Running cluster health checks");
  const away = (await ask((api) => api.list("Node", "", `labelSelector=${CONTROL_PLANE}`)))
    .filter((node) => !isReady(node))
    .map(({ metadata }) => metadata.name!);
  await runChecks(
    machine,
    [
      {
        name: "ControlPlaneNodesReady",
        look: () => away.length > 0 && `there are NotReady control-planes in the cluster: [${away.join(" ")}]`,
      },
    ],
    plan.node.ignoredChecks,
  );
}
