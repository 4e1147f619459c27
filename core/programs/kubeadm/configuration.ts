/** kubeadm's cluster and node configuration (kubeadm.k8s.io/v1beta4), with its defaults. Pure. */
import { type ChangeName, hasChange } from "../../base/platform/kubernetes-changes/index.ts";
import { KUBERNETES_VERSION } from "../../base/platform/kubernetes-versions.ts";
import type { JsonMap } from "../../kubernetes/server/objects/kube-object.ts";
import { parseDurationNs } from "../go/duration.ts";

export const API_VERSION = "kubeadm.k8s.io/v1beta4";
export const KUBERNETES_DIRECTORY = "/etc/kubernetes";
export const MANIFESTS = `${KUBERNETES_DIRECTORY}/manifests`;
/** The configuration with which the hosts of the template `kubeadm` were set up. */
export const TEMPLATE_CONFIG = `${KUBERNETES_DIRECTORY}/kubeadm-config.yaml`;
export const CRI_SOCKET = "unix:///var/run/containerd/containerd.sock";
export const CONTROL_PLANE = "node-role.kubernetes.io/control-plane";
/** The group of admin.conf, and the name of the ClusterRoleBinding that gives it its permissions. */
export const CLUSTER_ADMINS = "kubeadm:cluster-admins";
/** The user as whom the API server connects to kubelets. */
export const KUBELET_CLIENT_USER = "kube-apiserver-kubelet-client";
export const NODE_TOKEN_GROUP = "system:bootstrappers:kubeadm:default-node-token";

export interface Argument {
  readonly name: string;
  readonly value: string;
  /** The lab's own value for a prepared host. It is sorted with the default flags, as if kubeadm had chosen it. */
  readonly isDefault?: true;
}

export interface Component {
  readonly extraArgs?: readonly Argument[];
  readonly extraEnvs?: readonly JsonMap[];
  readonly extraVolumes?: readonly {
    readonly name: string;
    readonly hostPath: string;
    readonly mountPath: string;
    readonly readOnly?: boolean;
    readonly pathType?: string;
  }[];
}

interface Image {
  readonly imageRepository?: string;
  readonly imageTag?: string;
}

export interface ClusterConfiguration {
  readonly apiServer: Component & { readonly certSANs?: readonly string[] };
  readonly caCertificateValidityPeriod: string;
  readonly certificateValidityPeriod: string;
  readonly certificatesDir: string;
  readonly clusterName: string;
  readonly controlPlaneEndpoint?: string;
  readonly controllerManager: Component;
  readonly dns: Image & { readonly disabled?: boolean };
  readonly encryptionAlgorithm: string;
  readonly etcd: {
    readonly local?: Component &
      Image & {
        readonly dataDir: string;
        readonly serverCertSANs?: readonly string[];
        readonly peerCertSANs?: readonly string[];
      };
    readonly external?: {
      readonly endpoints: readonly string[];
      readonly httpEndpoints?: readonly string[];
      readonly caFile?: string;
      readonly certFile?: string;
      readonly keyFile?: string;
    };
  };
  readonly imageRepository: string;
  readonly kubernetesVersion: string;
  readonly networking: { readonly dnsDomain: string; readonly serviceSubnet: string; readonly podSubnet?: string };
  readonly proxy: { readonly disabled?: boolean };
  readonly scheduler: Component;
}

export interface BootstrapToken {
  readonly token?: string;
  readonly description?: string;
  readonly ttl?: string;
  readonly usages?: readonly string[];
  readonly groups?: readonly string[];
}

/** A node's settings from an InitConfiguration or a JoinConfiguration. */
export interface NodeConfiguration {
  readonly name: string;
  readonly address: string;
  readonly port: number;
  readonly criSocket: string;
  /** if undefined, a control-plane node gets the default taint */
  readonly taints: readonly JsonMap[] | undefined;
  readonly kubeletArgs: readonly Argument[];
  readonly ignoredChecks: readonly string[];
  readonly certificateKey: string;
  /** the patches directory; "" for none */
  readonly patches: string;
  readonly timeouts: Readonly<Record<keyof typeof TIMEOUTS, string>>;
}

/** All inputs from which a node's files are generated. */
export interface Plan {
  readonly cluster: ClusterConfiguration;
  readonly node: NodeConfiguration;
  /** kubeadm's own release, which decides the form of the files; if absent, that of the cluster */
  readonly kubeadm?: string;
  /** the etcd release that replaces kubeadm's own, in a lab of etcd 3.7 or of real etcd */
  readonly etcd?: string | undefined;
}

export const kubeadmOf = ({ kubeadm, cluster }: Omit<Plan, "node">): string => kubeadm ?? cluster.kubernetesVersion;

/** Whether the kubeadm that carries out the plan has that change. */
export const kubeadmHas = (plan: Omit<Plan, "node">, change: ChangeName): boolean => hasChange(kubeadmOf(plan), change);

export const TIMEOUTS = {
  controlPlaneComponentHealthCheck: "4m0s",
  discovery: "5m0s",
  etcdAPICall: "2m0s",
  kubeletHealthCheck: "4m0s",
  kubernetesAPICall: "1m0s",
  tlsBootstrap: "5m0s",
  upgradeManifests: "5m0s",
};

export const DEFAULT_CLUSTER: ClusterConfiguration = {
  apiServer: {},
  caCertificateValidityPeriod: "87600h0m0s",
  certificateValidityPeriod: "8760h0m0s",
  certificatesDir: `${KUBERNETES_DIRECTORY}/pki`,
  clusterName: "kubernetes",
  controllerManager: {},
  dns: {},
  encryptionAlgorithm: "RSA-2048",
  etcd: { local: { dataDir: "/var/lib/etcd" } },
  imageRepository: "registry.k8s.io",
  kubernetesVersion: KUBERNETES_VERSION,
  networking: { dnsDomain: "cluster.local", serviceSubnet: "10.96.0.0/12" },
  proxy: {},
  scheduler: {},
};

export function defaultNode(name: string, address: string): NodeConfiguration {
  return {
    name,
    address,
    port: 6443,
    criSocket: CRI_SOCKET,
    taints: undefined,
    kubeletArgs: [],
    ignoredChecks: [],
    certificateKey: "",
    patches: "",
    timeouts: TIMEOUTS,
  };
}

export const durationMs = (text: string): number => parseDurationNs(text) / 1e6;

export const localServer = ({ address, port }: NodeConfiguration): string => `https://${address}:${port}`;

/** The load balancer, if there is one. */
export function clusterServer({ cluster: { controlPlaneEndpoint: endpoint }, node }: Plan): string {
  return endpoint === undefined
    ? localServer(node)
    : `https://${endpoint}${endpoint.includes(":") ? "" : `:${node.port}`}`;
}

/** The first address of the Service range is the API server's, and the tenth is the DNS server's. */
export function serviceAddress({ networking }: ClusterConfiguration, nth: number): string {
  return networking.serviceSubnet.replace(/(\d+)\/.*/, (_, last: string) => String(Number(last) + nth));
}

/** Flags as kubeadm writes them: the defaults sorted by name, with the user's values overriding them. */
export function flagsOf(plan: Plan, own: Readonly<Record<string, string>>, extra: readonly Argument[] = []): string[] {
  const kept = Object.entries(own).flatMap(([name, value]) =>
    extra.some((one) => one.name === name) ? [] : [{ name, value }],
  );
  const last = kubeadmHas(plan, "extraArgsKeepOrder") ? extra.filter(({ isDefault }) => isDefault !== true) : [];
  const sorted = [...kept, ...extra.filter((one) => !last.includes(one))].sort((a, b) =>
    a.name < b.name ? -1 : Number(a.name > b.name),
  );
  return [...sorted, ...last].map(({ name, value }) => `--${name}=${value}`);
}
