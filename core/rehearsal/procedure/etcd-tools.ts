/** etcdctl and etcdutl, as a member's host runs them. */
import { code } from "../../base/text/markdown.ts";
import type { ClusterProfile, MemberProfile } from "../../contract/rehearsal.ts";
import { continued, quote } from "./shell.ts";
import type { BackupFacts } from "./step.ts";

/** "3.5" */
export const minorVersion = ({ etcdVersion }: ClusterProfile): string => etcdVersion.split(".").slice(0, 2).join(".");

/** Each string is a shell word. */
interface RestoreOptions {
  readonly tool: string;
  readonly snapshot: string;
  readonly dataDir: string;
  readonly walDir?: string | undefined;
  readonly name: string;
  readonly peerUrls: string;
  readonly initialCluster: string;
  readonly backup: Pick<BackupFacts, "revision" | "hasDigest">;
  readonly bump?: string;
}

/** Restores one member. The runbook recognizes a restored cluster by the member IDs that the token gives. */
export function restoreCommand(options: RestoreOptions): string {
  const { tool, snapshot, dataDir, walDir, name, peerUrls, backup, bump } = options;
  return continued(
    `${tool} snapshot restore ${snapshot} --data-dir=${dataDir}${walDir === undefined ? "" : ` --wal-dir=${walDir}`}`,
    `--name=${name} --initial-advertise-peer-urls=${peerUrls}`,
    `--initial-cluster=${options.initialCluster} --initial-cluster-token=${clusterToken(backup)}`,
    [
      ...(bump === undefined ? [] : [`--bump-revision=${bump} --mark-compacted`]),
      ...(backup.hasDigest ? [] : ["--skip-hash-check"]),
    ].join(" "),
  );
}

/** The value of --initial-cluster. */
export function initialCluster(members: readonly MemberProfile[]): string {
  return members.flatMap(({ name, peerUrls }) => peerUrls.map((url) => `${name}=${url}`)).join(",");
}

/** The value of --initial-cluster-token in a restore. */
export const clusterToken = ({ revision }: Pick<BackupFacts, "revision">): string => `restored-${revision}`;

/** Markdown: where etcd's log is. */
export function logOf({ service }: ClusterProfile): string {
  return code(
    service.form === "manifest"
      ? "crictl logs $(crictl ps -a -q --latest --name '^etcd')"
      : `journalctl -u ${quote(service.unit)} -n 50`,
  );
}
