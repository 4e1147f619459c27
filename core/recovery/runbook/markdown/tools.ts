/** The section on etcdctl and etcdutl, for an etcd that runs as a static pod. A unit's host has them from its installation. */
import { codeBlock, plain } from "../../../base/text/markdown.ts";
import type { ClusterProfile } from "../../../contract/rehearsal/state.ts";
import { restoreTool } from "../../findings/index.ts";
import {
  ETCD_RELEASES_URL,
  imageLacksEtcdutl,
  TOOLS_FROM_RUNNING_ETCD,
  toolsFromImage,
} from "../../procedures/index.ts";
import { minorVersion } from "../procedure/etcd-tools.ts";

export const TOOLS_LINK = "[get etcd's tools](#get-etcds-tools)";
export const ETCD_RELEASES = `[etcd's releases](${ETCD_RELEASES_URL})`;

/** The etcdctl in an image of 3.4 may be too old to bump a revision. */
export function hasToolsInImage(profile: ClusterProfile): boolean {
  return profile.service.form === "manifest" && restoreTool(minorVersion(profile)) === "etcdutl";
}

/** @returns a sentence that begins with a space, or "" */
export function downloadWarning({ etcdVersion }: ClusterProfile): string {
  return imageLacksEtcdutl(etcdVersion)
    ? ` **Kubernetes' image of etcd ${plain(etcdVersion)} has no \`etcdutl\`.** Download it now from ${ETCD_RELEASES}, and keep it with your backups.`
    : "";
}

export function toolsSection(profile: ClusterProfile): string[] {
  if (!hasToolsInImage(profile)) return [];
  return [
    "## Get etcd's tools",
    "kubeadm does not install `etcdctl` and `etcdutl`. On every member's host, copy them from etcd's image to " +
      "`/usr/local/bin`. This needs no network. With containerd, whether etcd runs or not:",
    codeBlock(`${toolsFromImage(profile.service.path)} && echo OK`),
    "With another container runtime, only while etcd runs, so do it before an incident:",
    codeBlock(`${TOOLS_FROM_RUNNING_ETCD} && echo OK`),
  ];
}
