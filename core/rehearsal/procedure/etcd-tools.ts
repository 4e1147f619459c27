/** etcdctl and etcdutl, as a member's host runs them. */
import type { ClusterProfile, MemberProfile } from "../../contract/rehearsal.ts";
import { continued, on, quote } from "./shell.ts";
import type { Action } from "./step.ts";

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

/** Variables instead of flags, because etcdctl refuses a flag whose variable is set, as it is on many hosts. */
export function connect({ clientUrl, tls }: MemberProfile, endpoints: readonly string[] = [clientUrl]): string {
  const files = tls === null ? {} : { CACERT: tls.ca, CERT: tls.cert, KEY: tls.key };
  return continued(
    `export ETCDCTL_ENDPOINTS=${quote(endpoints.join(","))}`,
    ...Object.entries(files).map(([name, path]) => `ETCDCTL_${name}=${quote(path)}`),
  );
}

/** Runs commands against all `members`. Not with --cluster, which skips a member that has never started. */
export function onEndpoints(members: readonly MemberProfile[], ...commands: readonly string[]): Action[] {
  const urls = members.map(({ clientUrl }) => clientUrl);
  const isLocal = (url: string): boolean => /\/\/(localhost|127\.0\.0\.1|\[::1\]):/.test(url);
  if (urls.some(isLocal)) return members.map((member) => on(member.host, connect(member), ...commands));
  return [on(members[0]!.host, connect(members[0]!, urls), ...commands)];
}

/** The value of --initial-cluster. */
export function initialCluster(members: readonly MemberProfile[]): string {
  return members.flatMap(({ name, peerUrls }) => peerUrls.map((url) => `${name}=${url}`)).join(",");
}
