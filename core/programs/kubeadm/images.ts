/** The container images that kubeadm uses. Pure. */
import { ETCD_RELEASES } from "../../base/platform/etcd-versions.ts";
import { kubernetesMinor } from "../../base/platform/kubernetes-versions.ts";
import { DEFAULT_CLUSTER, kubeadmOf, type Plan } from "./configuration.ts";

interface Companions {
  readonly coredns: string;
  readonly pause: string;
  readonly etcd: string;
}

/**
 * The versions that each kubeadm installs, whatever the version of the control plane
 * (cmd/kubeadm/app/constants/constants.go). Upstream 1.32 and 1.33 install etcd 3.5, which the lab does not implement.
 */
const COMPANIONS: Readonly<Record<number, Companions>> = {
  32: { coredns: "v1.11.3", pause: "3.10", etcd: ETCD_RELEASES["3.6"] },
  33: { coredns: "v1.12.0", pause: "3.10", etcd: "3.6.17" },
  36: { coredns: "v1.14.2", pause: "3.10.2", etcd: "3.6.8" },
  37: { coredns: "v1.14.6", pause: "3.10.2", etcd: "3.7.0" },
};

/** @param release a release of the hosts' packages */
export const companionsOf = (release: string): Companions => COMPANIONS[kubernetesMinor(release)] ?? COMPANIONS[36]!;

export const tagOf = (image: string): string => image.split(":").at(-1)!;

export function imagesOf(plan: Omit<Plan, "node">): Readonly<Record<string, string>> {
  const { imageRepository: registry, kubernetesVersion: version, dns, etcd } = plan.cluster;
  const companions = companionsOf(kubeadmOf(plan));
  const dnsRegistry =
    dns.imageRepository ?? (registry === DEFAULT_CLUSTER.imageRepository ? `${registry}/coredns` : registry);
  return {
    ...Object.fromEntries(
      ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy"].map((name) => [
        name,
        `${registry}/${name}:${version}`,
      ]),
    ),
    coredns: `${dnsRegistry}/coredns:${dns.imageTag ?? companions.coredns}`,
    pause: `${registry}/pause:${companions.pause}`,
    ...(etcd.local !== undefined && {
      etcd: `${etcd.local.imageRepository ?? registry}/etcd:${etcd.local.imageTag ?? `${plan.etcd ?? companions.etcd}-0`}`,
    }),
  };
}
