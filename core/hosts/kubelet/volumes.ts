/**
 * Sets up a pod's volumes on its host (kubernetes pkg/volume/hostpath and emptydir) and resolves each container's
 * mounts.
 */
import { dirname } from "node:path";
import { posix } from "node:path";
import { isUnwritable } from "../../base/platform/node/path-conflicts.ts";
import type { FileTree } from "../files/host-tree.ts";
import type { ContainerSpec, StaticPod, VolumeSpec } from "./static-pod.ts";
import type { Mount } from "../../base/platform/node/follow-links.ts";
import { mkdirSync, statSync, writeFileSync } from "../../base/platform/confinement/fs.ts";

/** A volume is unavailable. The pod waits for it. */
export class VolumeError extends Error {
  override readonly name = "VolumeError";
  readonly code = "lab.volume";
  constructor(
    readonly volume: string,
    message: string,
  ) {
    super(message);
  }
}

/**
 * @returns host paths by volume name
 * @throws VolumeError
 */
export function setUpVolumes(pod: StaticPod, tree: FileTree): ReadonlyMap<string, string> {
  return new Map(
    pod.volumes.map((volume) => {
      try {
        return [volume.name, setUp(volume, pod, tree)];
      } catch (error) {
        throw isUnwritable(error) ? new VolumeError(volume.name, tree.shownText(error.message)) : error;
      }
    }),
  );
}

function setUp(volume: VolumeSpec, pod: StaticPod, tree: FileTree): string {
  if (volume.emptyDir) {
    const path = `/var/lib/kubelet/pods/${pod.uid}/volumes/kubernetes.io~empty-dir/${volume.name}`;
    mkdirSync(tree.real(path), { recursive: true });
    return path;
  }
  if (volume.hostPath === undefined)
    throw new VolumeError(
      volume.name,
      "no volume plugin matched: the lab's kubelet supports only hostPath and emptyDir",
    );
  const { path, type } = volume.hostPath;
  const real = tree.real(path);
  const found = statSync(real, { throwIfNoEntry: false });
  const failed = (what: string): VolumeError =>
    new VolumeError(volume.name, `hostPath type check failed: ${path} is not ${what}`);
  switch (type) {
    case "Directory":
      if (found?.isDirectory() !== true) throw failed("a directory");
      break;
    case "DirectoryOrCreate":
      if (found !== undefined && !found.isDirectory()) throw failed("a directory");
      mkdirSync(real, { recursive: true });
      break;
    case "File":
      if (found?.isFile() !== true) throw failed("a file");
      break;
    case "FileOrCreate":
      if (found !== undefined && !found.isFile()) throw failed("a file");
      if (found === undefined) {
        if (statSync(dirname(real), { throwIfNoEntry: false }) === undefined) throw failed("a file");
        writeFileSync(real, "");
      }
      break;
    default:
      // No type check: the container runtime creates a missing path as a directory.
      if (found === undefined) mkdirSync(real, { recursive: true });
  }
  return path;
}

/** @param volumes from `setUpVolumes` */
export function mountsOf(spec: ContainerSpec, volumes: ReadonlyMap<string, string>, tree: FileTree): Mount[] {
  return spec.mounts.map(({ volume, path, subPath }) => ({
    path,
    real: tree.real(posix.join(volumes.get(volume) ?? "/", subPath)),
  }));
}
