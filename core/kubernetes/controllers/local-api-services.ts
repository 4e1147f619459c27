/**
 * The APIServices of the built-in groups, which `kubectl get apiservices` lists as "Local" (kubernetes
 * pkg/controlplane/apiserver/aggregator.go).
 */
import { RESOURCES } from "../schema/index.ts";
import { ApiError } from "../server/api-error.ts";
import type { Cluster } from "./cluster.ts";

const GROUP = "apiregistration.k8s.io";
/** groupPriorityMinimum, by the first label of the group's name */
const GROUP_PRIORITIES: Readonly<Record<string, number>> = {
  "": 18_000,
  apps: 17_800,
  events: 17_750,
  authentication: 17_700,
  authorization: 17_600,
  autoscaling: 17_500,
  batch: 17_400,
  certificates: 17_300,
  networking: 17_200,
  policy: 17_100,
  rbac: 17_000,
  storage: 16_800,
  admissionregistration: 16_700,
  apiextensions: 16_700,
  scheduling: 16_600,
  coordination: 16_500,
  node: 16_300,
  discovery: 16_200,
};

/** Creates the missing APIServices. A rejection, such as by a full database or a webhook, does not block readiness. */
export async function registerLocalApiServices(cluster: Cluster): Promise<void> {
  const versions = new Map(RESOURCES.map(({ group, version }) => [`${version}.${group}`, { group, version }]));
  try {
    for (const { metadata } of await cluster.api.list(GROUP, "apiservices", "")) versions.delete(metadata.name!);
    await Promise.all(
      [...versions].map(async ([name, { group, version }]) => {
        const groupPriorityMinimum = GROUP_PRIORITIES[group.split(".")[0]!];
        if (groupPriorityMinimum === undefined) return;
        const metadata = { name, labels: { "kube-aggregator.kubernetes.io/automanaged": "onstart" } };
        const spec = {
          ...(group !== "" && { group }),
          version,
          groupPriorityMinimum,
          versionPriority: group === "" ? 1 : version === "v2" ? 30 : 15,
        };
        await cluster.create(
          GROUP,
          "apiservices",
          { apiVersion: `${GROUP}/v1`, kind: "APIService", metadata, spec },
          "kube-apiserver",
        );
      }),
    );
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
  }
}
