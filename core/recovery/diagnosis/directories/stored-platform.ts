/** Which platform the Kubernetes objects in a data directory show. A rehearsal detects it in the same way. */
import { dirname } from "node:path";
import type { DetectedPlatform } from "../../../contract/diagnosis/platforms.ts";
import { isVendor } from "../../../contract/diagnosis/distributions.ts";
import { Backup } from "../../backup/index.ts";
import { detectProfile } from "../../cluster-profile/index.ts";
import type { Directory } from "../../data-directory/index.ts";
import { BackupError, type InputOptions } from "../../etcd-files/index.ts";
import { PKI } from "../../procedures/index.ts";
import type { LoggedPlace } from "./cluster.ts";

interface StoredPlatform {
  readonly platform: DetectedPlatform;
  /** from etcd's mirror pods */
  readonly places: readonly LoggedPlace[];
}

const FROM = "the Kubernetes objects in the data";

/** @param directories at least one, and all with objects @throws the signal's reason */
export async function storedPlatform(
  directories: readonly Directory[],
  options: InputOptions,
): Promise<StoredPlatform | undefined> {
  const intact = directories.find(({ database }) => database.content?.damage.length === 0);
  const { files } = intact ?? directories[0]!;
  const file = files.database ?? [...files.segments.values()][0];
  if (file === undefined) return undefined;
  let backup: Backup | undefined;
  try {
    // Replaying the WAL takes long, so only a damaged database gets its help.
    const path = intact === undefined ? dirname(dirname(file)) : file;
    backup = await Backup.open(path, { ...options, verifyDigest: false, withWal: intact === undefined });
    const { distribution, unsupportedLayout, kubeadm, members } = await detectProfile(backup, options);
    if (isVendor(distribution)) return { platform: { id: distribution, from: FROM }, places: [] };
    // "systemd" is only a default. Minikube and Kubespray use kubeadm, but our commands do not have their paths.
    if (distribution !== "kubeadm" || unsupportedLayout !== "" || (kubeadm?.certificatesDir ?? PKI) !== PKI)
      return undefined;
    const places = members.map(({ name, dataDir, walDir }) => ({ name, dataDirectory: dataDir, walDirectory: walDir }));
    return { platform: { id: "kubeadm", from: FROM }, places };
  } catch (error) {
    // The diagnosis reports the damage, and its fix then has placeholders.
    if (error instanceof BackupError) return undefined;
    throw error;
  } finally {
    backup?.close();
  }
}
