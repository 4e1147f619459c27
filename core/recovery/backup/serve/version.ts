/** The answer to /version. A backup does not record the version of Kubernetes, but its pods and nodes show it. */
import { compareReleases } from "../../../base/platform/kubernetes-versions.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { type JsonMap, listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import type { Catalog } from "./catalog.ts";

const RELEASE = /^v(\d+)\.(\d+)\.\d+(?:[-+][\w.+-]+)?$/;
const UNKNOWN = "v0.0.0-unknown";
const OBJECTS_MAX = 100;

export function serverVersion(catalog: Catalog): JsonMap {
  const newest = (entries: readonly ObjectEntry[], release: (object: KubeObject) => string): string | undefined =>
    entries
      .slice(0, OBJECTS_MAX)
      .flatMap(({ record }) => catalog.objects.read(record).object ?? [])
      .map(release)
      .filter((one) => RELEASE.test(one))
      .sort(compareReleases)
      .at(-1);
  const apiServers = catalog
    .entries("pods")
    .filter(({ namespace, name }) => namespace === "kube-system" && name.startsWith("kube-apiserver-"));
  // No kubelet may be newer than the API server, so the newest is the closest.
  const gitVersion =
    newest(apiServers, imageTag) ??
    newest(catalog.entries("nodes"), (node) => textAt(node, "status.nodeInfo.kubeletVersion")) ??
    UNKNOWN;
  const [, major, minor] = RELEASE.exec(gitVersion)!;
  const build = { gitCommit: "", gitTreeState: "", buildDate: "", goVersion: "", compiler: "", platform: "" };
  return { major, minor, gitVersion, ...build };
}

function imageTag(pod: KubeObject): string {
  const container = listAt(pod, "spec.containers").find((one) => textAt(one, "name") === "kube-apiserver");
  return /:([^:@/]+)(?:@.*)?$/.exec(textAt(container, "image"))?.[1] ?? "";
}
