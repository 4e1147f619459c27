/** kubeadm installs neither etcdctl nor etcdutl, but etcd's image has both, in the cluster's version. */
import { quote } from "../../base/text/shell-quote.ts";
import { chain } from "./steps.ts";

const install = (root: string): string => `install ${root}/usr/local/bin/etcd{ctl,utl} /usr/local/bin/`;
/** bash may remember an older program in another directory. */
const SHOW_VERSIONS = "hash -r && etcdctl version && etcdutl version";

/** With any container runtime, while etcd runs. */
export const TOOLS_FROM_RUNNING_ETCD = chain(install('"/proc/$(pgrep -xo etcd)/root"'), SHOW_VERSIONS);

/** With containerd, whether etcd runs or not. The manifest can be in place, or where a recovery has moved it. */
export function toolsFromImage(manifest = "/etc/kubernetes/manifests/etcd.yaml"): string {
  const stopped = manifest.replace(/\/[^/]*$/, (name) => `.stopped${name}`);
  return chain(
    `image=$(cat ${quote(manifest)} ${quote(stopped)} 2> /dev/null |\n  awk '/^[ -]*image:/ { print $NF; exit }' | xargs)`,
    'root=$(mktemp -d) && ctr -n k8s.io images mount "$image" "$root" > /dev/null',
    `{\n  ${install('"$root"')}\n  ctr -n k8s.io images unmount --rm "$root" > /dev/null && rmdir "$root"\n}`,
    SHOW_VERSIONS,
  );
}
