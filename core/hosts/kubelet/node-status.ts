/** The Node status that the kubelet reports. Its capacity is simulated, not that of the real computer. */
import { hasChange } from "../../base/platform/kubernetes-changes/index.ts";

type Json = Record<string, unknown>;

const CONDITIONS = [
  ["MemoryPressure", "False", "KubeletHasSufficientMemory", "kubelet has sufficient memory available"],
  ["DiskPressure", "False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"],
  ["PIDPressure", "False", "KubeletHasSufficientPID", "kubelet has sufficient PID available"],
  ["Ready", "True", "KubeletReady", "kubelet is posting ready status"],
] as const;

export interface NodeFacts {
  readonly node: string;
  readonly address: string;
  readonly version: string;
  /** of containerd, which an upgrade of the kubelet does not change */
  readonly runtimeVersion: string;
  readonly maxPods: string;
  /** Why the node is not ready; "" if it is. */
  problem(): string;
}

/** The same on every computer, so that the same pods fit even on a single-core laptop. */
export const allocatable = (maxPods: string): Json => ({
  cpu: "2",
  memory: "4Gi",
  pods: maxPods,
  "ephemeral-storage": "20Gi",
});

/** @param now RFC 3339 */
export function nodeStatus(before: Json | undefined, facts: NodeFacts, now: string): Json {
  const { node, address, version, maxPods } = facts;
  const problem = facts.problem();
  const known = Array.isArray(before?.["conditions"]) ? (before["conditions"] as Json[]) : [];
  const conditions = CONDITIONS.map((usual) => {
    const [type, status, reason, message] =
      usual[0] === "Ready" && problem !== "" ? ["Ready", "False", "KubeletNotReady", problem] : usual;
    const old = known.find((one) => one["type"] === type);
    return {
      type,
      status,
      reason,
      message,
      lastHeartbeatTime: now,
      lastTransitionTime: old?.["status"] === status ? old["lastTransitionTime"] : now,
    };
  });
  const amounts = allocatable(maxPods);
  return {
    capacity: amounts,
    allocatable: amounts,
    conditions,
    addresses: [
      { type: "InternalIP", address },
      { type: "Hostname", address: node },
    ],
    daemonEndpoints: { kubeletEndpoint: { Port: 10250 } },
    nodeInfo: {
      machineID: "",
      systemUUID: "",
      bootID: "",
      kernelVersion: "lab",
      osImage: "Quorum Lab (static pods are real, all other pods simulated)",
      containerRuntimeVersion: `containerd://${facts.runtimeVersion}`,
      kubeletVersion: version,
      kubeProxyVersion: hasChange(version, "noKubeProxyVersion") ? "" : version,
      operatingSystem: "linux",
      architecture: "amd64",
    },
  };
}
