/** The kubelet files that kubeadm writes: the configuration that all nodes share, and the flags of one node. Pure. */
import { isPlainObject, type JsonMap } from "../../../kubernetes/server/objects/kube-object.ts";
import { yamlText } from "../../../kubernetes/schema/yaml-text.ts";
import {
  type ClusterConfiguration,
  flagsOf,
  kubeadmHas,
  KUBERNETES_DIRECTORY,
  MANIFESTS,
  type Plan,
  serviceAddress,
} from "../configuration.ts";
import { imagesOf } from "../images.ts";

export const KUBELET_CONFIG = "/var/lib/kubelet/config.yaml";
/** The settings of one node. The kubelet does not read it: kubeadm merges it into config.yaml. */
export const INSTANCE_CONFIG = "/var/lib/kubelet/instance-config.yaml";
export const KUBELET_FLAGS = "/var/lib/kubelet/kubeadm-flags.env";
export const KUBELET_KUBECONFIG = `${KUBERNETES_DIRECTORY}/kubelet.conf`;
export const BOOTSTRAP_KUBECONFIG = `${KUBERNETES_DIRECTORY}/bootstrap-kubelet.conf`;
/** The certificate and key in one file, which the kubelet manages. */
export const KUBELET_CLIENT = "/var/lib/kubelet/pki/kubelet-client-current.pem";

/** "0s" stands for the kubelet's own default. */
const UNSET =
  "cpuManagerReconcilePeriod evictionPressureTransitionPeriod fileCheckFrequency httpCheckFrequency imageMaximumGCAge imageMinimumGCAge nodeStatusReportFrequency " +
  "nodeStatusUpdateFrequency runtimeRequestTimeout shutdownGracePeriod shutdownGracePeriodCriticalPods streamingConnectionIdleTimeout syncFrequency volumeStatsAggPeriod";

function merged(under: unknown, over: unknown): unknown {
  if (!isPlainObject(under) || !isPlainObject(over)) return over ?? under;
  return Object.fromEntries(Object.keys({ ...under, ...over }).map((name) => [name, merged(under[name], over[name])]));
}

/** @param output the user's KubeletConfiguration */
export function kubeletConfig(cluster: ClusterConfiguration, output?: JsonMap): string {
  const buffer = { infoBufferSize: "0" };
  const usual = {
    ...Object.fromEntries(UNSET.split(" ").map((name) => [name, "0s"])),
    apiVersion: "kubelet.config.k8s.io/v1beta1",
    kind: "KubeletConfiguration",
    authentication: {
      anonymous: { enabled: false },
      webhook: { cacheTTL: "0s", enabled: true },
      x509: { clientCAFile: `${cluster.certificatesDir}/ca.crt` },
    },
    authorization: { mode: "Webhook", webhook: { cacheAuthorizedTTL: "0s", cacheUnauthorizedTTL: "0s" } },
    cgroupDriver: "systemd",
    clusterDNS: [serviceAddress(cluster, 10)],
    clusterDomain: cluster.networking.dnsDomain,
    containerRuntimeEndpoint: "",
    crashLoopBackOff: {},
    healthzBindAddress: "127.0.0.1",
    healthzPort: 10_248,
    logging: { flushFrequency: 0, options: { json: buffer, text: buffer }, verbosity: 0 },
    memorySwap: {},
    rotateCertificates: true,
    staticPodPath: MANIFESTS,
  };
  return yamlText(merged(usual, output));
}

export const instanceConfig = ({ node }: Plan): string =>
  `containerRuntimeEndpoint: ${JSON.stringify(node.criSocket)}\n`;

export function kubeletFlags(plan: Plan, hostname: string): string {
  const { name, criSocket, kubeletArgs } = plan.node;
  const own = {
    ...(!kubeadmHas(plan, "instanceConfig") && { "container-runtime-endpoint": criSocket }),
    ...(name !== hostname && { "hostname-override": name }),
    ...(!kubeadmHas(plan, "kubeadmOmitsPauseFlag") && { "pod-infra-container-image": imagesOf(plan)["pause"]! }),
  };
  return `KUBELET_KUBEADM_ARGS="${flagsOf(plan, own, kubeletArgs).join(" ")}"\n`;
}
