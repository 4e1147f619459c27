/** etcdctl and etcdutl, as a member's host runs them. */
import { code } from "../../base/text/markdown.ts";
import type { ClusterProfile, MemberProfile } from "../../contract/rehearsal.ts";
import { quote } from "./shell.ts";
import type { BackupFacts } from "./step.ts";

/** "3.5" */
export const minorVersion = ({ etcdVersion }: ClusterProfile): string => etcdVersion.split(".").slice(0, 2).join(".");

/** The program that restores a snapshot. */
export function restoreTool(profile: ClusterProfile): "etcdctl" | "etcdutl" {
  return /^3\.[0-4]$/.test(minorVersion(profile)) ? "etcdctl" : "etcdutl";
}

/** The first release of the cluster's minor version with --bump-revision; undefined if all have it. */
export function firstWithBump(profile: ClusterProfile): string | undefined {
  return new Map([
    ["3.4", "3.4.27"],
    ["3.5", "3.5.10"],
  ]).get(minorVersion(profile));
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
