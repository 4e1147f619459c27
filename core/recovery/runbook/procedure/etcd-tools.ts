/** etcdctl and etcdutl, as a member's host runs them. */
import { code } from "../../../base/text/markdown.ts";
import type { ClusterProfile, MemberProfile } from "../../../contract/rehearsal/state.ts";
import { ETCD_CONTAINER_LOG, journalOf } from "../../procedures/index.ts";
import { quote } from "./shell.ts";
import type { BackupFacts } from "./step.ts";

/** "3.5" */
export const minorVersion = ({ etcdVersion }: ClusterProfile): string => etcdVersion.split(".").slice(0, 2).join(".");

/** The value of --initial-cluster. */
export function initialCluster(members: readonly MemberProfile[]): string {
  return members.flatMap(({ name, peerUrls }) => peerUrls.map((url) => `${name}=${url}`)).join(",");
}

/** The value of --initial-cluster-token in a restore. The runbook recognizes a restored cluster by the member IDs that it gives. */
export const clusterToken = ({ revision }: Pick<BackupFacts, "revision">): string => `restored-${revision}`;

/** Markdown: where etcd's log is. */
export function logOf({ service }: ClusterProfile): string {
  return code(service.form === "manifest" ? ETCD_CONTAINER_LOG : `${journalOf(quote(service.unit))} -n 50`);
}
