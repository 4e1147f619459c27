/** The command with which etcd's own tool restores one member. */
import { continued } from "./steps.ts";

/** Each string is a shell word. */
interface RestoreOptions {
  readonly tool: string;
  readonly snapshot: string;
  readonly dataDir: string;
  readonly walDir?: string | undefined;
  /** Without it, the command is an outline on one line, to which the reader adds the member's flags. */
  readonly member?: {
    readonly name: string;
    readonly peerUrls: string;
    readonly initialCluster: string;
    readonly token: string;
  };
  readonly hasDigest: boolean;
  /** Without a higher revision, Kubernetes' watch caches keep serving what the restore has lost. */
  readonly bump?: string | number | undefined;
}

export function restoreCommand({ tool, snapshot, dataDir, walDir, member, hasDigest, bump }: RestoreOptions): string {
  const restore = `${tool} snapshot restore ${snapshot} --data-dir=${dataDir}${walDir === undefined ? "" : ` --wal-dir=${walDir}`}`;
  const flags = [
    ...(bump === undefined ? [] : [`--bump-revision=${bump} --mark-compacted`]),
    ...(hasDigest ? [] : ["--skip-hash-check"]),
  ];
  if (member === undefined) return [restore, ...flags].join(" ");
  return continued(
    restore,
    `--name=${member.name} --initial-advertise-peer-urls=${member.peerUrls}`,
    `--initial-cluster=${member.initialCluster} --initial-cluster-token=${member.token}`,
    flags.join(" "),
  );
}
