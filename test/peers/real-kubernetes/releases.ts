/** The real Kubernetes releases that tests compare with. */
import { fileURLToPath } from "node:url";
import { type GoPrograms, pinnedIn } from "../go-programs.ts";

/** A module has no Git history, from which Kubernetes' own build takes the version. */
function release(version: string): GoPrograms & { readonly version: string } {
  const [gitMajor = "", gitMinor = ""] = version.split(".");
  const variables = ["k8s.io/component-base/version", "k8s.io/client-go/pkg/version"].flatMap((module) =>
    Object.entries({ gitVersion: `v${version}`, gitMajor, gitMinor }).map(([name, value]) => [
      `${module}.${name}`,
      value,
    ]),
  );
  return {
    ...pinnedIn(fileURLToPath(new URL(version, import.meta.url)), `kubernetes-${version}`),
    variables: Object.fromEntries(variables),
    version,
  };
}

/** The release of new labs: the control plane, the kubelet, kubeadm and kubectl. */
export const currentKubernetes = release("1.36.8");
/** The release to which they upgrade: only kubeadm. */
export const nextKubernetes = release("1.37.3");
