/** `kubeadm join`: adds a worker or control-plane node. */
import { hasChange } from "../../../base/platform/kubernetes-changes/index.ts";
import { kubeconfigText } from "../../../kubernetes/client/kubeconfig.ts";
import { isReady } from "../../../kubernetes/server/objects/conditions.ts";
import { textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { loadAccess } from "../cluster/api.ts";
import { downloadKubelet, markControlPlane, annotateCriSocket } from "../cluster/configuration.ts";
import { StackedEtcd } from "../cluster/etcd.ts";
import { downloadCertificates, sharedFiles } from "../cluster/shared-certificates.ts";
import { kubeadmHas, KUBERNETES_DIRECTORY, localServer, MANIFESTS, type Plan } from "../configuration.ts";
import {
  ADMIN_CONFIG,
  CERTIFICATES,
  ensureAccountKey,
  ensureCertificate,
  ensureKubeconfig,
  KUBECONFIGS,
} from "../files/certificates.ts";
import { BOOTSTRAP_KUBECONFIG, KUBELET_KUBECONFIG } from "../files/kubelet.ts";
import { COMPONENTS } from "../files/manifests.ts";
import { restartKubelet, writeKubeletConfig, writeKubeletFlags, writeManifest } from "../kubelet.ts";
import { KubeadmError, wrapped } from "../host.ts";
import {
  controlPlaneChecks,
  etcdChecks,
  fileAbsent,
  nodeChecks,
  ROOT,
  runChecks,
  printImagePull,
} from "../preflight.ts";
import { awaitBootstrap, awaitComponents, awaitKubelet } from "../wait.ts";
import { Joining } from "./joining.ts";
import { JOIN_PHASE_FLAGS } from "./phase-flags.ts";
import { commandOf, flag, NODE_FLAGS, type Phase } from "./phases.ts";

const CA = `${KUBERNETES_DIRECTORY}/pki/ca.crt`;

async function preflight(run: Joining): Promise<void> {
  const { machine, node } = run;
  machine.say("[preflight] Running pre-flight checks");
  const files = [KUBELET_KUBECONFIG, BOOTSTRAP_KUBECONFIG, ...(run.isControlPlane ? [] : [CA])].map(fileAbsent);
  await runChecks(machine, [ROOT, ...files, ...nodeChecks(node)], node.ignoredChecks);
  const plan = await run.plan();
  if (!run.isControlPlane) return;
  const missing =
    node.certificateKey === "" ? sharedFiles(plan.cluster).find(([, path]) => !machine.has(path))?.[1] : undefined;
  const unfit =
    plan.cluster.controlPlaneEndpoint === undefined
      ? "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address"
      : missing &&
        `failure loading certificate for CA: couldn't load the certificate file ${missing}: open ${missing}: no such file or directory`;
  if (unfit !== undefined)
    throw new KubeadmError(`
One or more conditions for hosting a new control plane instance is not satisfied.

${unfit}

Please ensure that:
* The cluster has a stable controlPlaneEndpoint address.
* The certificates that must be shared among control plane instances are provided.

`);
  machine.say("[preflight] Running pre-flight checks before initializing the new control plane instance");
  await runChecks(
    machine,
    [...controlPlaneChecks(plan), ...etcdChecks(plan, node.certificateKey === "")],
    node.ignoredChecks,
  );
  printImagePull(machine);
}

async function startKubelet(run: Joining): Promise<void> {
  const { machine, node } = run;
  const [access, plan] = [await run.access(), await run.plan()];
  const isLocalMode = kubeadmHas(plan, "kubeletLocalMode");
  const server = isLocalMode && run.isControlPlane ? localServer(node) : access.server;
  machine.write(
    BOOTSTRAP_KUBECONFIG,
    kubeconfigText(plan.cluster.clusterName, "tls-bootstrap-token-user", { ...access, server }),
    0o600,
  );
  if (!machine.has(CA)) machine.write(CA, access.ca!);
  const config = await run.ask(undefined, async (api) => {
    const known = await api.get("Node", "", node.name);
    if (known === undefined || !isReady(known)) return downloadKubelet(api);
    // In local mode only a later phase removes this file, so the next join fails its preflight until a reset.
    if (!isLocalMode) machine.remove(BOOTSTRAP_KUBECONFIG);
    throw new KubeadmError(
      `a Node with name "${node.name}" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
    );
  });
  writeKubeletConfig(machine, plan, config);
  const taints = run.isControlPlane
    ? []
    : (node.taints ?? []).map((one) => `${textAt(one, "key")}=${textAt(one, "value")}:${textAt(one, "effect")}`);
  const tainting = taints.length > 0 ? [{ name: "register-with-taints", value: taints.join(",") }] : [];
  writeKubeletFlags(machine, { ...plan, node: { ...node, kubeletArgs: [...tainting, ...node.kubeletArgs] } });
  if (machine.isDry) return;
  machine.say("[kubelet-start] Starting the kubelet");
  await restartKubelet(machine);
  // The local API server cannot issue a certificate before the node has its etcd member.
  if (!isLocalMode) await finishBootstrap(run);
}

async function finishBootstrap(run: Joining): Promise<void> {
  const { machine, node } = run;
  if (machine.isDry) return machine.say("[kubelet-wait] Would wait for the kubelet to be bootstrapped");
  try {
    await awaitKubelet(machine, node);
    await awaitBootstrap(machine, node, KUBELET_KUBECONFIG);
    await wrapped(
      "error uploading crisocket",
      run.ask(KUBELET_KUBECONFIG, (api) => annotateCriSocket(machine, api, node)),
    );
  } finally {
    machine.remove(BOOTSTRAP_KUBECONFIG);
  }
}

async function awaitControlPlane({ machine, node, isControlPlane }: Joining): Promise<void> {
  if (isControlPlane && !machine.isDry && hasChange(machine.version, "waitsForAllComponents"))
    await awaitComponents(machine, node, { ...(await loadAccess(machine, ADMIN_CONFIG)), server: localServer(node) });
}

/** A phase that is skipped on workers. */
function ofControlPlane(
  name: string,
  short: string,
  work: (run: Joining, plan: Plan) => Promise<void> | void,
): Phase<Joining> {
  return { name, short, run: async (run) => (run.isControlPlane ? work(run, await run.plan()) : undefined) };
}

const withEtcd = (run: Joining, plan: Plan, work: (etcd: StackedEtcd) => Promise<void>): Promise<void> =>
  run.ask(run.admin, async (api) => work(await StackedEtcd.find(run.machine, api, plan)));

const ETCD_JOIN = ofControlPlane("etcd-join", "Add a local etcd member", async (run, plan) => {
  if (plan.cluster.etcd.external !== undefined)
    run.machine.say("[control-plane-join] Using external etcd - no local stacked instance added");
  else if (run.machine.isDry) run.machine.say(`[etcd] Would add etcd member: https://${plan.node.address}:2380`);
  else
    await wrapped(
      "error creating local etcd static pod manifest file",
      withEtcd(run, plan, (etcd) => etcd.join()),
    );
});

const PHASES: readonly Phase<Joining>[] = [
  { name: "preflight", short: "Run pre-flight checks and discover the cluster", run: preflight },
  {
    name: "control-plane-prepare",
    short: "Prepare the host to serve a control plane",
    phases: [
      ofControlPlane(
        "download-certs",
        "Download the shared certificates from the kubeadm-certs Secret",
        async (run, { cluster, node }) => {
          if (node.certificateKey !== "")
            await wrapped(
              "error downloading certs",
              run.ask(undefined, (api) => downloadCertificates(run.machine, api, cluster, node.certificateKey)),
            );
        },
      ),
      ofControlPlane("certs", "Generate this node's certificates", async ({ machine }, plan) => {
        const directory = machine.placed(plan.cluster.certificatesDir);
        machine.say(`[certs] Using certificateDir folder "${directory}"`);
        for (const one of CERTIFICATES) await ensureCertificate(machine, plan, one, true);
        machine.say(`[certs] Valid certificates and keys now exist in "${directory}"`);
        await ensureAccountKey(machine, plan);
      }),
      ofControlPlane("kubeconfig", "Generate this node's kubeconfig files", async ({ machine }, plan) => {
        machine.say(
          `[kubeconfig] Generating kubeconfig files\n[kubeconfig] Using kubeconfig folder "${machine.placed(KUBERNETES_DIRECTORY)}"`,
        );
        for (const one of KUBECONFIGS)
          if (one.name !== "super-admin" && one.name !== "kubelet") await ensureKubeconfig(machine, plan, one);
      }),
      ofControlPlane("control-plane", "Generate this node's static Pod manifests", ({ machine }, plan) => {
        machine.say(`[control-plane] Using manifest folder "${machine.placed(MANIFESTS)}"`);
        for (const name of COMPONENTS) {
          machine.say(`[control-plane] Creating static Pod manifest for "${name}"`);
          writeManifest(machine, plan, name);
        }
      }),
    ],
  },
  {
    ...ofControlPlane("check-etcd", "", async (run, plan) => {
      if (plan.cluster.etcd.external !== undefined)
        return run.machine.say("[check-etcd] Skipping etcd check in external mode");
      run.machine.say("[check-etcd] Checking that the etcd cluster is healthy");
      await withEtcd(run, plan, (etcd) => etcd.check());
    }),
    hidden: true,
  },
  { name: "kubelet-start", short: "Write the kubelet configuration and start the kubelet", run: startKubelet },
  { ...ETCD_JOIN, since: "kubeletLocalMode" },
  {
    name: "kubelet-wait-bootstrap",
    short: "Wait for the kubelet to bootstrap itself",
    since: "kubeletLocalMode",
    run: finishBootstrap,
  },
  {
    name: "control-plane-join",
    short: "Join as a control-plane node",
    phases: [
      { ...ETCD_JOIN, name: "etcd", removed: { by: "kubeletLocalMode", use: ETCD_JOIN.name } },
      ofControlPlane("mark-control-plane", "Label and taint the node as a control-plane node", (run) =>
        run.ask(run.admin, (api) => markControlPlane(run.machine, api, run.node)),
      ),
    ],
  },
  { name: "wait-control-plane", short: "Wait for the control plane to start", run: awaitControlPlane },
];

const WORKER = `
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.
`;

const CONTROL_PLANE = `
This node has joined the cluster and a new control plane instance was created:

* Certificate signing request was sent to apiserver and approval was received.
* The Kubelet was informed of the new secure connection details.
* Control plane label and taint were applied to the new node.
* The Kubernetes control plane instances scaled up.
ETCD

To start administering your cluster from this node, you need to run the following as a regular user:

\tmkdir -p $HOME/.kube
\tsudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
\tsudo chown $(id -u):$(id -g) $HOME/.kube/config

Run 'kubectl get nodes' to see this node join the cluster.
`;

export const join = commandOf<Joining>({
  use: "join [api-server-endpoint]",
  short: "Join this host to a cluster",
  phaseFlags: JOIN_PHASE_FLAGS,
  phases: PHASES,
  flags: [
    ...NODE_FLAGS,
    flag.bool("control-plane", "join as a control-plane node instead of a worker"),
    flag.string("discovery-file", "a kubeconfig file with the cluster's address and CA"),
    flag.string("discovery-token", "the token used to validate the cluster information"),
    flag.strings("discovery-token-ca-cert-hash", "the expected hash of the cluster CA's public key, as sha256:HEX"),
    flag.bool("discovery-token-unsafe-skip-ca-verification", "join without verifying the cluster CA"),
    flag.string("tls-bootstrap-token", "the token with which the kubelet requests its certificate"),
  ],
  begin: (machine, flags, phase) => new Joining(machine, flags, phase),
  end({ machine, isControlPlane }) {
    const stacked = machine.has(`${MANIFESTS}/etcd.yaml`)
      ? "* A new etcd member was added to the local/stacked etcd cluster."
      : "";
    machine.say(isControlPlane ? CONTROL_PLANE.replace("ETCD", stacked) : WORKER);
  },
});
