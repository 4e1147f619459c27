/** `kubeadm init`: sets up the first control-plane node of a cluster. */
import { type Access, kubeconfigText, readAccess } from "../../../kubernetes/client/kubeconfig.ts";
import { at, listAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { FlagSet } from "../../cobra/flags.ts";
import { applyDns, applyProxy } from "../cluster/addons.ts";
import { ensureAdminBinding } from "../cluster/admin-binding.ts";
import { Api, loadAccess } from "../cluster/api.ts";
import { markControlPlane, annotateCriSocket, uploadCluster, uploadKubelet } from "../cluster/configuration.ts";
import { newCertificateKey, uploadCertificates } from "../cluster/shared-certificates.ts";
import {
  allowJoining,
  joinCommandParts,
  newToken,
  partsOfToken,
  publishCluster,
  tokenSecret,
} from "../cluster/tokens.ts";
import {
  type BootstrapToken,
  durationMs,
  kubeadmHas,
  KUBERNETES_DIRECTORY,
  localServer,
  MANIFESTS,
  type Plan,
} from "../configuration.ts";
import {
  ADMIN_CONFIG,
  CERTIFICATES,
  ensureAccountKey,
  ensureCertificate,
  ensureKubeconfig,
  KUBECONFIGS,
} from "../files/certificates.ts";
import { KUBELET_CLIENT, KUBELET_KUBECONFIG, kubeletConfig } from "../files/kubelet.ts";
import { COMPONENTS } from "../files/manifests.ts";
import { restartKubelet, writeKubeletConfig, writeKubeletFlags, writeManifest } from "../kubelet.ts";
import { type KubeadmHost, wrapped } from "../host.ts";
import { controlPlaneChecks, etcdChecks, nodeChecks, ROOT, runChecks, printImagePull } from "../preflight.ts";
import { documentsOf, given, planOf } from "../read-configuration.ts";
import { awaitApiserver, awaitComponents, awaitKubelet } from "../wait.ts";
import { INIT_PHASE_FLAGS } from "./phase-flags.ts";
import { commandOf, flag, KUBECONFIG, NODE_FLAGS, type Phase } from "./phases.ts";

interface Run {
  readonly machine: KubeadmHost;
  readonly flags: FlagSet;
  readonly plan: Plan;
  readonly kubelet: string;
  readonly tokens: readonly (BootstrapToken & { readonly token: string })[];
  readonly certificateKey: string;
  readonly skipPhases: readonly string[];
  readonly dryRun: boolean;
  /** admin.conf's ClusterRoleBinding was ensured in this run */
  isAdmin: boolean;
}

/** A load balancer may not work until the first API server runs, so current releases do not use it. */
async function accessOf({ machine, flags, plan }: Run): Promise<Access> {
  const kubeconfig = flags.string("kubeconfig");
  const access = await loadAccess(machine, kubeconfig);
  return kubeconfig === ADMIN_CONFIG && kubeadmHas(plan, "initUsesLocalApiserver")
    ? { ...access, server: localServer(plan.node) }
    : access;
}

async function asAdmin(run: Run, work: (api: Api) => Promise<void>): Promise<void> {
  const { machine, flags, plan } = run;
  const patience = durationMs(plan.node.timeouts.kubernetesAPICall);
  const access = await accessOf(run);
  if (!run.isAdmin && !machine.isDry && flags.string("kubeconfig") === ADMIN_CONFIG)
    await wrapped(
      "could not bootstrap the admin user in file admin.conf",
      ensureAdminBinding(machine, patience, access.server),
    );
  run.isAdmin = true;
  await Api.with(machine, access, patience, work);
}

async function awaitControlPlane(run: Run): Promise<void> {
  const { machine, plan } = run;
  machine.say(
    `[wait-control-plane] Waiting for the kubelet to boot up the control plane as static Pods from directory "${machine.placed(MANIFESTS)}"`,
  );
  if (machine.isDry) return;
  const access = await accessOf(run);
  await awaitKubelet(machine, plan.node);
  await (kubeadmHas(plan, "waitsForAllComponents") ? awaitComponents : awaitApiserver)(machine, plan.node, access);
}

async function finalizeKubelet({ machine, plan }: Run): Promise<void> {
  if (!machine.has(KUBELET_CLIENT) || machine.isDry) return;
  machine.say(
    `[kubelet-finalize] Updating "${KUBELET_KUBECONFIG}" to point to a rotatable kubelet client certificate and key`,
  );
  const access = readAccess(KUBELET_KUBECONFIG, (path) => machine.read(path));
  machine.write(
    KUBELET_KUBECONFIG,
    kubeconfigText(plan.cluster.clusterName, `system:node:${plan.node.name}`, access, KUBELET_CLIENT),
    0o600,
  );
  await restartKubelet(machine);
}

function showJoinCommand({ machine, flags, plan, tokens, certificateKey }: Run): void {
  const withheld = (name: string, value: string): string => (flags.bool(name) ? "<value withheld>" : value);
  const [first, second] = joinCommandParts(
    readAccess(ADMIN_CONFIG, (path) => machine.read(path)),
    withheld("skip-token-print", tokens[0]!.token),
  );
  const join = `${first} \\\n\t${second}`;
  const planes = flags.bool("upload-certs")
    ? `You can now join any number of control-plane nodes running the following command on each as root:

  ${join} \\\n\t--control-plane --certificate-key ${withheld("skip-certificate-key-print", certificateKey)}

Please note that the certificate-key gives access to cluster sensitive data, keep it secret!
As a safeguard, uploaded-certs will be deleted in two hours; If necessary, you can use
"kubeadm init phase upload-certs --upload-certs" to reload certs afterward.
`
    : `You can now join any number of control-plane nodes by copying certificate authorities
and service account keys on each node and then running the following as root:

  ${join} \\\n\t--control-plane \n`;
  machine.say(`
Your Kubernetes control-plane has initialized successfully!

To start using your cluster, you need to run the following as a regular user:

  mkdir -p $HOME/.kube
  sudo cp -i ${machine.placed(ADMIN_CONFIG)} $HOME/.kube/config
  sudo chown $(id -u):$(id -g) $HOME/.kube/config

Alternatively, if you are the root user, you can run:

  export KUBECONFIG=${ADMIN_CONFIG}

You should now deploy a pod network to the cluster.
Run "kubectl apply -f [podnetwork].yaml" with one of the options listed at:
  https://kubernetes.io/docs/concepts/cluster-administration/addons/

${plan.cluster.controlPlaneEndpoint === undefined ? "" : `${planes}\n`}Then you can join any number of worker nodes by running the following on each as root:

${join} `);
}

const PHASES: readonly Phase<Run>[] = [
  {
    name: "version",
    short: "",
    hidden: true,
    run: ({ machine, plan }) => machine.say(`[init] Using Kubernetes version: ${plan.cluster.kubernetesVersion}`),
  },
  {
    name: "preflight",
    short: "Run pre-flight checks",
    async run({ machine, plan }) {
      machine.say("[preflight] Running pre-flight checks");
      await runChecks(
        machine,
        [ROOT, ...controlPlaneChecks(plan), ...nodeChecks(plan.node), ...etcdChecks(plan, true)],
        plan.node.ignoredChecks,
      );
      printImagePull(machine);
    },
  },
  {
    name: "certs",
    short: "Generate the certificates",
    run: ({ machine, plan }) =>
      machine.say(`[certs] Using certificateDir folder "${machine.placed(plan.cluster.certificatesDir)}"`),
    phases: [
      ...CERTIFICATES.map((one): Phase<Run> => ({
        name: one.name,
        short: `Generate the ${one.title}`,
        run: ({ machine, plan }) => ensureCertificate(machine, plan, one),
      })),
      {
        name: "sa",
        short: "Generate the key that signs service account tokens",
        run: ({ machine, plan }) => ensureAccountKey(machine, plan),
      },
    ],
  },
  {
    name: "kubeconfig",
    short: "Generate the kubeconfig files",
    run: ({ machine }) => machine.say(`[kubeconfig] Using kubeconfig folder "${machine.placed(KUBERNETES_DIRECTORY)}"`),
    phases: KUBECONFIGS.map((one) => ({
      name: one.name,
      short: `${one.name}.conf`,
      run: ({ machine, plan }) => ensureKubeconfig(machine, plan, one),
    })),
  },
  {
    name: "etcd",
    short: "Generate the static Pod manifest for etcd",
    phases: [
      {
        name: "local",
        short: "Generate the manifest for a local etcd member",
        run({ machine, plan }) {
          const directory = plan.cluster.etcd.local?.dataDir;
          if (directory === undefined) return;
          if (machine.isDry) machine.say(`[etcd] Would ensure that "${directory}" directory is present`);
          else machine.makeDirectory(directory, 0o700);
          machine.say(`[etcd] Creating static Pod manifest for local etcd in "${machine.placed(MANIFESTS)}"`);
          writeManifest(machine, plan, "etcd");
        },
      },
    ],
  },
  {
    name: "control-plane",
    short: "Generate the static Pod manifests for the control plane",
    run: ({ machine }) => machine.say(`[control-plane] Using manifest folder "${machine.placed(MANIFESTS)}"`),
    phases: COMPONENTS.map((name) => ({
      name: name.replace("kube-", ""),
      short: name,
      run({ machine, plan }) {
        machine.say(`[control-plane] Creating static Pod manifest for "${name}"`);
        writeManifest(machine, plan, name);
      },
    })),
  },
  {
    name: "kubelet-start",
    short: "Write the kubelet configuration and start the kubelet",
    async run({ machine, plan, kubelet }) {
      writeKubeletFlags(machine, plan);
      writeKubeletConfig(machine, plan, kubelet);
      if (!machine.isDry) machine.say("[kubelet-start] Starting the kubelet");
      await restartKubelet(machine);
    },
  },
  { name: "wait-control-plane", short: "Wait for the control plane to start", run: awaitControlPlane },
  {
    name: "upload-config",
    short: "Upload the configuration to ConfigMaps",
    phases: [
      {
        name: "kubeadm",
        short: "Upload the ClusterConfiguration",
        run: (run) => asAdmin(run, (api) => uploadCluster(run.machine, api, run.plan.cluster)),
      },
      {
        name: "kubelet",
        short: "Upload the kubelet configuration",
        run: (run) =>
          asAdmin(run, async (api) => {
            await uploadKubelet(run.machine, api, run.kubelet);
            await wrapped(
              "Error writing Crisocket information for the control-plane node",
              annotateCriSocket(run.machine, api, run.plan.node),
            );
          }),
      },
    ],
  },
  {
    name: "upload-certs",
    short: "Upload the shared certificates to the kubeadm-certs Secret",
    async run(run) {
      const { machine, flags, plan, certificateKey } = run;
      if (!flags.bool("upload-certs")) return machine.say("[upload-certs] Skipping phase. Please see --upload-certs");
      await asAdmin(run, (api) => uploadCertificates(machine, api, plan.cluster, certificateKey));
      if (!flags.bool("skip-certificate-key-print"))
        machine.say(`[upload-certs] Using certificate key:\n${certificateKey}`);
    },
  },
  {
    name: "mark-control-plane",
    short: "Label and taint the node as a control-plane node",
    run: (run) => asAdmin(run, (api) => markControlPlane(run.machine, api, run.plan.node)),
  },
  {
    name: "bootstrap-token",
    short: "Create the bootstrap tokens that nodes use to join",
    run: (run) =>
      asAdmin(run, async (api) => {
        const { machine, flags, tokens } = run;
        if (!flags.bool("skip-token-print"))
          machine.say(`[bootstrap-token] Using token: ${tokens.map(({ token }) => token).join(", ")}`);
        machine.say("[bootstrap-token] Configuring bootstrap tokens, cluster-info ConfigMap, RBAC Roles");
        await api.put(...tokens.map((one) => tokenSecret(one.token, one, machine.now())));
        await allowJoining(machine, api);
        await publishCluster(machine, api, await loadAccess(machine, flags.string("kubeconfig")));
      }),
  },
  {
    name: "kubelet-finalize",
    short: "Update the kubelet's settings after TLS bootstrap",
    phases: [
      {
        name: "enable-client-cert-rotation",
        short: "Enable kubelet client certificate rotation",
        run: finalizeKubelet,
      },
    ],
  },
  {
    name: "addon",
    short: "Install the add-ons",
    phases: [
      { name: "coredns", short: "CoreDNS", run: (run) => asAdmin(run, (api) => applyDns(run.machine, api, run.plan)) },
      {
        name: "kube-proxy",
        short: "kube-proxy",
        run: (run) => asAdmin(run, (api) => applyProxy(run.machine, api, run.plan)),
      },
    ],
  },
  { name: "show-join-command", short: "Show the join command", run: showJoinCommand },
];

export const init = commandOf<Run>({
  use: "init",
  short: "Set up the first control-plane node of a cluster",
  phaseFlags: INIT_PHASE_FLAGS,
  phases: PHASES,
  flags: [
    ...NODE_FLAGS,
    KUBECONFIG,
    flag.strings(
      "apiserver-cert-extra-sans",
      "extra Subject Alternative Names (DNS names or IP addresses) for the API server's certificate",
    ),
    flag.string("cert-dir", "the directory where certificates are stored", { default: "/etc/kubernetes/pki" }),
    flag.string("control-plane-endpoint", "a stable IP address or DNS name, with its port, for the control plane"),
    flag.string("image-repository", "the registry to pull images from", { default: "registry.k8s.io" }),
    flag.string("kubernetes-version", "the Kubernetes version of the control plane", { default: "stable-1" }),
    flag.string("pod-network-cidr", "the IP range of the pod network, from which each node is allocated a CIDR"),
    flag.string("service-cidr", "the IP range for services", { default: "10.96.0.0/12" }),
    flag.string("service-dns-domain", "the DNS domain for services", { default: "cluster.local" }),
    flag.bool("skip-certificate-key-print", "do not print the key that encrypts the shared certificates"),
    flag.bool("skip-token-print", "do not print the bootstrap token"),
    { name: "token-ttl", kind: "duration", default: "24h", usage: "how long until the token expires; 0 means never" },
    flag.bool("upload-certs", "upload the shared certificates to the kubeadm-certs Secret"),
  ],
  begin(machine, flags) {
    const documents = documentsOf(machine, flags);
    const plan = planOf(machine, flags, documents);
    const output = listAt(documents["InitConfiguration"], "bootstrapTokens") as BootstrapToken[];
    const usual: BootstrapToken = {
      ttl: `${flags.durationMs("token-ttl")}ms`,
      description: "The default bootstrap token generated by 'kubeadm init'.",
    };
    const tokens = (output.length > 0 ? output : [usual]).map((one) => ({
      ...one,
      token: one.token ?? given(flags, "token") ?? newToken(),
    }));
    for (const { token } of tokens) partsOfToken(token);
    const skipPhases = listAt(documents["InitConfiguration"], "skipPhases").map(String);
    const dryRun = at(documents["InitConfiguration"], "dryRun") === true;
    const kubelet = kubeletConfig(plan.cluster, documents["KubeletConfiguration"]);
    return {
      machine,
      flags,
      plan,
      kubelet,
      tokens,
      certificateKey: plan.node.certificateKey || newCertificateKey(),
      skipPhases,
      dryRun,
      isAdmin: false,
    };
  },
});
