/**
 * `kubeadm upgrade`: `plan` lists the available versions, `apply` upgrades the first control-plane node, and `node`
 * each other node.
 */
import { compareReleases, kubernetesMinor } from "../../../base/platform/kubernetes-versions.ts";
import type { Command } from "../../cobra/command.ts";
import { applyDns, applyProxy } from "../cluster/addons.ts";
import { loadAccess } from "../cluster/api.ts";
import { downloadKubelet, uploadCluster, uploadKubelet } from "../cluster/configuration.ts";
import { allowJoining } from "../cluster/tokens.ts";
import { clusterServer, localServer, TIMEOUTS } from "../configuration.ts";
import { KUBELET_KUBECONFIG } from "../files/kubelet.ts";
import { restartKubelet, writeKubeletConfig } from "../kubelet.ts";
import { KubeadmError } from "../host.ts";
import { printImagePull } from "../preflight.ts";
import { UPGRADE_PHASE_FLAGS } from "./phase-flags.ts";
import { commandOf, DRY_RUN, flag, IGNORE, KUBECONFIG, PATCHES, type Phase } from "./phases.ts";
import { diff } from "./upgrade-diff.ts";
import { ETCD_UPGRADE, upgradePlan } from "./upgrade-plan.ts";
import { upgradePods } from "./upgrade-pods.ts";
import { begin, checkHealth, type Run, versionsOf } from "./upgrade-run.ts";

/** Kubernetes' version skew policy. @returns the errors that can be forced, and those that cannot */
function skew(from: string, to: string, own: string): { readonly mandatory: string[]; readonly skippable: string[] } {
  const steps = kubernetesMinor(to) - kubernetesMinor(from);
  const newer = `Specified version to upgrade to "${to}" is`;
  return {
    mandatory: [
      steps > 1 && `${newer} too high; kubeadm can upgrade only 1 minor version at a time`,
      steps < -1 &&
        `Specified version to downgrade to "${to}" is too low; kubeadm can downgrade only 1 minor version at a time`,
      kubernetesMinor(to) > kubernetesMinor(own) &&
        `${newer} at least one minor release higher than the kubeadm minor release (${kubernetesMinor(to)} > ${kubernetesMinor(own)}). Such an upgrade is not supported`,
    ].filter((one) => one !== false),
    skippable:
      compareReleases(to, own) > 0
        ? [
            `${newer} higher than the kubeadm version "${own}". Upgrade kubeadm first using the tool you used to install kubeadm`,
          ]
        : [],
  };
}

async function preflight(run: Run): Promise<void> {
  const { machine, flags, plan, from } = run;
  const to = plan.cluster.kubernetesVersion;
  machine.say("[upgrade/preflight] Running preflight checks");
  await checkHealth(run);
  machine.say(
    `[upgrade/preflight] You have chosen to upgrade the cluster version to "${to}"\n[upgrade/versions] Cluster version: ${from}\n[upgrade/versions] kubeadm version: ${machine.version}`,
  );
  const { mandatory, skippable } = skew(from, to, machine.version);
  const list = (errors: readonly string[]): string => errors.map((one) => `\t- ${one}\n`).join("");
  if (mandatory.length > 0)
    throw new KubeadmError(
      `the version argument is invalid due to these fatal errors:\n\n${list(mandatory)}\nPlease fix the misalignments highlighted above and try upgrading again`,
    );
  if (skippable.length > 0 && !flags.bool("force"))
    throw new KubeadmError(
      `the version argument is invalid due to these errors:\n\n${list(skippable)}\nCan be bypassed if you pass the --force flag`,
    );
  if (!flags.bool("yes") && !flags.bool("force") && !machine.isDry)
    await machine.confirm(
      "[upgrade] Are you sure you want to proceed?",
      "won't proceed; the user didn't answer (Y|y) in order to continue",
    );
  printImagePull(machine, "upgrade/preflight");
}

const CONTROL_PLANE_PHASE: Phase<Run> = {
  name: "control-plane",
  short: "Upgrade the static Pods on this host",
  async run({ machine, flags, plan, isControlPlane, ask }) {
    if (!isControlPlane) return machine.say("[upgrade/control-plane] Skipping phase. Not a control plane node.");
    machine.say(
      `[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version "${plan.cluster.kubernetesVersion}" (timeout: ${TIMEOUTS.upgradeManifests})...`,
    );
    await ask((api) =>
      upgradePods(machine, api, plan, { etcd: flags.bool("etcd-upgrade"), renewal: flags.bool("certificate-renewal") }),
    );
    machine.say("[upgrade/control-plane] The control plane instance for this node was successfully upgraded!");
  },
};

/** A control-plane kubelet that uses the control plane endpoint is switched to the local API server. */
const KUBECONFIG_PHASE: Phase<Run> = {
  name: "kubeconfig",
  short: "",
  hidden: true,
  since: "kubeletLocalMode",
  async run({ machine, plan, isControlPlane }) {
    if (!isControlPlane) return machine.say("[upgrade/kubeconfig] Skipping phase. Not a control plane node.");
    const [endpoint, local] = [clusterServer(plan), localServer(plan.node)];
    const current = machine.has(KUBELET_KUBECONFIG) ? await loadAccess(machine, KUBELET_KUBECONFIG) : undefined;
    if (current?.server === endpoint && endpoint !== local) {
      machine.write(KUBELET_KUBECONFIG, machine.read(KUBELET_KUBECONFIG).replaceAll(endpoint, local), 0o600);
      await restartKubelet(machine);
    }
    machine.say("[upgrade/kubeconfig] The kubeconfig files for this node were successfully upgraded!");
  },
};

/** Upstream kubeadm has no such task in any of the lab's releases. */
const POST_UPGRADE_PHASE: Phase<Run> = { name: "post-upgrade", short: "Run post-upgrade tasks" };

const KUBELET_PHASE: Phase<Run> = {
  name: "kubelet-config",
  short: "Upgrade this node's kubelet configuration",
  async run({ machine, plan, ask }) {
    writeKubeletConfig(machine, plan, await ask(downloadKubelet), true);
    machine.say("[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!");
  },
};

/** Add-ons are upgraded with the last control-plane node, because they must not be newer than any API server. */
const ADDON_PHASE: Phase<Run> = {
  name: "addon",
  short: "Upgrade the add-ons",
  phases: Object.entries({ coredns: applyDns, "kube-proxy": applyProxy }).map(([name, apply]) => ({
    name,
    short: name,
    async run({ machine, plan, isControlPlane, ask }) {
      if (!isControlPlane)
        return machine.say(`[upgrade/addon] Skipping the addon/${name} phase. Not a control plane node.`);
      await ask(async (api) => {
        const behind = (await versionsOf(api, "kube-apiserver"))
          .filter(([node, tag]) => tag !== plan.cluster.kubernetesVersion && node !== plan.node.name)
          .map(([node]) => node);
        if (behind.length === 0) await apply(machine, api, plan);
        else
          machine.say(
            `[upgrade/addon] Skipping upgrade of addons because control plane instances [${behind.join(" ")}] have not been upgraded`,
          );
      });
    },
  })),
};

const FLAGS = [
  DRY_RUN,
  IGNORE,
  KUBECONFIG,
  PATCHES,
  flag.bool("certificate-renewal", "renew the certificates of the upgraded components", { default: "true" }),
  ETCD_UPGRADE,
];

const apply = commandOf<Run>({
  use: "apply [version]",
  short: "Upgrade the cluster and its first control-plane node",
  phaseFlags: UPGRADE_PHASE_FLAGS,
  flags: [
    ...FLAGS,
    flag.bool("force", "upgrade even if some requirements are not met; implies --yes", { shorthand: "f" }),
    flag.bool("yes", "do not prompt for confirmation", { shorthand: "y" }),
  ],
  begin(machine, flags) {
    const [version] = flags.args;
    if (version === undefined)
      throw new KubeadmError("missing one or more required arguments. Required arguments: [version]");
    if (Number.isNaN(kubernetesMinor(version)))
      throw new KubeadmError(
        `version "${version}" doesn't match patterns for neither semantic version nor labels (stable, latest, ...)`,
      );
    return begin(machine, flags, "upgrade", version.replace(/^v?/, "v"));
  },
  phases: [
    { name: "preflight", short: "Check that the cluster is healthy and the version is allowed", run: preflight },
    CONTROL_PLANE_PHASE,
    {
      name: "upload-config",
      short: "Upload the configuration to ConfigMaps",
      phases: [
        {
          name: "kubeadm",
          short: "Upload the ClusterConfiguration",
          run: ({ machine, plan, ask }) => ask((api) => uploadCluster(machine, api, plan.cluster)),
        },
        {
          name: "kubelet",
          short: "Upload the kubelet configuration",
          run: ({ machine, ask }) => ask(async (api) => uploadKubelet(machine, api, await downloadKubelet(api))),
        },
      ],
    },
    KUBECONFIG_PHASE,
    KUBELET_PHASE,
    {
      name: "bootstrap-token",
      short: "Configure the RBAC rules for bootstrap tokens",
      run: ({ machine, ask }) => ask((api) => allowJoining(machine, api)),
    },
    ADDON_PHASE,
    POST_UPGRADE_PHASE,
  ],
  end: ({ machine, plan }) =>
    machine.say(
      machine.isDry
        ? "[upgrade/successful] Finished dryrunning successfully!"
        : `\n[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${plan.cluster.kubernetesVersion}".\n\n[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.`,
    ),
});

const node = commandOf<Run>({
  use: "node",
  short: "Upgrade this node to the cluster's version",
  phaseFlags: UPGRADE_PHASE_FLAGS,
  flags: FLAGS,
  begin: (machine, flags) => begin(machine, flags, "upgrade"),
  phases: [
    {
      name: "preflight",
      short: "Run pre-flight checks",
      run({ machine, isControlPlane }) {
        machine.say("[upgrade/preflight] Running pre-flight checks");
        if (isControlPlane) printImagePull(machine, "upgrade/preflight");
        else machine.say("[upgrade/preflight] Skipping prepull. Not a control plane node.");
      },
    },
    CONTROL_PLANE_PHASE,
    KUBECONFIG_PHASE,
    KUBELET_PHASE,
    ADDON_PHASE,
    POST_UPGRADE_PHASE,
  ],
});

export const upgrade = (release: string): Command => ({
  use: "upgrade",
  short: "Upgrade a cluster to a newer version",
  commands: [upgradePlan, diff, apply(release), node(release)],
});
