/** `kubeadm reset`: removes a host from its cluster, and its member from etcd. */
import { listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { FlagSet } from "../../cobra/flags.ts";
import { Api } from "../cluster/api.ts";
import { StackedEtcd } from "../cluster/etcd.ts";
import { CRI_SOCKET, DEFAULT_CLUSTER, KUBERNETES_DIRECTORY, MANIFESTS, type Plan } from "../configuration.ts";
import { kubeconfigPath } from "../files/certificates.ts";
import { manifestPath, ownManifest } from "../files/manifests.ts";
import { isFailure, KubeadmError, type KubeadmHost } from "../host.ts";
import { ROOT, runChecks, runtimeProblem } from "../preflight.ts";
import { knownPlan } from "./known-cluster.ts";
import { RESET_PHASE_FLAGS } from "./phase-flags.ts";
import { commandOf, DRY_RUN, flag, IGNORE, KUBECONFIG } from "./phases.ts";

interface Run {
  readonly machine: KubeadmHost;
  readonly flags: FlagSet;
  readonly skipPhases?: never;
  /** undefined if the cluster is unreachable, or has no Node for this host */
  readonly plan: Plan | undefined;
  /** the etcd data directory that this run has emptied */
  emptied?: string;
}

function warning(machine: KubeadmHost, words: string, advice = ""): (error: unknown) => undefined {
  return (error) => {
    if (!isFailure(error)) throw error;
    machine.warn(`[reset] ${words}: ${error.message}${advice}`);
    return undefined;
  };
}

function empty(machine: KubeadmHost, directory: string): void {
  for (const name of machine.entries(directory)) machine.remove(`${directory}/${name}`);
}

/** Upstream kubeadm also reads the Node, and drops the whole configuration if the Node was deleted. */
async function registeredPlan(machine: KubeadmHost, api: Api, flags: FlagSet): Promise<Plan> {
  const plan = await knownPlan(machine, api, flags, "reset");
  if ((await api.get("Node", "", plan.node.name)) === undefined)
    throw new KubeadmError(
      `failed to get node registration: failed to get corresponding node: nodes "${plan.node.name}" not found`,
    );
  return plan;
}

/** From the cluster's configuration, else from the manifest, else the default; "" if the manifest names none. */
function dataDirectory({ machine, plan }: Run): string {
  const configured = plan?.cluster.etcd.local;
  if (configured !== undefined) return configured.dataDir;
  machine.warn("[reset] No kubeadm config, using etcd pod spec to get data directory");
  if (!machine.has(manifestPath("etcd"))) return DEFAULT_CLUSTER.etcd.local!.dataDir;
  const volume = listAt(ownManifest(machine, "etcd"), "spec.volumes").find(
    (one) => textAt(one, "name") === "etcd-data",
  );
  return textAt(volume, "hostPath.path");
}

/** @returns whether kubeadm reached etcd, and met no error */
async function leaveEtcd({ machine, flags, plan }: Run): Promise<boolean> {
  if (plan?.cluster.etcd.local === undefined) return false;
  // Upstream kubeadm looks up the host's address only if this manifest exists. Otherwise it silently finds no member.
  if (!machine.has(manifestPath("kube-apiserver"))) return true;
  const left = await Api.with(machine, flags.string("kubeconfig"), 0, async (api) => {
    await (await StackedEtcd.find(machine, api, plan)).leave();
    return true;
  }).catch(warning(machine, "Failed to remove etcd member", ", please manually remove this etcd member using etcdctl"));
  return left === true;
}

async function removeEtcdMember(run: Run): Promise<void> {
  const { machine, plan } = run;
  const data = dataDirectory(run);
  if (data === "")
    return machine.say(
      "[reset] No etcd config found. Assuming external etcd\n[reset] Please, manually reset etcd to prevent further issues",
    );
  if (machine.isDry) {
    if (plan !== undefined)
      machine.say(
        `[dryrun] Would remove the etcd member on this node from the etcd cluster\n[dryrun] Would delete contents of the etcd data directory: ${data}`,
      );
    return;
  }
  const hasLeft = await leaveEtcd(run);
  run.emptied = data;
  try {
    if (!hasLeft && machine.has(data) && machine.entries(data).length === 0) return;
    empty(machine, data);
    machine.say(`[reset] Deleted contents of the etcd data directory: ${data}`);
  } catch (error) {
    warning(machine, `Failed to delete contents of the etcd directory: "${data}", error`)(error);
  }
}

async function cleanNode({ machine, flags, emptied }: Run): Promise<void> {
  const would = (done: string, wanted: string): string =>
    machine.isDry ? `[dryrun] Would ${wanted}` : `[reset] ${done}`;
  machine.say(would("Stopping the kubelet service", "stop the kubelet service"));
  if (!machine.isDry) await machine.run("systemctl", "stop", "kubelet");
  machine.say(`${would("Unmounting", "unmount")} mounted directories in "/var/lib/kubelet"`);
  if (machine.isDry) machine.say("[dryrun] Would remove Kubernetes-managed containers");
  else {
    const problem = await runtimeProblem(machine, flags.string("cri-socket") || CRI_SOCKET);
    if (problem !== false) machine.warn(`[reset] Failed to remove containers: ${problem}`);
    else
      for (const id of (await machine.run("crictl", "pods", "-q"))?.split("\n").filter(Boolean) ?? [])
        await machine.run("crictl", "rmp", "-f", id);
  }
  // etcd ran until now, and may have written there again
  if (emptied !== undefined) empty(machine, emptied);
  const directories = [
    MANIFESTS,
    "/var/lib/kubelet",
    flags.string("cert-dir"),
    ...(flags.bool("cleanup-tmp-dir") ? [`${KUBERNETES_DIRECTORY}/tmp`] : []),
  ];
  machine.say(`${would("Deleting", "delete")} contents of directories: [${directories.join(" ")}]`);
  for (const directory of directories) empty(machine, directory);
  const files = ["admin", "super-admin", "kubelet", "bootstrap-kubelet", "controller-manager", "scheduler"].map(
    kubeconfigPath,
  );
  machine.say(`${would("Deleting", "delete")} files: [${files.join(" ")}]`);
  for (const file of files) machine.remove(file);
}

export const reset = commandOf<Run>({
  use: "reset",
  short: "Revert the changes that kubeadm init or kubeadm join made to this host",
  phaseFlags: RESET_PHASE_FLAGS,
  flags: [
    DRY_RUN,
    IGNORE,
    KUBECONFIG,
    flag.string("cert-dir", "the directory where certificates are stored", { default: "/etc/kubernetes/pki" }),
    flag.bool("cleanup-tmp-dir", "also clean up /etc/kubernetes/tmp"),
    flag.string("cri-socket", "the path of the CRI socket"),
    flag.bool("force", "do not prompt for confirmation", { shorthand: "f" }),
  ],
  async begin(machine, flags) {
    const kubeconfig = flags.string("kubeconfig");
    const plan = machine.has(kubeconfig)
      ? await Api.with(machine, kubeconfig, 0, (api) => registeredPlan(machine, api, flags)).catch(
          warning(machine, "Unable to fetch the kubeadm-config ConfigMap from cluster"),
        )
      : undefined;
    return { machine, flags, plan };
  },
  phases: [
    {
      name: "preflight",
      short: "Prompt for confirmation and run pre-flight checks",
      async run({ machine, flags }) {
        if (!flags.bool("force") && !machine.isDry) {
          machine.warn(
            "[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.",
          );
          await machine.confirm("[reset] Are you sure you want to proceed?", "aborted reset operation");
        }
        machine.say("[preflight] Running pre-flight checks");
        await runChecks(machine, [ROOT], flags.strings("ignore-preflight-errors"));
      },
    },
    {
      name: "remove-etcd-member",
      short: "Remove the local etcd member and delete its data",
      run: removeEtcdMember,
    },
    { name: "cleanup-node", short: "Stop all pods and delete their files", run: cleanNode },
  ],
  end: ({ machine }) =>
    machine.say(`
The reset process does not perform cleanup of CNI plugin configuration,
network filtering rules and kubeconfig files.

For information on how to perform this cleanup manually, please see:
    https://k8s.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/
`),
});
