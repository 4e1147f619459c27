/** The `always-running` check: a workload has had a running pod at all times. */
import * as v from "valibot";
import { decodeStored, type KubeObject } from "../../../kubernetes/schema/index.ts";
import { textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { text } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { breach, good, type Verdict } from "../verdict.ts";

function whyNoneRuns(pods: readonly KubeObject[]): string {
  if (pods.length === 0) return "the controller manager had not yet replaced the deleted pods";
  return pods.some((pod) => textAt(pod, "spec.nodeName") !== "")
    ? "its pods had a node, but had not started"
    : "its pods were waiting to be scheduled";
}

export const kind = polledKind({
  name: "always-running",
  runs: "often",
  needs: ["kubernetes"],
  failsAfterRestart: true,
  args: () => v.object({ namespace: text, app: text }),
  /** Reads etcd, which responds while API servers restart. */
  async evaluate({ namespace, app }, inspector): Promise<Verdict> {
    const { kvs } = await inspector.range(`/registry/pods/${namespace}/`, true);
    const pods = kvs
      .map(({ value }) => decodeStored(value))
      .filter(({ metadata }) => metadata.labels?.app === app && metadata.deletionTimestamp === undefined);
    if (pods.some((pod) => textAt(pod, "status.phase") === "Running"))
      return good(`${app} has always had a running pod`);
    return breach(`for a time, no pod of ${app} was running: ${whyNoneRuns(pods)}`);
  },
});
