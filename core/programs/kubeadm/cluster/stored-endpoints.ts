/** Endpoints that kubeadm reads from the cluster, which may have been restored from a production snapshot. */
import type { ClusterConfiguration } from "../configuration.ts";
import { KubeadmError, type KubeadmHost } from "../host.ts";

export function endpointsIn({ controlPlaneEndpoint = "", etcd }: ClusterConfiguration): string[] {
  const withPort = /:\d+$/.test(controlPlaneEndpoint) ? controlPlaneEndpoint : `${controlPlaneEndpoint}:6443`;
  const { endpoints = [], httpEndpoints = [] } = etcd.external ?? {};
  return [
    ...(controlPlaneEndpoint === "" ? [] : [`https://${withPort}`]),
    ...new Set([...endpoints, ...httpEndpoints]),
  ];
}

/**
 * Any port of a lab's host is accepted, because a load balancer listens wherever its user chose. @throws KubeadmError
 */
export function checkStored({ io }: KubeadmHost, urls: readonly string[]): void {
  const { stored } = io.addressBook;
  for (const url of urls) {
    const isNamedHost =
      stored?.isOnHost(url) === true && !/\/\/(localhost|127\.0\.0\.1|\[::1?\]|0\.0\.0\.0)[:/]/.test(url);
    const refusal = isNamedHost ? undefined : stored?.refusal(url);
    if (refusal !== undefined) throw new KubeadmError(refusal);
  }
}
