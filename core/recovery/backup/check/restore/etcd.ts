/** How etcd's own tool restores a backup. */
import { firstWithBump, restoreTool, type Result, REVISION_BUMP } from "../../../findings/index.ts";
import { proceduresFor, restoreCommand } from "../../../procedures/index.ts";
import { databaseArgument } from "../commands.ts";
import type { CheckContext } from "../context.ts";

export function restoreWithEtcd({ backup, settings, platform }: CheckContext): Result {
  const { howToStop, hasShell, page } = proceduresFor({ platform: platform?.id });
  if (!hasShell)
    return {
      status: "info",
      message: "To restore, follow the procedure of the platform that manages the members.",
      fix: `See ${page}`,
    };
  const { file, digest, etcdVersion, prefixes } = backup.summary;
  const hasKubernetes = prefixes.length > 0;
  // These have no release with --bump-revision, and their etcdctl defaults to the v2 API (CHANGELOG-3.4.md).
  const isBefore34 = /^3\.[0-3]$/.test(etcdVersion);
  const since = firstWithBump(isBefore34 ? "3.4" : etcdVersion);
  const isTooOld = (version: string): boolean =>
    since !== undefined && version.startsWith("3.") && version.localeCompare(since, "en", { numeric: true }) < 0;
  const canBump = !isBefore34 && !settings.some(({ program, version }) => program === "etcd" && isTooOld(version));
  const command = restoreCommand({
    tool: `${isBefore34 ? "ETCDCTL_API=3 " : ""}${restoreTool(etcdVersion)}`,
    snapshot: databaseArgument(backup),
    dataDir: "NEW_DIRECTORY",
    hasDigest: digest !== "none",
    bump: hasKubernetes && canBump ? REVISION_BUMP : undefined,
  });
  const steps = `${file.containers.length > 0 ? "unpack it, " : ""}stop all ${hasKubernetes ? "API servers and " : ""}members`;
  const otherwise = canBump ? "" : "; without them, restart every controller and kubelet afterward";
  return {
    status: "info",
    message: `To restore, ${steps}, then run this on each member with its --name and --initial-* flags.`,
    evidence: [
      ...(hasKubernetes && since !== undefined
        ? [`--bump-revision and --mark-compacted need ${since} or later${otherwise}`]
        : []),
      ...(howToStop === undefined ? [] : [`to stop a member: ${howToStop}`, `all steps: ${page}`]),
    ],
    fix: command,
  };
}
