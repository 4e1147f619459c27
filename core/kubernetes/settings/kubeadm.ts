/** kubeadm's flags, and the kinds and fields of its configuration file. It rejects upstream's other flags. Notation: row.ts. */
import { harmless, notice, type Row, works } from "./row.ts";

export const KUBEADM: readonly Row[] = [
  works(`--allow-deprecated-api
    --apiserver-advertise-address --apiserver-bind-port --apiserver-cert-extra-sans --cert-dir --certificate-key
    --certificate-renewal --cleanup-tmp-dir --client-name --config --context-lines --control-plane
    --control-plane-endpoint --cri-socket --description --discovery-file --discovery-token
    --discovery-token-ca-cert-hash --discovery-token-unsafe-skip-ca-verification --dry-run --etcd-upgrade --force
    --groups --ignore-preflight-errors --image-repository --kubeconfig --kubernetes-version --new-config --node-name
    --old-config --org --output --patches --pod-network-cidr --print-join-command --service-cidr
    --service-dns-domain --skip-certificate-key-print --skip-phases --skip-token-print --tls-bootstrap-token --token
    --token-ttl --ttl --upload-certs --usages --validity-period --yes`),
  works(`apiServer.certSANs apiServer.extraArgs apiServer.extraEnvs apiServer.extraVolumes bootstrapTokens.description
    bootstrapTokens.groups bootstrapTokens.token bootstrapTokens.ttl bootstrapTokens.usages
    caCertificateValidityPeriod certificateKey certificateValidityPeriod certificatesDir clusterName controlPlane
    controlPlaneEndpoint controllerManager discovery.bootstrapToken discovery.file discovery.tlsBootstrapToken dns
    dryRun encryptionAlgorithm etcd imageRepository kubernetesVersion localAPIEndpoint networking
    nodeRegistration.criSocket nodeRegistration.ignorePreflightErrors nodeRegistration.kubeletExtraArgs
    nodeRegistration.name nodeRegistration.taints patches proxy scheduler skipPhases timeouts
    KubeletConfiguration`),
  harmless("no image is downloaded or stored", `nodeRegistration.imagePullPolicy nodeRegistration.imagePullSerial`),
  notice("it has no verbose log", `--v=0`),
  notice("the lab has one fixed set of features", `featureGates`),
  notice("the CA certificate is always stored in the certificates directory", `caCertPath=/etc/kubernetes/pki/ca.crt`),
  notice("only ttl limits the lifetime of a token", `bootstrapTokens.expires`),
  notice(
    "only the timeouts section of v1beta4 sets timeouts",
    `apiServer.timeoutForControlPlane=4m0s discovery.timeout=5m0s`,
  ),
  notice("kube-proxy does nothing, because simulated pods receive no traffic", `KubeProxyConfiguration`),
  notice("kubeadm reset and kubeadm upgrade take only flags", `ResetConfiguration UpgradeConfiguration`),
];
