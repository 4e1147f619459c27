/**
 * Simulates a kubelet's handling of the pods bound to its node. No container runs, and the pods' statuses and events
 * say so. The updates themselves are real: they go through the API server and etcd.
 */
import { hasChange } from "../../../base/platform/kubernetes-changes/index.ts";
import type { RunningPodFact } from "../../../base/probe/component-channel.ts";
import { isSystemNamespace } from "../../../base/text/system-namespace.ts";
import type { KubeObject } from "../../schema/index.ts";
import { ApiError } from "../../server/api-error.ts";
import { conditionOf } from "../../server/objects/conditions.ts";
import { at, type JsonMap, listAt, numberAt, sameJson, textAt } from "../../server/objects/kube-object.ts";
import { isMirror } from "../../server/registry/strategies.ts";
import type { Cluster } from "../cluster.ts";
import { isNodeUnreachable } from "../nodes.ts";
import { isPodTerminal, isActive } from "../pods.ts";
import type { NodeHost } from "./node.ts";
import { missingReferences } from "./references.ts";
import { stepOf, type PodEnvironment } from "./status.ts";
import { rejectionOf } from "./admission.ts";

const NAME = "kubelet";
const IDLE_MS = 10_000;
/** The delay from binding to running, and from deletion to removal. */
const START_MS = 700;

export interface Sandboxes {
  /** Whether the sandbox of a running pod was stopped, by crictl or by a reboot. */
  isStopped(uid: string): boolean;
  /** @returns why the pod cannot get a sandbox; "" if it can */
  create(pod: KubeObject): string;
}

/** The pod hooks of a host that runs its own kubelet. */
export interface PodHost {
  /** why pods cannot get an IP address; "" if they can */
  networkProblem(): string;
  readonly sandboxes?: Sandboxes;
  /** Called when a pod's containers have started. */
  started(pod: KubeObject): void;
}

export class SimulatedPods {
  private addresses = 0;
  /** uids of the pods that were admitted in this round: the cache does not show their status yet */
  private readonly justAdmitted = new Set<string>();

  constructor(
    private readonly cluster: Cluster,
    private readonly machine: NodeHost,
    private readonly host?: PodHost,
  ) {}

  /** @returns ms until the next sync */
  async sync(): Promise<number> {
    const node = this.cluster.get("nodes", "", this.machine.name);
    let next = IDLE_MS;
    // it would report pods as ready that the node controller has marked not ready
    if (node === undefined || isNodeUnreachable(node)) return next;
    this.justAdmitted.clear();
    // a mirror pod represents a real static pod, which is not simulated
    for (const pod of this.cluster.all("pods"))
      if (textAt(pod, "spec.nodeName") === this.machine.name && !isMirror(pod))
        next = Math.min(next, (await this.cluster.reconcile(NAME, pod, () => this.syncPod(pod, node))) ?? next);
    return Math.max(50, next);
  }

  /**
   * Tells the lab which pods run. It needs a loop of its own: during a long sync, the pods that have started would seem
   * to be gone. @returns ms until the next report
   */
  async report(): Promise<number> {
    const node = this.cluster.get("nodes", "", this.machine.name);
    if (node !== undefined && !isNodeUnreachable(node))
      this.cluster.observe({ kind: "pods", pods: this.cluster.all("pods").flatMap((pod) => this.running(pod) ?? []) });
    return IDLE_MS;
  }

  /** @returns undefined unless it is an application's pod with a running container on this node */
  private running(pod: KubeObject): RunningPodFact | undefined {
    const { uid = "", namespace = "", name = "", labels = {} } = pod.metadata;
    if (textAt(pod, "spec.nodeName") !== this.machine.name || isMirror(pod) || isSystemNamespace(namespace))
      return undefined;
    // Its status may not show yet that it has stopped.
    if (this.host?.sandboxes?.isStopped(uid) === true && this.host.sandboxes.create(pod) !== "") return undefined;
    const containers = listAt(pod, "status.containerStatuses")
      .filter((one) => at(one, "state.running") !== undefined)
      .map((one) => ({
        name: textAt(one, "name"),
        image: textAt(one, "image"),
        restarts: numberAt(one, "restartCount", 0),
      }));
    return containers.length === 0 ? undefined : { uid, namespace, name, labels, containers };
  }

  private async syncPod(pod: KubeObject, node: KubeObject): Promise<number> {
    const { cluster } = this;
    const now = cluster.clock.now();
    const { deletionTimestamp, deletionGracePeriodSeconds = 0, creationTimestamp } = pod.metadata;
    cluster.compared(NAME, pod, () => ({
      "running containers": [
        isActive(pod) ? listAt(pod, "spec.containers").length : 0,
        listAt(pod, "status.containerStatuses").filter((one) => at(one, "state.running") !== undefined).length,
      ],
    }));
    // in step mode, the reaction belongs to the step
    const delayMs = cluster.isStepping ? 0 : START_MS;
    if (deletionTimestamp !== undefined) {
      // only a finalizer blocks the removal
      if (deletionGracePeriodSeconds === 0) return IDLE_MS;
      const left = Date.parse(deletionTimestamp) - deletionGracePeriodSeconds * 1000 + delayMs - now;
      if (left > 0) return left;
      await cluster.report(pod, "Normal", "Killing", "Stopping the simulated containers", NAME);
      await cluster.remove("", "pods", pod, NAME, { grace: 0, propagation: "" });
      return IDLE_MS;
    }
    if (isPodTerminal(pod)) return IDLE_MS;
    const isNew = textAt(pod, "status.podIP") === "";
    const left =
      Date.parse(String(conditionOf(pod, "PodScheduled")?.["lastTransitionTime"] ?? creationTimestamp)) + delayMs - now;
    if (isNew && left > 0) return left;
    if (!(await this.admit(pod, node))) return IDLE_MS;
    const around = {
      now,
      hostIp: this.machine.address,
      podIp: isNew ? this.freeAddress(node) : "",
      ...(await this.lacks(pod)),
    };
    const step = stepOf(pod, around);
    const { events, inMs } = step;
    const status = this.observed(pod, step.status);
    if (sameJson(status, pod["status"])) return inMs;
    if (
      (await cluster.change("", "pods", pod, "status", NAME, (found) => ({
        ...found,
        status: this.observed(found, stepOf(found, around).status),
      }))) === undefined
    )
      return inMs;
    if (isNew && status["podIP"] !== undefined) {
      this.addresses++;
      this.host?.started(pod);
    }
    for (const event of events) await cluster.report(pod, ...event, NAME);
    return inMs;
  }

  /** Adds the generation of the pod that the status describes. */
  private observed({ metadata: { generation: observedGeneration } }: KubeObject, status: JsonMap): JsonMap {
    if (observedGeneration === undefined || !hasChange(this.cluster.release, "podObservedGeneration")) return status;
    const conditions = listAt(status, "conditions").map((one) => ({ ...(one as JsonMap), observedGeneration }));
    return { ...status, observedGeneration, conditions };
  }

  /** A pod that does not fit on the node fails. @returns whether it may run */
  private async admit(pod: KubeObject, node: KubeObject): Promise<boolean> {
    const { cluster } = this;
    const isAdmitted = (one: KubeObject): boolean =>
      isMirror(one) || textAt(one, "status.startTime") !== "" || this.justAdmitted.has(one.metadata.uid!);
    if (isAdmitted(pod)) return true;
    const allocatable = at(node, "status.allocatable");
    // a node that is being registered has not reported its resources yet
    if (allocatable === undefined) return false;
    const others = cluster
      .all("pods")
      .filter((one) => textAt(one, "spec.nodeName") === this.machine.name && isActive(one) && isAdmitted(one));
    const rejection = rejectionOf(pod, others, allocatable);
    if (rejection === undefined) {
      this.justAdmitted.add(pod.metadata.uid!);
      return true;
    }
    const { reason, message } = rejection;
    const status = {
      phase: "Failed",
      reason,
      message: `Pod was rejected: ${message}`,
      startTime: cluster.now(),
      qosClass: at(pod, "status.qosClass"),
    };
    if ((await cluster.change("", "pods", pod, "status", NAME, (found) => ({ ...found, status }))) !== undefined)
      await cluster.report(pod, "Warning", reason, message, NAME);
    return false;
  }

  private async lacks(pod: KubeObject): Promise<Pick<PodEnvironment, "hindrance" | "unconfigured" | "isSandboxLost">> {
    const none = { hindrance: undefined, unconfigured: new Map() };
    const network =
      textAt(pod, "status.podIP") === "" && (pod["spec"] as JsonMap)["hostNetwork"] !== true
        ? (this.host?.networkProblem() ?? "")
        : "";
    if (network !== "") return { ...none, hindrance: ["NetworkNotReady", `network is not ready: ${network}`] };
    const statuses = listAt(pod, "status.containerStatuses");
    const hasStarted = statuses.length > 0 && statuses.every((one) => textAt(one, "containerID") !== "");
    const isSandboxLost =
      hasStarted &&
      (this.host?.sandboxes?.isStopped(pod.metadata.uid!) === true ||
        statuses.some((one) => textAt(one, "state.waiting.reason") === "ContainerCreating"));
    const sandbox = hasStarted && !isSandboxLost ? "" : (this.host?.sandboxes?.create(pod) ?? "");
    if (sandbox !== "")
      return {
        ...none,
        isSandboxLost,
        hindrance: ["FailedCreatePodSandBox", `Failed to create pod sandbox: ${sandbox}`],
      };
    if (hasStarted) return none;
    return missingReferences(pod, (plural, name) =>
      this.cluster.read("", plural, pod.metadata.namespace!, name, NAME).catch((error: unknown) => {
        // the node authorizer has not seen this pod yet
        if (error instanceof ApiError && error.code === 403) return undefined;
        throw error;
      }),
    );
  }

  /** A free address in the node's /24, as a network plugin would assign. */
  private freeAddress(node: KubeObject): string {
    const taken = new Set(this.cluster.all("pods").map((one) => textAt(one, "status.podIP")));
    const own = Math.max(0, Number(this.machine.address.split(".").at(-1)) - 1);
    const range =
      /^[\d.]+(?=\.0\/)/.exec(textAt(node, "spec.podCIDR"))?.[0] ??
      `10.244.${this.host === undefined ? this.rank() : own}`;
    for (let tries = 0; tries < 253; tries++) {
      const address = `${range}.${2 + ((this.addresses + tries) % 253)}`;
      if (!taken.has(address)) return address;
    }
    return `${range}.254`;
  }

  private rank(): number {
    return this.cluster.all("nodes").filter(({ metadata }) => metadata.name! < this.machine.name).length;
  }
}
