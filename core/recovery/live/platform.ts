/** Which platform runs a checked cluster. A client sees only the paths of its own certificates. */
import type { DetectedPlatform, Platform } from "../../contract/diagnosis/platforms.ts";
import { defaultDataDir, PKI } from "../procedures/index.ts";
import type { Observation } from "./observation.ts";

const PATHS: readonly (readonly [Platform, string])[] = [
  ["k3s", `${defaultDataDir("k3s")}/`],
  ["rke2", `${defaultDataDir("rke2")}/`],
  ["k0s", "/var/lib/k0s/"],
  ["rke1", "/etc/kubernetes/ssl/kube-etcd-"],
  ["openshift", "/etc/kubernetes/static-pod-"],
  // Not the API server's client certificate, which an external etcd under systemd has too.
  ["kubeadm", `${PKI}/etcd/healthcheck-client.`],
  ["kubeadm", `${PKI}/etcd/server.`],
  ["kubeadm", `${PKI}/etcd/peer.`],
];

export function detectPlatform({ certificates }: Observation): DetectedPlatform | undefined {
  for (const [id, path] of PATHS) {
    const file = certificates.find(({ source }) => source.startsWith(path))?.source;
    if (file !== undefined) return { id, from: `the path ${file}` };
  }
  return undefined;
}
