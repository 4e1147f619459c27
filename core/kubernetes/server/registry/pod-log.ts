/** The output of `kubectl logs` for a simulated pod: a line that states that no container runs. */
import type { KubeObject } from "../../schema/index.ts";
import { badRequest } from "../api-error.ts";
import { isPlainObject, listAt, textAt } from "../objects/kube-object.ts";
import { containersOf } from "../objects/amounts.ts";
import { isMirror } from "./strategies.ts";

/** Stored labs have other names after this scheme, so only the scheme identifies a simulated container. */
const RUNTIME_SCHEME = "quorum-lab://";

/** The runtime of simulated nodes, and the prefix of their container IDs. */
export const SIMULATED_RUNTIME = `${RUNTIME_SCHEME}simulated`;

const WAITING: Readonly<Record<string, string>> = {
  ErrImagePull: "image can't be pulled",
  ImagePullBackOff: "trying and failing to pull image",
};

/** Whether the pod is simulated, so that no kubelet has its logs or streams. */
export function isSimulated(pod: KubeObject): boolean {
  return (
    !isMirror(pod) &&
    listAt(pod, "status.containerStatuses").some(
      (status) => textAt(status, "containerID").startsWith(RUNTIME_SCHEME) || textAt(status, "containerID") === "",
    )
  );
}

/** Whether a kubelet has registered the node, which is therefore neither simulated nor written by hand. */
export function hasKubelet(node: KubeObject): boolean {
  return textAt(node, "status.nodeInfo.containerRuntimeVersion").startsWith("containerd://");
}

/** @throws ApiError 400 */
export function podLog(pod: KubeObject, query: URLSearchParams): string {
  const containers = listAt(pod, "spec.containers").filter(isPlainObject);
  const name = pod.metadata.name ?? "";
  const wanted = query.get("container") ?? textAt(containers[0], "name");
  const container = containersOf(pod).find((one) => one["name"] === wanted);
  if (container === undefined) throw badRequest(`container ${wanted} is not valid for pod ${name}`);
  if (textAt(pod, "spec.nodeName") === "") throw badRequest(`pod ${name} does not have a host assigned`);
  const status = [...listAt(pod, "status.initContainerStatuses"), ...listAt(pod, "status.containerStatuses")].find(
    (one) => textAt(one, "name") === wanted,
  );
  const waits = textAt(status, "containerID") === "" ? textAt(status, "state.waiting.reason") : "";
  if (waits !== "")
    throw badRequest(`container "${wanted}" in pod "${name}" is waiting to start: ${WAITING[waits] ?? waits}`);
  const started = textAt(pod, "status.startTime");
  const line = `(Quorum Lab) container ${wanted} of pod ${name} is simulated on node ${textAt(pod, "spec.nodeName")}: image ${textAt(container, "image")} was never pulled and nothing runs`;
  return `${/^(true|1)$/.test(query.get("timestamps") ?? "") ? `${started} ` : ""}${line}\n`;
}
