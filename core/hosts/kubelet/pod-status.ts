/**
 * A static pod's status as the kubelet reports it: phase, conditions and container states, with real IDs and counts.
 */
import type { Container, ContainerRuntime } from "./container-runtime.ts";
import type { PodWorker } from "./pod-worker.ts";

type Json = Record<string, unknown>;

/** RFC 3339 in whole seconds */
export function timeText(at: number): string {
  return new Date(at).toISOString().replace(/\.\d+Z$/, "Z");
}

function terminated(container: Container): Json | undefined {
  if (container.end === undefined) return undefined;
  const { exitCode, reason, at } = container.end;
  return {
    containerID: `containerd://${container.id}`,
    exitCode,
    finishedAt: timeText(at),
    reason,
    startedAt: timeText(container.startedAt),
  };
}

function containerStatus(worker: PodWorker, runtime: ContainerRuntime, name: string, image: string): Json {
  const [newest, before] = runtime.ofPod(worker.pod.uid).filter((one) => one.spec.name === name);
  const waiting = worker.waiting(name);
  const last = newest?.end === undefined ? before : newest;
  const lastEnd = last === undefined ? undefined : terminated(last);
  const runs = newest !== undefined && newest.end === undefined;
  const state = runs
    ? { running: { startedAt: timeText(newest.startedAt) } }
    : waiting !== undefined
      ? { waiting: { reason: waiting.reason, ...(waiting.message !== "" && { message: waiting.message }) } }
      : lastEnd !== undefined
        ? { terminated: lastEnd }
        : { waiting: { reason: "ContainerCreating" } };
  return {
    name,
    image,
    imageID: newest?.image.id ?? "",
    ...(newest !== undefined && { containerID: `containerd://${newest.id}` }),
    ready: worker.ready(name),
    started: worker.started(name),
    restartCount: newest?.attempt ?? 0,
    state,
    lastState: lastEnd !== undefined && !("terminated" in state) ? { terminated: lastEnd } : {},
  };
}

/** Tracks the last transition time of each condition. */
export class PodStatuses {
  private readonly since = new Map<string, { readonly status: string; readonly at: string }>();

  constructor(
    private readonly runtime: ContainerRuntime,
    private readonly hostIp: string,
    private readonly now: () => number,
  ) {}

  of(worker: PodWorker): Json {
    const { pod } = worker;
    const statuses = pod.containers.map((spec) => containerStatus(worker, this.runtime, spec.name, spec.image));
    const ready = statuses.every((one) => one["ready"] === true);
    const startedAt = worker.sandbox?.createdAt ?? this.now();
    const unready = statuses.filter((one) => one["ready"] !== true).map((one) => one["name"]);
    const why = ready
      ? {}
      : { reason: "ContainersNotReady", message: `containers with unready status: [${unready.join(" ")}]` };
    const conditions = [
      this.condition(pod.uid, "PodReadyToStartContainers", worker.sandbox !== undefined, {}),
      this.condition(pod.uid, "Initialized", true, {}),
      this.condition(pod.uid, "Ready", ready, why),
      this.condition(pod.uid, "ContainersReady", ready, why),
      this.condition(pod.uid, "PodScheduled", true, {}),
    ];
    const runs = pod.containers.some((spec) => {
      const newest = worker.container(spec.name);
      return newest !== undefined;
    });
    return {
      phase: runs ? "Running" : "Pending",
      conditions,
      hostIP: this.hostIp,
      hostIPs: [{ ip: this.hostIp }],
      ...(pod.hostNetwork && { podIP: this.hostIp, podIPs: [{ ip: this.hostIp }] }),
      startTime: timeText(startedAt),
      containerStatuses: statuses,
      qosClass: "Burstable",
    };
  }

  forget(uid: string): void {
    for (const key of this.since.keys()) if (key.startsWith(`${uid}/`)) this.since.delete(key);
  }

  private condition(uid: string, type: string, holds: boolean, why: Json): Json {
    const status = holds ? "True" : "False";
    const key = `${uid}/${type}`;
    const known = this.since.get(key);
    const at = known?.status === status ? known.at : timeText(this.now());
    this.since.set(key, { status, at });
    return { type, status, lastProbeTime: null, lastTransitionTime: at, ...why };
  }
}
