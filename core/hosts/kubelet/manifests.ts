/**
 * Static pods are stopped as people do it, by moving the manifest out of the folder that the kubelet watches: a stopped container would be started
 * again at once. It goes to /etc/kubernetes, not to /tmp, which a reboot empties, nor beside itself, where the kubelet reads every file.
 */
import { existsSync, readFileSync, renameSync } from "node:fs";
import { statAt } from "../../base/platform/node/in-the-way.ts";
import { KUBELET_CONFIG } from "../../programs/kubeadm/files/kubelet.ts";
import { MANIFESTS } from "../../programs/kubeadm/configuration.ts";
import type { HostTree } from "../files/host-tree.ts";
import type { ManifestPlaces } from "../../userland/containers.ts";
import { UnitError } from "../../userland/world.ts";
import { folderIn, readConfig } from "./settings.ts";
import { decodeYaml } from "../../base/platform/decode-yaml.ts";

export class Manifests {
  constructor(
    private readonly tree: HostTree,
    private readonly kubeletRuns: () => boolean,
  ) {}

  placesOf(pod: string): ManifestPlaces {
    return { watched: `${this.folder()}/${pod}.yaml`, parked: `/etc/kubernetes/${pod}.yaml` };
  }

  /** @returns undefined where it is in neither place */
  find(pod: string): { readonly path: string; readonly isWatched: boolean } | undefined {
    const { watched, parked } = this.placesOf(pod);
    const path = [watched, parked].find((one) => statAt(this.tree, one)?.isFile());
    return path === undefined ? undefined : { path, isWatched: path === watched };
  }

  /** @throws UnitError where nobody would see it */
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
      throw new UnitError(1, `there is neither ${watched} nor ${parked} on this host`);
    renameSync(this.tree.real(parked), this.tree.real(watched));
  }

  private needKubelet(): void {
    if (!this.kubeletRuns())
      throw new UnitError(1, "kubelet does not run on this host: nobody would see that the manifest was moved");
  }

  private folder(): string {
    try {
      return folderIn(readConfig(decodeYaml(readFileSync(this.tree.real(KUBELET_CONFIG))))) || MANIFESTS;
    } catch {
      // a kubelet without a configuration does not start, which its journal says
      return MANIFESTS;
    }
  }
}
