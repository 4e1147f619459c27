/**
 * The manifests of Flannel, Calico and Weave Net, at the addresses that guides name. What comes is made here: the one daemon set that gives a node
 * its network.
 */

const KNOWN: readonly (readonly [address: RegExp, namespace: string, name: string, image: string])[] = [
  [/flannel.*\/kube-flannel\.ya?ml$/, "kube-flannel", "kube-flannel-ds", "ghcr.io/flannel-io/flannel:v0.26.7"],
  [/(calico|tigera).*\/calico\.yaml$/, "kube-system", "calico-node", "docker.io/calico/node:v3.29.3"],
  [/weave.*\/(net\b|weave-daemonset-k8s)/, "kube-system", "weave-net", "docker.io/weaveworks/weave-kube:2.8.1"],
];

/** @returns undefined where the address is none of theirs */
export function podNetworkAt(url: string): string | undefined {
  const [, namespace, name, image] = KNOWN.find(([address]) => url.startsWith("https://") && address.test(url)) ?? [];
  if (name === undefined) return undefined;
  const own =
    namespace === "kube-system" ? "" : `apiVersion: v1\nkind: Namespace\nmetadata:\n  name: ${namespace!}\n---\n`;
  return `# Made by this lab: nothing was downloaded, and the pods are pretended.
${own}apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: ${name}
  namespace: ${namespace!}
spec:
  selector:
    matchLabels:
      k8s-app: ${name}
  template:
    metadata:
      labels:
        k8s-app: ${name}
    spec:
      hostNetwork: true
      priorityClassName: system-node-critical
      tolerations:
      - operator: Exists
      containers:
      - name: ${name.replace(/-ds$/, "")}
        image: ${image!}
        volumeMounts:
        - name: cni
          mountPath: /etc/cni/net.d
      volumes:
      - name: cni
        hostPath:
          path: /etc/cni/net.d
`;
}
