/**
 * The pods of applications that run on a host. Their containers are simulated, so this is only a record. Like real
 * containers, they outlive the kubelet and the API, and end when the host loses power.
 */
import { createHash } from "node:crypto";
import type { Clock } from "../../base/platform/clock.ts";
import type { RunningPodFact } from "../../base/probe/component-channel.ts";
import type { ContainerRow, PodRow } from "../../userland/containers.ts";
import { imageNamed } from "./images.ts";

interface Running extends RunningPodFact {
  readonly id: string;
  readonly startedAt: number;
}

const idOf = (...parts: unknown[]): string => createHash("sha256").update(JSON.stringify(parts)).digest("hex");

export class ApplicationPods {
  private running: readonly Running[] = [];
  private starts = 0;
  /** UIDs of the pods that need a new sandbox */
  private readonly stopped = new Set<string>();

  constructor(
    private readonly clock: Clock,
    private readonly onChange: () => void,
  ) {}

  get all(): readonly RunningPodFact[] {
    return this.running;
  }

  /** Starts and stops pods, so that exactly these run. */
  run(pods: readonly RunningPodFact[]): void {
    const before = new Map(this.running.map((pod) => [pod.uid, pod]));
    const isSame = pods.length === before.size && pods.every(({ uid }) => before.has(uid));
    this.running = pods.map((pod) => {
      const { id = idOf(pod.uid, ++this.starts), startedAt = this.clock.now() } = before.get(pod.uid) ?? {};
      return { ...pod, id, startedAt };
    });
    for (const { uid } of pods) this.stopped.delete(uid);
    if (!isSame) this.onChange();
  }

  /** Whether the pod's sandbox was stopped, and the pod has not run since. */
  isStopped(uid: string): boolean {
    return this.stopped.has(uid);
  }

  /** For a host that shuts down. */
  stopAll(): void {
    for (const { uid } of this.running) this.stopped.add(uid);
    this.run([]);
  }

  /** The kubelet starts it again at its next sync. @param id of a pod or of one of its containers @returns false if there is none */
  stop(id: string): boolean {
    const podId = this.containerRows().find((row) => row.id === id)?.podId ?? id;
    for (const pod of this.running) if (pod.id === id) this.stopped.add(pod.uid);
    const others = this.running.filter((pod) => pod.id !== podId);
    const isFound = others.length < this.running.length;
    this.run(others);
    return isFound;
  }

  podRows(): PodRow[] {
    return this.running.map(({ id, name, namespace, uid, startedAt, labels }) => ({
      ...{ id, name, namespace, uid, attempt: 0, ready: true, createdAt: startedAt },
      labels: { ...labels, ...podLabels(name, namespace, uid) },
    }));
  }

  containerRows(): ContainerRow[] {
    return this.running.flatMap((pod) =>
      pod.containers.map(({ name, image, restarts }) => ({
        id: idOf(pod.id, name, restarts),
        name,
        image,
        imageId: imageNamed(image).id,
        attempt: restarts,
        podId: pod.id,
        podName: pod.name,
        podNamespace: pod.namespace,
        podUid: pod.uid,
        state: "running" as const,
        createdAt: pod.startedAt,
        finishedAt: undefined,
        exitCode: undefined,
        labels: { "io.kubernetes.container.name": name, ...podLabels(pod.name, pod.namespace, pod.uid) },
      })),
    );
  }
}

export function podLabels(name: string, namespace: string, uid: string): Record<string, string> {
  return { "io.kubernetes.pod.name": name, "io.kubernetes.pod.namespace": namespace, "io.kubernetes.pod.uid": uid };
}
