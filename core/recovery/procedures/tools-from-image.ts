/** kubeadm installs neither etcdctl nor etcdutl. etcd's image has etcdctl, and newer images have etcdutl too. */
import { quote } from "../../base/text/shell-quote.ts";
import { refuseUnless } from "./guards.ts";
import { chain } from "./steps.ts";

export const ETCD_RELEASES_URL = "https://github.com/etcd-io/etcd/releases";

/** The pattern matches those of the two programs that the image has. */
const install = (root: string): string => `install ${root}/usr/local/bin/etcd[cu]tl /usr/local/bin/`;
/** bash may remember an older program in another directory. */
const SHOW_VERSIONS = chain(
  "hash -r && etcdctl version",
  refuseUnless("etcdutl version", `This image has no etcdutl. Take the same release from ${ETCD_RELEASES_URL}`),
);

/** With any container runtime, while etcd runs. */
export const TOOLS_FROM_RUNNING_ETCD = chain(install('"/proc/$(pgrep -xo etcd)/root"'), SHOW_VERSIONS);

/** With containerd. The variable `image` names the image. */
export const INSTALL_FROM_IMAGE = chain(
  'root=$(mktemp -d) && ctr -n k8s.io images mount "$image" "$root" > /dev/null',
  `{\n  ${install('"$root"')}\n  ctr -n k8s.io images unmount --rm "$root" > /dev/null && rmdir "$root"\n}`,
);

/** With containerd, whether etcd runs or not. The manifest can be in place, or where a recovery has moved it. */
export function toolsFromImage(manifest = "/etc/kubernetes/manifests/etcd.yaml"): string {
  const stopped = manifest.replace(/\/[^/]*$/, (name) => `.stopped${name}`);
  return chain(
    `image=$(cat ${quote(manifest)} ${quote(stopped)} 2> /dev/null |\n  awk '/^[ -]*image:/ { print $NF; exit }' | xargs)`,
    INSTALL_FROM_IMAGE,
    SHOW_VERSIONS,
  );
}

/**
 * Whether Kubernetes' image of this release is known to lack etcdutl. Up to Kubernetes 1.34.0,
 * cluster/images/etcd/Makefile packs only etcd and etcdctl, and its newest releases are 3.5.21 and 3.6.4.
 */
export function imageLacksEtcdutl(version: string): boolean {
  const [, minor, patch] = /^3\.([56])\.(\d+)/.exec(version) ?? [];
  return Number(patch) <= (minor === "5" ? 21 : 4);
}
