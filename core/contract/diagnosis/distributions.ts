/** The distributions of Kubernetes whose recovery steps we know. */

/** These manage etcd themselves, so their runbook is the vendor's procedure. */
export const VENDORS = ["k3s", "rke2", "rke1", "talos", "openshift", "k0s", "kops"] as const;
export type Vendor = (typeof VENDORS)[number];
export const DISTRIBUTIONS = ["kubeadm", "systemd", ...VENDORS] as const;
export type Distribution = (typeof DISTRIBUTIONS)[number];

export const DISTRIBUTION_NAMES: Readonly<Record<Distribution, string>> = {
  kubeadm: "kubeadm",
  systemd: "systemd",
  k3s: "K3s",
  rke2: "RKE2",
  rke1: "RKE1",
  talos: "Talos",
  openshift: "OpenShift",
  k0s: "k0s",
  kops: "kOps",
};

export const isVendor = (name: Distribution): name is Vendor => (VENDORS as readonly string[]).includes(name);
