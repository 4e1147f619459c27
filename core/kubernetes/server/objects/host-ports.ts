/** Conflicts between the ports that pods declare on their node, for the scheduler and the kubelet. */
import type { KubeObject } from "../../schema/index.ts";
import { listAt, numberAt, textAt } from "./kube-object.ts";

const ALL_ADDRESSES = "0.0.0.0";

/** Of the init containers, only sidecars keep running, so only they hold ports. */
const hostPorts = (pod: KubeObject): { port: string; address: string }[] =>
  [
    ...listAt(pod, "spec.initContainers").filter((one) => textAt(one, "restartPolicy") === "Always"),
    ...listAt(pod, "spec.containers"),
  ]
    .flatMap((one) => listAt(one, "ports"))
    .filter((port) => numberAt(port, "hostPort", 0) > 0)
    .map((port) => ({
      port: `${textAt(port, "protocol")}/${textAt(port, "hostPort")}`,
      address: textAt(port, "hostIP") || ALL_ADDRESSES,
    }));

/** @param others the other pods on the node */
export function needsTakenPort(pod: KubeObject, others: readonly KubeObject[]): boolean {
  return hostPorts(pod).some(({ port, address }) =>
    others
      .flatMap(hostPorts)
      .some(
        (taken) =>
          taken.port === port && (taken.address === address || [taken.address, address].includes(ALL_ADDRESSES)),
      ),
  );
}
