/**
 * The simulated node of a host without a kubelet. It registers and sends heartbeats, and its status states that it is
 * simulated.
 */
import { hasChange } from "../../../base/platform/kubernetes-changes/index.ts";
import { isReady, withCondition } from "../../server/objects/conditions.ts";
import { type JsonMap, listAt, microTimeText, textAt } from "../../server/objects/kube-object.ts";
import { SIMULATED_RUNTIME } from "../../server/registry/pod-log.ts";
import type { Cluster } from "../cluster.ts";
import { NODE_LEASE_S, NODE_LEASES } from "../nodes.ts";

const NAME = "kubelet";
const HEARTBEAT_MS = 10_000;

export interface NodeHost {
  readonly name: string;
  readonly address: string;
  readonly zone?: string | undefined;
}

export class SimulatedNode {
  private beatenAt = -Infinity;

  constructor(
    private readonly cluster: Cluster,
    private readonly machine: NodeHost,
  ) {}

  /** @returns ms until the next sync */
  async sync(): Promise<number> {
    const now = this.cluster.clock.monotonic();
    await this.register();
    if (now - this.beatenAt >= HEARTBEAT_MS) {
      await this.beat();
      this.beatenAt = now;
    }
    return HEARTBEAT_MS - (now - this.beatenAt);
  }

  private async register(): Promise<void> {
    const { cluster, machine } = this;
    const node = cluster.get("nodes", "", machine.name);
    if (node === undefined) {
      const labels = {
        "kubernetes.io/hostname": machine.name,
        "kubernetes.io/os": "linux",
        "kubernetes.io/arch": "amd64",
        "node-role.kubernetes.io/control-plane": "",
        ...(machine.zone !== undefined && { "topology.kubernetes.io/zone": machine.zone }),
      };
      await cluster.create(
        "",
        "nodes",
        {
          apiVersion: "v1",
          kind: "Node",
          metadata: {
            name: machine.name,
            labels,
            annotations: { "quorum-lab/pretended": "no kubelet and no containers run here" },
          },
          spec: {},
          status: this.status([]),
        },
        NAME,
      );
      return;
    }
    const wasReady = isReady(node);
    if (wasReady && textAt(node, "status.nodeInfo.kubeletVersion") === cluster.release) return;
    await cluster.change("", "nodes", node, "status", NAME, (found) => ({
      ...found,
      status: this.status(listAt(found, "status.conditions")),
    }));
    if (!wasReady)
      await cluster.report(node, "Normal", "NodeReady", `Node ${machine.name} status is now: NodeReady`, NAME);
  }

  private status(conditions: readonly unknown[]): JsonMap {
    const { release } = this.cluster;
    const now = this.cluster.now();
    const fine = (type: string, reason: string, message: string): JsonMap => ({
      type,
      status: "False",
      reason,
      message,
      lastHeartbeatTime: now,
    });
    let all = withCondition(
      conditions,
      fine("MemoryPressure", "KubeletHasSufficientMemory", "kubelet has sufficient memory available"),
      now,
    );
    all = withCondition(all, fine("DiskPressure", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"), now);
    all = withCondition(
      all,
      fine("PIDPressure", "KubeletHasSufficientPID", "kubelet has sufficient PID available"),
      now,
    );
    all = withCondition(
      all,
      {
        type: "Ready",
        status: "True",
        reason: "KubeletReady",
        message: "a simulated kubelet is posting ready status: no container runs here",
        lastHeartbeatTime: now,
      },
      now,
    );
    const amounts = { cpu: "2", memory: "4Gi", pods: "110", "ephemeral-storage": "20Gi" };
    return {
      capacity: amounts,
      allocatable: amounts,
      conditions: all,
      addresses: [
        { type: "InternalIP", address: this.machine.address },
        { type: "Hostname", address: this.machine.name },
      ],
      nodeInfo: {
        machineID: "",
        systemUUID: "",
        bootID: "",
        kernelVersion: "simulated",
        osImage: "Quorum Lab (simulated node)",
        containerRuntimeVersion: SIMULATED_RUNTIME,
        kubeletVersion: release,
        kubeProxyVersion: hasChange(release, "noKubeProxyVersion") ? "" : release,
        operatingSystem: "linux",
        architecture: "amd64",
      },
    };
  }

  private async beat(): Promise<void> {
    const { cluster, machine } = this;
    const renewTime = microTimeText(cluster.clock.now());
    const spec = { holderIdentity: machine.name, leaseDurationSeconds: NODE_LEASE_S, renewTime };
    const lease = cluster.get("leases", NODE_LEASES, machine.name);
    if (lease === undefined)
      await cluster.create(
        "coordination.k8s.io",
        "leases",
        {
          apiVersion: "coordination.k8s.io/v1",
          kind: "Lease",
          metadata: { name: machine.name, namespace: NODE_LEASES },
          spec,
        },
        NAME,
      );
    else await cluster.change("coordination.k8s.io", "leases", lease, "", NAME, (found) => ({ ...found, spec }));
  }
}
