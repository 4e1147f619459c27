/** The `always-running` check: a workload has had a running pod at all times. */
import { decodeStored } from "../../../kubernetes/schema/index.ts";
import { textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { CheckKind } from "../kind.ts";
import { breach, type Evaluate, good } from "../verdict.ts";

/** Reads etcd, which responds while API servers restart. */
const evaluate: Evaluate = async (args, inspector) => {
  const [namespace, app] = [args.text("namespace"), args.text("app")];
  const { kvs } = await inspector.range(`/registry/pods/${namespace}/`, true);
  const isRunning = kvs
    .map(({ value }) => decodeStored(value))
    .filter(({ metadata }) => metadata.labels?.app === app && metadata.deletionTimestamp === undefined)
    .some((pod) => textAt(pod, "status.phase") === "Running");
  return isRunning ? good(`${app} has always had a running pod`) : breach(`for a time, no pod of ${app} was running`);
};

export const kind: CheckKind = {
  name: "always-running",
  takes: { namespace: "text!", app: "text!" },
  needs: "kubernetes",
  evaluate,
};
