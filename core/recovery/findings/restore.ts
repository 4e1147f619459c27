/** What the restore of a snapshot needs, by etcd's minor version, such as "3.5". */

/** A week of 1,500 writes a second, as in etcd's guide to disaster recovery. */
export const REVISION_BUMP = 1_000_000_000;
export const BUMP_FLAGS = `--bump-revision=${REVISION_BUMP} --mark-compacted`;

const FIRST_WITH_BUMP = new Map([
  ["3.4", "3.4.27"],
  ["3.5", "3.5.10"],
]);

/** The program that restores a snapshot. */
export function restoreTool(minor: string): "etcdctl" | "etcdutl" {
  return /^3\.[0-4]$/.test(minor) ? "etcdctl" : "etcdutl";
}

/** The first release with --bump-revision; undefined if all have it. */
export function firstWithBump(minor: string): string | undefined {
  return FIRST_WITH_BUMP.get(minor);
}
