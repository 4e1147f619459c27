/**
 * `kubeadm upgrade`: `plan` lists the available versions, `apply` upgrades the first control-plane node, and `node`
 * each other node.
 */
import { compareReleases, KUBERNETES_RELEASES, kubernetesMinor } from "../../../base/platform/kubernetes-versions.ts";
import { isReady } from "../../../kubernetes/server/objects/conditions.ts";
import { textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { Command } from "../../cobra/command.ts";
import type { FlagSet } from "../../cobra/flags.ts";
import { applyDns, applyProxy } from "../cluster/addons.ts";
import { Api, SYSTEM } from "../cluster/api.ts";
import { downloadKubelet, uploadCluster, uploadKubelet } from "../cluster/configuration.ts";
import { allowJoining } from "../cluster/tokens.ts";
import { CONTROL_PLANE, durationMs, imagesOf, type Plan, TIMEOUTS } from "../configuration.ts";
import { KUBELET_KUBECONFIG } from "../files/kubelet.ts";
import { manifestPath } from "../files/manifests.ts";
import { writeKubeletConfig } from "../kubelet.ts";
import { KubeadmError, type KubeadmHost, wrapped } from "../host.ts";
import { ROOT, runChecks, printImagePull } from "../preflight.ts";
import { columns } from "./columns.ts";
import { imageIn, knownPlan } from "./known-cluster.ts";
import { UPGRADE_PHASE_FLAGS } from "./phase-flags.ts";
import { commandOf, DRY_RUN, flag, IGNORE, KUBECONFIG, PATCHES, type Phase, plain } from "./phases.ts";
import { diff } from "./upgrade-diff.ts";
import { upgradePods } from "./upgrade-pods.ts";

interface Run {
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

const tagOf = (image: string): string => image.split(":").at(-1)!;

async function begin(machine: KubeadmHost, flags: FlagSet, who: string, version?: string): Promise<Run> {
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
async function versionsOf(api: Api, component: string): Promise<(readonly [node: string, tag: string])[]> {
  return (await api.list("Pod", SYSTEM, `labelSelector=component%3D${component}`)).map((pod) => [
    textAt(pod, "spec.nodeName"),
    tagOf(imageIn(pod)),
  ]);
}

async function checkHealth({ machine, plan, ask }: Run): Promise<void> {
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

const KUBELET_PHASE: Phase<Run> = {
  name: "kubelet-config",
  short: "Upgrade this node's kubelet configuration",
  async run({ machine, plan, ask }) {
    writeKubeletConfig(machine, plan.node, await ask(downloadKubelet));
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
  flag.bool("etcd-upgrade", "also upgrade etcd", { default: "true" }),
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
    KUBELET_PHASE,
    {
      name: "bootstrap-token",
      short: "Configure the RBAC rules for bootstrap tokens",
      run: ({ machine, ask }) => ask((api) => allowJoining(machine, api)),
    },
    ADDON_PHASE,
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
      run: ({ machine }) => machine.say("[upgrade/preflight] Running pre-flight checks"),
    },
    CONTROL_PLANE_PHASE,
    KUBELET_PHASE,
    ADDON_PHASE,
  ],
});

const plan = plain(
  "plan [version]",
  "Show the versions that the cluster can be upgraded to",
  [IGNORE, KUBECONFIG],
  async (machine, flags) => {
    machine.say("[preflight] Running pre-flight checks.");
    const run = await begin(machine, flags, "upgrade/config");
    await checkHealth(run);
    // a kubeadm knows the releases of its own minor version, and those before
    const newest = KUBERNETES_RELEASES.findLast((one) => compareReleases(one, machine.version) <= 0)!;
    const to = flags.args[0]?.replace(/^v?/, "v") ?? newest;
    machine.say(
      `[upgrade] Fetching available versions to upgrade to\n[upgrade/versions] Cluster version: ${run.from.slice(1)}\n[upgrade/versions] kubeadm version: ${machine.version}`,
    );
    if (compareReleases(to, run.from) <= 0) return machine.say("Awesome, you're up-to-date! Enjoy!");
    const [now, then] = [
      imagesOf(run.plan),
      imagesOf({ ...run.plan, cluster: { ...run.plan.cluster, kubernetesVersion: to } }),
    ];
    const head = ["COMPONENT", "NODE", "CURRENT", "TARGET"];
    const kubelets = (await run.ask((api) => api.list("Node", ""))).map((one) => [
      "kubelet",
      one.metadata.name!,
      textAt(one, "status.nodeInfo.kubeletVersion"),
      to,
    ]);
    const rows: string[][] = [];
    for (const [name, image] of Object.entries(then).filter(([one]) => one !== "pause")) {
      const running = await run.ask((api) => versionsOf(api, name));
      for (const [where, tag] of running.length > 0 ? running : [["", tagOf(now[name]!)]])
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

export const upgrade: Command = {
  use: "upgrade",
  short: "Upgrade a cluster to a newer version",
  commands: [plan, diff, apply, node],
};
