/** The lab for a rebuild: empty hosts, and a kubeadm configuration that fits them. */
import { posix } from "node:path";
import { INSTALLED_RELEASES } from "../../base/platform/kubernetes-versions.ts";
import { type LabShape, normalizeShape } from "../../contract/labs/state.ts";
import type { ClusterProfile } from "../../contract/rehearsal/state.ts";
import { yamlText } from "../../kubernetes/schema/yaml-text.ts";
import type { Lab } from "../../lab/index.ts";
import { MANIFESTS, PKI } from "../../recovery/procedures/index.ts";
import { ENCRYPTION_FILE } from "./paths.ts";

export const LAB_ENDPOINT = "control-plane.lab:6443";

export const EMPTY_HOSTS_DIFFERENCE =
  "For lost hosts, the lab recovered kubeadm's configuration from the backup, but then used its own configuration and keys. It had no workers, and accepted no tokens.";

export function emptyShape(shape: LabShape): LabShape {
  return normalizeShape({ ...shape, voters: 0, spare: shape.voters, empty: true });
}

/** The cluster that the lab has after the rebuild. @param profile has the lab's version of etcd, and its flags */
export function rebuiltProfile(lab: Lab, profile: ClusterProfile): ClusterProfile {
  const client = posix.join(PKI, "etcd/healthcheck-client");
  return {
    ...profile,
    members: lab.hosts.map(({ name, address }) => ({
      name,
      host: name,
      peerUrls: [`https://${address}:2380`],
      clientUrl: `https://${address}:2379`,
      dataDir: "/var/lib/etcd",
      walDir: "",
      tls: { ca: posix.join(PKI, "etcd/ca.crt"), cert: `${client}.crt`, key: `${client}.key` },
    })),
    learners: [],
    service: { form: "manifest", path: `${MANIFESTS}/etcd.yaml` },
    controlPlane: { ...profile.controlPlane!, hosts: lab.hosts.map(({ name }) => name) },
    kubeadm: { ...profile.kubeadm!, endpoint: LAB_ENDPOINT },
  };
}

/** The user's own ClusterConfiguration can name production addresses, and flags that the lab does not have. */
export function labConfiguration(shape: LabShape, { flags, controlPlane }: ClusterProfile, encrypts: boolean): string {
  const extraArgs = (settings: Readonly<Record<string, string>>): { extraArgs: { name: string; value: string }[] } => ({
    extraArgs: Object.entries(settings).map(([name, value]) => ({ name, value })),
  });
  return yamlText({
    apiVersion: "kubeadm.k8s.io/v1beta4",
    kind: "ClusterConfiguration",
    kubernetesVersion: INSTALLED_RELEASES[shape.kubernetesVersion],
    controlPlaneEndpoint: LAB_ENDPOINT,
    etcd: { local: { dataDir: "/var/lib/etcd", ...extraArgs(flags) } },
    apiServer: extraArgs({
      "etcd-prefix": controlPlane!.prefix,
      ...(encrypts && { "encryption-provider-config": ENCRYPTION_FILE }),
    }),
  });
}
