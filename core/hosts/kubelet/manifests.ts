/**
 * Stops a static pod the way operators do: by moving its manifest out of the watched directory. (A stopped container
 * would be restarted immediately.) The manifest goes to /etc/kubernetes, because a reboot empties /tmp and the kubelet
 * reads every file in the watched directory.
 */
import { statAt } from "../../base/platform/node/path-conflicts.ts";
import { KUBELET_CONFIG } from "../../programs/kubeadm/files/kubelet.ts";
import { MANIFESTS } from "../../programs/kubeadm/configuration.ts";
import type { HostTree } from "../files/host-tree.ts";
import type { ManifestPaths } from "../../userland/containers.ts";
import { UnitError } from "../../userland/world.ts";
import { staticPodPathOf, readConfig } from "./settings.ts";
import { decodeYaml } from "../../base/platform/decode-yaml.ts";
import { existsSync, readFileSync, renameSync } from "../../base/platform/confinement/fs.ts";

export class Manifests {
  constructor(
    private readonly tree: HostTree,
    private readonly kubeletRuns: () => boolean,
    private readonly etcdManifest: () => string,
  ) {}

  placesOf(pod: string): ManifestPaths {
    const file = pod === "etcd" ? this.etcdManifest() : `${pod}.yaml`;
    return { watched: `${this.directory()}/${file}`, parked: `/etc/kubernetes/${file}` };
  }

  /** @returns undefined if the manifest is in neither location */
  find(pod: string): { readonly path: string; readonly isWatched: boolean } | undefined {
    const { watched, parked } = this.placesOf(pod);
    const path = [watched, parked].find((one) => statAt(this.tree, one)?.isFile());
    return path === undefined ? undefined : { path, isWatched: path === watched };
  }

  /** @throws UnitError if the kubelet is not running */
  park(pod: string): void {
    const { watched, parked } = this.placesOf(pod);
    if (!existsSync(this.tree.real(watched))) return;
    this.needKubelet();
    renameSync(this.tree.real(watched), this.tree.real(parked));
  }

  /** @throws UnitError */
  bringBack(pod: string): void {
    this.needKubelet();
    const { watched, parked } = this.placesOf(pod);
    if (existsSync(this.tree.real(watched))) return;
    if (!existsSync(this.tree.real(parked)))
      throw new UnitError(1, `neither ${watched} nor ${parked} exists on this host`);
    renameSync(this.tree.real(parked), this.tree.real(watched));
  }

  private needKubelet(): void {
    if (!this.kubeletRuns())
      throw new UnitError(1, "the kubelet is not running on this host, so moving the manifest would have no effect");
  }

  private directory(): string {
    try {
      return staticPodPathOf(readConfig(decodeYaml(readFileSync(this.tree.real(KUBELET_CONFIG))))) || MANIFESTS;
    } catch {
      // Without a configuration the kubelet does not start, and logs why.
      return MANIFESTS;
    }
  }
}
