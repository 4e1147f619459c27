/** Rebuilds a kubeadm control plane on empty hosts, from the backup and the saved keys. The workers are not touched. */
import { code } from "../../../../base/text/markdown.ts";
import { hostOf, PKI, refuseUnless } from "../../../procedures/index.ts";
import { unpack } from "../backup-file.ts";
import { isStacked } from "../control-plane.ts";
import { HOST_DIRECTORY, WORKSTATION_DIRECTORY } from "../shell.ts";
import { CHECKS_ITSELF, NOTHING_TO_UNDO, type ProcedureInput, type Step } from "../step.ts";
import { checkHosts, clearAlarms, ETCD_CLIENT, generate, phase, restore, start } from "./build.ts";
import { AS_ADMIN, eachNewHost, ON_HOST, ON_WORKSTATION, oneNewHost } from "./places.ts";
import { checkFiles, collect, copyToHosts, recoverConfiguration } from "./prepare.ts";

/** The first release with kubeadm.k8s.io/v1beta4. */
const MINOR_MIN = 31;

/** "" if the procedure fits the cluster. */
export function whyNoRebuild({ profile, backup }: ProcedureInput): string {
  const { kubeadm } = profile;
  if (profile.distribution !== "kubeadm" || !isStacked(profile))
    return "its procedure is for kubeadm with stacked etcd";
  if (kubeadm === undefined)
    return `the backup has no readable ConfigMaps kubeadm-config and kubelet-config${backup.encrypted ? "; if they are encrypted, add --encryption-config" : ""}`;
  if (kubeadm.certificatesDir !== PKI) return `its procedure is for certificates in ${PKI}`;
  if (kubeadm.hasExternalCa)
    return "the cluster has an external CA, which must issue the certificates of new hosts, and its procedure signs them with ca.key";
  return Number(kubeadm.version.split(".")[1]) >= MINOR_MIN
    ? ""
    : `its procedure is for Kubernetes 1.${MINOR_MIN} or later`;
}

function endpointText({ profile: { kubeadm, members } }: ProcedureInput): string {
  const { endpoint } = kubeadm!;
  const otherwise = "Otherwise, read [If the endpoint is lost](#if-the-endpoint-is-lost).";
  if (endpoint === "")
    return `**This cluster has no \`controlPlaneEndpoint\`**, so its workers connect to the address of the lost host. They come back only if a new host has that address. ${otherwise}`;
  const hosts = members.flatMap(({ host, peerUrls }) => [host, ...peerUrls.map(hostOf)]);
  return hosts.includes(hostOf(endpoint))
    ? `**The workers connect to ${code(endpoint)}, which is a lost host.** They come back only if that name or address leads to a new host. ${otherwise}`
    : `The workers connect to ${code(endpoint)}. Give its load balancer, DNS record or virtual address the new hosts instead of the lost hosts. If that name or address is gone too, read [If the endpoint is lost](#if-the-endpoint-is-lost).`;
}

function moveEndpoint(input: ProcedureInput): Step {
  const { standIn } = input;
  return {
    id: "move-endpoint",
    title: "Point the endpoint at the new hosts",
    why:
      `${endpointText(input)} Do this before the start, because Kubernetes evicts the pods of a worker that stays silent for about six minutes. ` +
      `If the lost hosts had other static pods, such as kube-vip, copy their manifests from ${code(`${ON_WORKSTATION}/old-manifests`)} now, and correct their addresses.`,
    actions:
      standIn === undefined
        ? []
        : eachNewHost(input)(`echo '${standIn.hosts[0]!.address} ${hostOf(standIn.endpoint)}' >> /etc/hosts`),
    verify: CHECKS_ITSELF,
    backOut: NOTHING_TO_UNDO,
  };
}

function storeConfiguration(input: ProcedureInput): Step {
  return {
    id: "store-configuration",
    title: "Store the configuration",
    why: "The next `kubeadm join` and `kubeadm upgrade` then know what you have changed in `kubeadm.yaml`.",
    actions: eachNewHost(input)(phase("upload-config all")),
    verify: CHECKS_ITSELF,
    backOut: NOTHING_TO_UNDO,
  };
}

function markNodes(input: ProcedureInput): Step {
  return {
    id: "mark-nodes",
    title: "Mark the new nodes",
    why: "Each node gets the label and the taint of a control plane. Its kubelet changes to a certificate that it renews itself.",
    actions: eachNewHost(input)(
      phase("mark-control-plane"),
      phase("kubelet-finalize all"),
      refuseUnless(
        "grep -q kubelet-client-current.pem /etc/kubernetes/kubelet.conf",
        "The kubelet has no certificate of its own yet. Paste this block again in a minute.",
      ),
    ),
    verify: CHECKS_ITSELF,
    backOut: NOTHING_TO_UNDO,
  };
}

function removeOldNodes(input: ProcedureInput): Step {
  return {
    id: "remove-old-nodes",
    title: "Remove the Nodes of the lost hosts",
    why: `These are the backup's control-plane Nodes whose names no new host has. Kubernetes then deletes their pods. The Nodes are first saved in ${code(HOST_DIRECTORY)}, for their labels and taints.`,
    actions: oneNewHost(input)(
      AS_ADMIN,
      "xargs -r kubectl get --ignore-not-found -o yaml < old-nodes >> ../old-nodes.yaml",
      "xargs -r kubectl delete --ignore-not-found --wait=false < old-nodes",
    ),
    verify: CHECKS_ITSELF,
    backOut: NOTHING_TO_UNDO,
  };
}

function checkWorkers(input: ProcedureInput): Step {
  return {
    id: "check-workers",
    title: "Check the workers",
    why: "`Ready` can still be the status in the backup. So the block requires that every node has renewed its Lease since the start.",
    actions: [],
    verify: {
      expect:
        "No node is silent. Paste the block again until that holds. On a worker that stays silent, read `journalctl -u kubelet -n 50`. " +
        "Delete the Node of a worker that no longer exists. **Then start a pod.** " +
        "Run `systemctl restart kubelet` on a worker that is not listed because it joined after the backup, or whose new pods stay `Pending`.",
      actions: oneNewHost(input)(
        AS_ADMIN,
        "kubectl get nodes",
        "leases=$(kubectl -n kube-node-lease get leases --no-headers \\\n  -o custom-columns=NODE:.metadata.name,RENEWED:.spec.renewTime)",
        `silent=$(awk -v started="$(cat started)" '$2 < started { print "node/" $1 }' <<< "$leases" |\n  grep -vxFf old-nodes; true)`,
        refuseUnless('[ -z "$silent" ]', "These nodes are silent:", "$silent"),
      ),
    },
    backOut: NOTHING_TO_UNDO,
  };
}

function finish(input: ProcedureInput): Step {
  return {
    id: "new-backup",
    title: "Finish, and take a new backup",
    why:
      "Copy it to your backup storage, together with `/etc/kubernetes`. **Set up the backup job on the new hosts**, and write this runbook again for them. " +
      `Once you trust the cluster, delete ${code(HOST_DIRECTORY)} on the hosts and ${code(WORKSTATION_DIRECTORY)} on the workstation: they hold your data and your keys.`,
    actions: [
      ...oneNewHost(input)(ETCD_CLIENT, "etcdctl snapshot save ../after-recovery.db"),
      ...eachNewHost(input)(`cd && rm -r ${ON_HOST}`),
    ],
    verify: CHECKS_ITSELF,
    backOut: { text: "The recovery cannot be backed out after this step.", actions: [] },
  };
}

export function lostHosts(input: ProcedureInput): Step[] {
  // A lab has other keys than the backup, and its kubelets register no nodes.
  const outsideLab = (step: Step): Step[] => (input.standIn === undefined ? [step] : []);
  return [
    ...outsideLab(checkFiles(input)),
    ...unpack(input.backup.file),
    collect(input),
    recoverConfiguration(input),
    copyToHosts(input),
    checkHosts(input),
    generate(input),
    restore(input),
    moveEndpoint(input),
    start(input),
    clearAlarms(input),
    storeConfiguration(input),
    ...outsideLab(markNodes(input)),
    removeOldNodes(input),
    ...outsideLab(checkWorkers(input)),
    finish(input),
  ];
}
