/** `kubeadm reset`: a host leaves its cluster, and its member leaves etcd. */
import { listAt, textAt } from "../../../kubernetes/server/kube-object.ts";
import type { FlagSet } from "../../cobra/flags.ts";
import { Api } from "../cluster/api.ts";
import { StackedEtcd } from "../cluster/etcd.ts";
import { KUBERNETES_FOLDER, MANIFESTS, type Plan } from "../configuration.ts";
import { kubeconfigPath } from "../files/certificates.ts";
import { isFailure, type Machine } from "../machine.ts";
import { ROOT, runChecks } from "../preflight.ts";
import { knownPlan, ownManifest } from "./known-cluster.ts";
import { commandOf, DRY_RUN, flag, IGNORE, KUBECONFIG } from "./phases.ts";

interface Run {
  readonly machine: Machine;
  readonly flags: FlagSet;
  readonly skipPhases?: never;
  /** undefined: the cluster cannot be asked */
  readonly etcd: StackedEtcd | undefined;
}

function warning(machine: Machine, words: string): (error: unknown) => undefined {
  return (error) => {
    if (!isFailure(error)) throw error;
    machine.warn(`[reset] ${words}: ${error.message}`);
    return undefined;
  };
}

function empty(machine: Machine, folder: string): void {
  for (const name of machine.entries(folder)) machine.remove(`${folder}/${name}`);
}

const dataFolder = (machine: Machine): string =>
  textAt(
    listAt(ownManifest(machine, "etcd"), "spec.volumes").find((one) => textAt(one, "name") === "etcd-data"),
    "hostPath.path",
  );

async function cleanNode({ machine, flags }: Run): Promise<void> {
  const would = (done: string, wanted: string): string => `[reset] ${machine.isDry ? `Would ${wanted}` : done}`;
  const data = dataFolder(machine);
  machine.say(would("Stopping the kubelet service", "stop the kubelet service"));
  if (!machine.isDry) {
    await machine.run("systemctl", "stop", "kubelet");
    for (const id of (await machine.run("crictl", "pods", "-q"))?.split("\n").filter(Boolean) ?? []) await machine.run("crictl", "rmp", "-f", id);
  }
  // only now: nothing writes there any more
  if (data !== "") {
    machine.say(`${would("Deleted", "delete")} contents of the etcd data directory: ${data}`);
    empty(machine, data);
  }
  machine.say(`${would("Unmounting", "unmount")} mounted directories in "/var/lib/kubelet"`);
  const folders = [MANIFESTS, "/var/lib/kubelet", flags.string("cert-dir"), ...(flags.bool("cleanup-tmp-dir") ? [`${KUBERNETES_FOLDER}/tmp`] : [])];
  machine.say(`${would("Deleting", "delete")} contents of directories: [${folders.join(" ")}]`);
  for (const folder of folders) empty(machine, folder);
  const files = ["admin", "super-admin", "kubelet", "bootstrap-kubelet", "controller-manager", "scheduler"].map(kubeconfigPath);
  machine.say(`${would("Deleting", "delete")} files: [${files.join(" ")}]`);
  for (const file of files) machine.remove(file);
}

export const reset = commandOf<Run>({
  use: "reset",
  short: "Undo what kubeadm init or kubeadm join did to this host",
  flags: [
    DRY_RUN,
    IGNORE,
    KUBECONFIG,
    flag.string("cert-dir", "where certificates are kept", { default: "/etc/kubernetes/pki" }),
    flag.bool("cleanup-tmp-dir", "empty /etc/kubernetes/tmp too"),
    flag.string("cri-socket", "where the container runtime is reached"),
    flag.bool("force", "do not ask", { shorthand: "f" }),
  ],
  async begin(machine, flags) {
    const find = async (api: Api): Promise<StackedEtcd | undefined> => {
      const plan: Plan = await knownPlan(machine, api, flags, "reset");
      return dataFolder(machine) === "" ? undefined : StackedEtcd.find(machine, api, plan);
    };
    const kubeconfig = flags.string("kubeconfig");
    const etcd = machine.has(kubeconfig)
      ? await Api.with(machine, kubeconfig, 0, find).catch(warning(machine, "Unable to fetch the kubeadm-config ConfigMap from cluster"))
      : undefined;
    return { machine, flags, etcd };
  },
  phases: [
    {
      name: "preflight",
      short: "Ask, and look whether it may be done",
      async run({ machine, flags }) {
        if (!flags.bool("force") && !machine.isDry) {
          machine.warn("[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.");
          await machine.confirm("[reset] Are you sure you want to proceed?", "aborted reset operation");
        }
        machine.say("[preflight] Running pre-flight checks");
        await runChecks(machine, [ROOT], flags.strings("ignore-preflight-errors"));
      },
    },
    {
      name: "remove-etcd-member",
      short: "Take this host's member out of etcd",
      async run({ machine, etcd }) {
        if (etcd === undefined) return;
        if (machine.isDry) machine.say("[reset] Would remove the etcd member on this node from the etcd cluster");
        else await etcd.leave().catch(warning(machine, "Failed to remove etcd member, please manually remove this etcd member using etcdctl"));
      },
    },
    { name: "cleanup-node", short: "Stop all pods, and delete their files", run: cleanNode },
  ],
  end: ({ machine }) =>
    machine.say(`
The reset process does not clean CNI configuration. To do so, you must remove /etc/cni/net.d

The reset process does not reset or clean up iptables rules or IPVS tables.
If you wish to reset iptables, you must do so manually by using the "iptables" command.

The reset process does not clean your kubeconfig files and you must remove them manually.
Please, check the contents of the $HOME/.kube/config file.`),
});
