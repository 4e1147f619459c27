/** The parts of a snapshot that describe a cluster: its members, nodes and mirror pods. */
import type { JsonMap } from "../../../kubernetes/server/objects/kube-object.ts";
import type { Write } from "./backups.ts";
import { put } from "./writes.ts";

export const addressOf = (at: number): string => `192.0.2.${11 + at}`;

/** The bucket `members`. Each member has the address of its position, unless `fields` has other URLs. */
export function membersBucket(members: readonly (string | JsonMap)[]): Record<string, string> {
  const entries = members.map((member, at) => [
    `a${at}`,
    JSON.stringify({
      id: 160 + at,
      peerURLs: [`https://${addressOf(at)}:2380`],
      clientURLs: [`https://${addressOf(at)}:2379`],
      ...(typeof member === "string" ? { name: member } : member),
    }),
  ]);
  return Object.fromEntries(entries) as Record<string, string>;
}

export function node(name: string, address: string, labels: JsonMap = {}, nodeInfo: JsonMap = {}): Write {
  const status = { addresses: [{ type: "InternalIP", address }], nodeInfo };
  return [
    `/registry/minions/${name}`,
    JSON.stringify({ apiVersion: "v1", kind: "Node", metadata: { name, labels }, status }),
  ];
}

export function mirrorPod(program: string, nodeName: string, flags: readonly string[], dataPath?: string): Write {
  const container = {
    name: program,
    image: `registry.k8s.io/${program}:3.6.4-0`,
    command: [program, ...flags],
    volumeMounts: dataPath === undefined ? [] : [{ name: "etcd-data", mountPath: "/var/lib/etcd" }],
  };
  const volumes = dataPath === undefined ? [] : [{ name: "etcd-data", hostPath: { path: dataPath } }];
  return put("Pod", `kube-system/${program}-${nodeName}`, {
    metadata: { annotations: { "kubernetes.io/config.mirror": "1" } },
    spec: { nodeName, containers: [container], volumes },
  });
}

/** Control-plane nodes with stacked etcd, whose members have the nodes' names. */
export function kubeadmNodes(names: readonly string[], dataPath = "/var/lib/etcd"): Write[] {
  const pki = "/etc/kubernetes/pki/etcd";
  const tls = [`--trusted-ca-file=${pki}/ca.crt`, `--cert-file=${pki}/server.crt`, `--key-file=${pki}/server.key`];
  return names.flatMap((name, at) => [
    node(name, addressOf(at), { "node-role.kubernetes.io/control-plane": "" }),
    mirrorPod("etcd", name, [`--name=${name}`, "--data-dir=/var/lib/etcd", "--snapshot-count=5000", ...tls], dataPath),
    mirrorPod("kube-apiserver", name, []),
  ]);
}

export const kubeadmConfig = (text: string): Write =>
  put("ConfigMap", "kube-system/kubeadm-config", { data: { ClusterConfiguration: text } });
