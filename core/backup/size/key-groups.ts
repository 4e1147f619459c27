/** The two levels by which keys are grouped in `size`, and by which the Backups view filters them. */
import type { BackupObjectName } from "../../contract/backups.ts";

const HELM_RELEASE = "sh.helm.release.";
const HELM_SECRETS = "secrets (Helm releases)";

/**
 * For an object, its resource and namespace. For any other key, its first segment and the one after it: `/app/` and
 * `users/` for `/app/users/1`.
 */
export function groupOf({ key, resource, namespace, name }: BackupObjectName): readonly [kind: string, part: string] {
  if (resource !== "")
    return [resource === "secrets" && name.startsWith(HELM_RELEASE) ? HELM_SECRETS : resource, namespace];
  const one = key.indexOf("/", 1);
  if (one < 0) return ["(no prefix)", ""];
  return [key.slice(0, one + 1), key.slice(one + 1, Math.max(one, key.indexOf("/", one + 1)) + 1)];
}
