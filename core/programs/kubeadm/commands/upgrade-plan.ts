/** `kubeadm upgrade plan`: the current and the target version of each component. */
import { compareReleases, KUBERNETES_RELEASES, kubernetesMinor } from "../../../base/platform/kubernetes-versions.ts";
import { at, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { type Api, SYSTEM } from "../cluster/api.ts";
import { imagesOf, tagOf } from "../images.ts";
import { columns } from "./columns.ts";
import { imageIn } from "./known-cluster.ts";
import { flag, IGNORE, KUBECONFIG, plain } from "./phases.ts";
import { begin, checkHealth, versionsOf } from "./upgrade-run.ts";

export const ETCD_UPGRADE = flag.bool("etcd-upgrade", "also upgrade etcd", { default: "true" });

/** The image tags of a static Pod by node, or the tag of an add-on. */
async function currentVersions(api: Api, name: string): Promise<(readonly [node: string, tag: string])[]> {
  const kind = { coredns: "Deployment", "kube-proxy": "DaemonSet" }[name];
  if (kind === undefined) return versionsOf(api, name);
  return [["", tagOf(imageIn(at(await api.get(kind, SYSTEM, name), "spec.template")))]];
}

export const upgradePlan = plain(
  "plan [version]",
  "Show the versions that the cluster can be upgraded to",
  [ETCD_UPGRADE, IGNORE, KUBECONFIG],
  async (machine, flags) => {
    machine.say("[preflight] Running pre-flight checks.");
    const run = await begin(machine, flags, "upgrade/config");
    await checkHealth(run);
    // kubeadm asks dl.k8s.io for the newest release of its own minor version
    const newest = KUBERNETES_RELEASES.findLast((one) => kubernetesMinor(one) <= kubernetesMinor(machine.version))!;
    const to = flags.args[0]?.replace(/^v?/, "v") ?? newest;
    machine.say(
      `[upgrade] Fetching available versions to upgrade to\n[upgrade/versions] Cluster version: ${run.from.slice(1)}\n[upgrade/versions] kubeadm version: ${machine.version}`,
    );
    if (compareReleases(to, run.from) <= 0) return machine.say("Awesome, you're up-to-date! Enjoy!");
    const images = imagesOf({ ...run.plan, cluster: { ...run.plan.cluster, kubernetesVersion: to } });
    const head = ["COMPONENT", "NODE", "CURRENT", "TARGET"];
    const kubelets = (await run.ask((api) => api.list("Node", ""))).map((one) => [
      "kubelet",
      one.metadata.name!,
      textAt(one, "status.nodeInfo.kubeletVersion"),
      to,
    ]);
    const rows: string[][] = [];
    for (const [name, image] of Object.entries(images)) {
      if (name === "pause" || (name === "etcd" && !flags.bool("etcd-upgrade"))) continue;
      for (const [where, tag] of await run.ask((api) => currentVersions(api, name)))
        rows.push([name === "coredns" ? "CoreDNS" : name, where, tag, tagOf(image)]);
    }
    machine.say(`[upgrade/versions] Target version: ${to}

Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':
${columns([head, ...kubelets])}
Upgrade to the latest stable version:

${columns([head, ...rows])}
You can now apply the upgrade by executing the following command:

\tkubeadm upgrade apply ${to}
${compareReleases(to, machine.version) > 0 ? `\nNote: Before you can perform this upgrade, you have to update kubeadm to ${to}.\n` : ""}`);
  },
);
