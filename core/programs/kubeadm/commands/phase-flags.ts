/**
 * The flags that each phase accepts when it is run alone: those of the upstream phase, and any other that affects its
 * result.
 */

/** Flag names by the path of a phase; "" stands for every phase. */
export type PhaseFlags = Readonly<Record<string, string>>;

const ADDRESS = "apiserver-advertise-address";
const ENDPOINT = `${ADDRESS} apiserver-bind-port`;
const SERVICES = "service-cidr service-dns-domain";
const IMAGES = "image-repository kubernetes-version";

export const INIT_PHASE_FLAGS: PhaseFlags = {
  "": "config dry-run",
  preflight: "apiserver-bind-port cri-socket ignore-preflight-errors image-repository",
  certs: "cert-dir kubernetes-version",
  "certs/apiserver": `${ADDRESS} apiserver-cert-extra-sans control-plane-endpoint node-name ${SERVICES}`,
  "certs/etcd-server": `${ADDRESS} node-name`,
  "certs/etcd-peer": `${ADDRESS} node-name`,
  kubeconfig: `${ENDPOINT} cert-dir control-plane-endpoint kubernetes-version`,
  "kubeconfig/kubelet": "node-name",
  etcd: `${ADDRESS} cert-dir ${IMAGES} node-name patches`,
  "control-plane": `cert-dir ${IMAGES} patches`,
  "control-plane/apiserver": `${ENDPOINT} control-plane-endpoint ${SERVICES}`,
  "control-plane/controller-manager": "pod-network-cidr service-cidr",
  "kubelet-start": `cert-dir cri-socket image-repository node-name patches ${SERVICES}`,
  "upload-config": `cert-dir cri-socket kubeconfig ${SERVICES}`,
  "upload-config/kubeadm": `apiserver-cert-extra-sans control-plane-endpoint ${IMAGES} pod-network-cidr`,
  "upload-config/kubelet": "node-name",
  "upload-certs": "cert-dir certificate-key kubeconfig skip-certificate-key-print upload-certs",
  "mark-control-plane": "kubeconfig node-name",
  "bootstrap-token": "kubeconfig skip-token-print token token-ttl",
  "kubelet-finalize": "cert-dir node-name",
  addon: `${IMAGES} kubeconfig`,
  "addon/coredns": `patches ${SERVICES}`,
  "addon/kube-proxy": `${ENDPOINT} control-plane-endpoint patches pod-network-cidr`,
  "show-join-command":
    "certificate-key control-plane-endpoint skip-certificate-key-print skip-token-print token upload-certs",
};

export const JOIN_PHASE_FLAGS: PhaseFlags = {
  "": "config control-plane discovery-file discovery-token discovery-token-ca-cert-hash discovery-token-unsafe-skip-ca-verification dry-run tls-bootstrap-token token",
  preflight: `${ENDPOINT} certificate-key cri-socket ignore-preflight-errors node-name`,
  "control-plane-prepare/download-certs": "certificate-key",
  "control-plane-prepare/certs": `${ADDRESS} node-name`,
  "control-plane-prepare/kubeconfig": `${ENDPOINT} certificate-key`,
  "control-plane-prepare/control-plane": `${ENDPOINT} patches`,
  "kubelet-start": "cri-socket node-name patches",
  "etcd-join": `${ADDRESS} node-name patches`,
  "kubelet-wait-bootstrap": "cri-socket",
  "control-plane-join": "node-name",
  "control-plane-join/etcd": `${ADDRESS} patches`,
  "wait-control-plane": ENDPOINT,
};

export const RESET_PHASE_FLAGS: PhaseFlags = {
  "": "dry-run",
  preflight: "force ignore-preflight-errors",
  "remove-etcd-member": "kubeconfig",
  "cleanup-node": "cert-dir cleanup-tmp-dir cri-socket",
};

export const UPGRADE_PHASE_FLAGS: PhaseFlags = {
  "": "dry-run kubeconfig",
  preflight: "force ignore-preflight-errors yes",
  "control-plane": "certificate-renewal etcd-upgrade patches",
  "kubelet-config": "patches",
  addon: "patches",
};

export const isBelow = (path: string, other: string): boolean => `${path}/`.startsWith(`${other}/`);

/** A phase takes the flags of the phases above it, and `all` takes those of the phases that it runs. */
export function flagsOfPhase(table: PhaseFlags, phase: string): ReadonlySet<string> {
  return new Set(
    Object.entries(table).flatMap(([path, names]) =>
      path === "" || isBelow(phase, path) || isBelow(path, phase) ? names.split(" ") : [],
    ),
  );
}
