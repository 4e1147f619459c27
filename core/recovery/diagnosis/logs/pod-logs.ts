/** What the path of a log says about its program. The whole log of a component can be one line that does not name it. */

const COMPONENT = "kube-apiserver|kube-controller-manager|kube-scheduler";
const CONTAINER = `etcd|${COMPONENT}|kube-vip|haproxy|keepalived`;
const POD = String.raw`(?:${CONTAINER})-[\w.-]{1,253}?`;
const NAMESPACE = "(?:kube-system|openshift-[a-z-]{1,53})";

/** The first that matches decides. The kubelet's names are in pkg/kubelet/kuberuntime, helpers.go and legacy.go. */
const PATHS: readonly RegExp[] = [
  // /var/log/pods
  String.raw`${NAMESPACE}_(?<pod>${POD})(?:_[\w-]{1,64})?/(?<name>[a-z\d-]{1,63})/[^/]{1,255}`,
  // /var/log/containers
  String.raw`(?<pod>${POD})_${NAMESPACE}_(?<name>[a-z\d-]{1,63})-[\da-f]{64}\.log`,
  // a container's directory alone
  String.raw`(?<name>${COMPONENT})/\d{1,9}\.log[^/]{0,64}`,
  // The files of K3s, RKE2 and kOps. kOps's etcd.log is not only etcd's.
  String.raw`(?<name>${COMPONENT}|kubelet|containerd)\.log[^/]{0,64}`,
].map((pattern) => new RegExp(`(?<=^|/)${pattern}$`));

function matchOf(file: string): RegExpExecArray | undefined {
  return PATHS.map((pattern) => pattern.exec(file)).find((match) => match !== null);
}

/** @returns the name of a container or a process of the control plane */
export const componentAt = (file: string): string | undefined => matchOf(file)?.groups!.name;

/** The same for all logs of one container on one host, although a changed manifest gives its pod another directory. */
export function containerAt(file: string): string | undefined {
  const match = matchOf(file);
  const { pod, name } = match?.groups ?? {};
  return pod === undefined ? undefined : `${file.slice(0, match!.index)}${pod}/${name!}`;
}
