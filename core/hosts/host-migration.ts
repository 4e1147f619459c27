/** Migrates the files of a stored host when its lab is opened. File owners are migrated in files/host-owners.ts. */
import { unlessPathConflict } from "../base/platform/node/path-conflicts.ts";
import type { HostFiles } from "../userland/world.ts";
import { APISERVER_UNIT } from "./apiserver/apiserver-unit.ts";
import { existsSync, readFileSync, rmSync } from "../base/platform/confinement/fs.ts";

const ENABLED_LINK = "/etc/systemd/system/multi-user.target.wants/kube-apiserver.service";
/** Identifies the placeholder kube-apiserver unit that some labs of lab.json version 1 have. */
const PLACEHOLDER_MARK = "(here: only watches etcd)";

/** Run this before the host's missing files are written: it deletes files so that they are generated again. */
export function migrateHost(tree: HostFiles): { readonly needsKubernetesPki: boolean } {
  return { needsKubernetesPki: unlessPathConflict(() => removePlaceholderUnit(tree)) ?? false };
}

/**
 * Deletes and disables the placeholder unit, which starts no API server. A host that has it has no Kubernetes
 * certificates.
 * @returns false if the host has no such unit
 */
function removePlaceholderUnit(tree: HostFiles): boolean {
  const path = tree.real(APISERVER_UNIT);
  if (!existsSync(path) || !readFileSync(path, "utf8").includes(PLACEHOLDER_MARK)) return false;
  rmSync(path);
  rmSync(`${tree.root}${ENABLED_LINK}`, { force: true });
  return true;
}
