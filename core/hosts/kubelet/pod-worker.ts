/**
 * Runs one static pod: starts its containers, probes them, restarts them with back-off according to the restart policy,
 * and stops them with their grace period (kubernetes pkg/kubelet/{pod_workers,kuberuntime}). Containers that were
 * running before the kubelet started are adopted. As at a real kubelet's default verbosity, only the pod's events report
 * a failed probe or a killed container.
 */
import type { Suspension } from "../../base/platform/suspension.ts";
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { FileTree } from "../files/host-tree.ts";
import { type BackOff, formatBackOff } from "./back-off.ts";
import { type Container, type ContainerRuntime, type Sandbox, StartError } from "./container-runtime.ts";
import { ImageError, imageNamed } from "./images.ts";
import type { Klog } from "./klog.ts";
import { type ProbeCall, Prober } from "./prober.ts";
import { logSandboxProblem, SANDBOX_RETRY_MS, type SandboxProblem } from "./sandbox-problem.ts";
import { type ContainerSpec, fullName, type StaticPod } from "./static-pod.ts";
import { mountsOf, setUpVolumes, VolumeError } from "./volumes.ts";

/** An event of the pod, as `kubectl describe` lists them. */
export interface PodEvent {
  readonly type: "Normal" | "Warning";
  readonly reason: string;
  readonly message: string;
  readonly container: string;
}

export interface PodWorkerOptions {
  readonly runtime: ContainerRuntime;
  readonly tree: FileTree;
  readonly clock: Clock;
  /** a paused kubelet does not notice that a container has exited */
  readonly suspension: Suspension;
  readonly log: Klog;
  readonly backOff: BackOff;
  readonly probe: ProbeCall;
  /** The kubelet calls `sync` when the runtime has recovered. */
  readonly isRuntimeDown: () => boolean;
  readonly sandboxProblem: () => SandboxProblem | undefined;
  readonly onChange: () => void;
  readonly onEvent: (event: PodEvent) => void;
}

/** Why a container is not running. */
export interface Waiting {
  readonly reason: string;
  readonly message: string;
}

const RETRY_FIRST_MS = 1000;
const RETRY_LONGEST_MS = 122_000;

export class PodWorker {
  private readonly probers = new Map<string, Prober>();
  private readonly waits = new Map<string, Waiting>();
  private timer: Timer | undefined;
  private retryMs = RETRY_FIRST_MS;
  private stopped = false;
  private ending: Promise<void> | undefined;
  private readonly removeListener: () => void;

  constructor(
    readonly pod: StaticPod,
    private readonly options: PodWorkerOptions,
  ) {
    this.removeListener = options.runtime.onEnd((container) => {
      if (container.sandbox.pod.uid === pod.uid) options.suspension.run(() => this.sawEnd(container));
    });
  }

  get terminating(): boolean {
    return this.ending !== undefined;
  }

  get sandbox(): Sandbox | undefined {
    return this.options.runtime.sandboxes.find((one) => one.pod.uid === this.pod.uid);
  }

  /** The latest container with this name. */
  container(name: string): Container | undefined {
    return this.options.runtime.ofPod(this.pod.uid).find((one) => one.spec.name === name);
  }
  waiting(name: string): Waiting | undefined {
    return this.waits.get(name);
  }
  started(name: string): boolean {
    return (
      this.container(name)?.end === undefined && (this.probers.get(this.container(name)?.id ?? "")?.started ?? false)
    );
  }
  ready(name: string): boolean {
    return (
      this.container(name)?.end === undefined && (this.probers.get(this.container(name)?.id ?? "")?.ready ?? false)
    );
  }

  /** Reconciles the containers with the pod spec. */
  sync(): void {
    if (this.stopped || this.ending !== undefined || this.options.isRuntimeDown()) return;
    this.timer?.cancel();
    this.timer = undefined;
    let volumes: ReadonlyMap<string, string>;
    try {
      volumes = setUpVolumes(this.pod, this.options.tree);
    } catch (error) {
      if (!(error instanceof VolumeError)) throw error;
      this.volumeFailed(error);
      return;
    }
    const sandbox = this.readySandbox();
    if (sandbox === undefined) return;
    const errors: string[] = [];
    let wake = Infinity;
    for (const spec of this.pod.containers) {
      const running = this.container(spec.name);
      if (running !== undefined && running.end === undefined) {
        this.watchOver(running);
        continue;
      }
      const problem = this.tryStart(sandbox, spec, running, volumes);
      if (problem === undefined) continue;
      errors.push(
        `failed to "StartContainer" for ${JSON.stringify(spec.name)} with ${problem.reason}: ${JSON.stringify(problem.message)}`,
      );
      wake = Math.min(wake, problem.waitMs);
    }
    if (errors.length > 0)
      this.options.log.error(
        "pod_workers.go:1301",
        "Error syncing pod, skipping",
        errors.length === 1 ? errors[0]! : `[${errors.join(", ")}]`,
        this.names(),
      );
    else this.retryMs = RETRY_FIRST_MS;
    if (wake !== Infinity) this.wakeIn(wake);
    this.options.onChange();
  }

  /** Terminates the pod. Resolves when all its containers have exited. */
  terminate(): Promise<void> {
    this.ending ??= this.end();
    return this.ending;
  }

  /** Called when the kubelet exits. The pod keeps running. */
  leave(): void {
    this.stopped = true;
    this.timer?.cancel();
    this.removeListener();
    for (const prober of this.probers.values()) prober.stop();
    this.probers.clear();
  }

  private async end(): Promise<void> {
    const { runtime } = this.options;
    this.timer?.cancel();
    for (const prober of this.probers.values()) prober.stop();
    const { sandbox } = this;
    for (const one of runtime.ofPod(this.pod.uid))
      if (one.end === undefined) this.report("Normal", "Killing", `Stopping container ${one.spec.name}`, one.spec.name);
    if (sandbox !== undefined) {
      await runtime.stopSandbox(sandbox, this.pod.graceS * 1000);
      runtime.forget(sandbox);
    }
    this.leave();
  }

  /** @returns undefined if it cannot be created now */
  private readySandbox(): Sandbox | undefined {
    const { sandbox, pod } = this;
    if (sandbox?.ready === true) return sandbox;
    const { runtime, log, sandboxProblem, onChange } = this.options;
    const problem = sandboxProblem();
    if (problem === undefined) return runtime.runSandbox(pod);
    logSandboxProblem(log, pod, problem);
    for (const { name: container } of pod.containers)
      this.waits.set(container, { reason: "ContainerCreating", message: "" });
    this.report("Warning", "FailedCreatePodSandBox", `Failed to create pod sandbox: ${problem.error}`, "");
    this.wakeIn(SANDBOX_RETRY_MS);
    onChange();
    return undefined;
  }

  private tryStart(
    sandbox: Sandbox,
    spec: ContainerSpec,
    before: Container | undefined,
    volumes: ReadonlyMap<string, string>,
  ): (Waiting & { readonly waitMs: number }) | undefined {
    const { runtime, clock, tree, backOff } = this.options;
    const key = `${this.pod.uid}/${spec.name}`;
    if (before?.end !== undefined) {
      const { restartPolicy } = this.pod;
      if (restartPolicy === "Never" || (restartPolicy === "OnFailure" && before.end.exitCode === 0)) return undefined;
      const left = backOff.left(key, before.end.at, clock.now());
      if (left > 0) {
        const message = `back-off ${formatBackOff(backOff.get(key))} restarting failed container=${spec.name} pod=${this.pod.name}_${this.pod.namespace}(${this.pod.uid})`;
        if (this.waits.get(spec.name)?.reason !== "CrashLoopBackOff")
          this.report(
            "Warning",
            "BackOff",
            `Back-off restarting failed container ${spec.name} in pod ${this.pod.name}_${this.pod.namespace}(${this.pod.uid})`,
            spec.name,
          );
        return this.waitsFor(spec, { reason: "CrashLoopBackOff", message }, left);
      }
      backOff.next(key, before.end.at);
    }
    try {
      const image = imageNamed(spec.image);
      if (before === undefined)
        this.report(
          "Normal",
          "Pulled",
          `Container image ${JSON.stringify(spec.image)} already present on machine`,
          spec.name,
        );
      const container = runtime.start(sandbox, spec, image, mountsOf(spec, volumes, tree));
      this.waits.delete(spec.name);
      // one dead container of each name is kept (--maximum-dead-containers-per-container)
      for (const old of runtime
        .ofPod(this.pod.uid)
        .filter((one) => one.spec.name === spec.name && one.end !== undefined)
        .slice(1))
        runtime.remove(old);
      this.report("Normal", "Created", `Created container: ${spec.name}`, spec.name);
      this.report("Normal", "Started", `Started container ${spec.name}`, spec.name);
      this.watchOver(container);
      return undefined;
    } catch (error) {
      if (error instanceof ImageError) {
        const again = this.waits.get(spec.name)?.reason;
        const pull = error.code === "ErrImagePull";
        const backed = pull && (again === "ErrImagePull" || again === "ImagePullBackOff");
        if (!backed)
          this.report(
            "Warning",
            "Failed",
            pull ? `Failed to pull image ${JSON.stringify(spec.image)}: ${error.message}` : error.message,
            spec.name,
          );
        return this.waitsFor(
          spec,
          backed
            ? {
                reason: "ImagePullBackOff",
                message: `Back-off pulling image ${JSON.stringify(spec.image)}: ErrImagePull: ${error.message}`,
              }
            : { reason: error.code, message: error.message },
          this.nextRetry(),
        );
      }
      if (!(error instanceof StartError)) throw error;
      this.report("Warning", "Failed", `Error: ${error.message}`, spec.name);
      return this.waitsFor(spec, { reason: error.code, message: error.message }, this.nextRetry());
    }
  }

  private waitsFor(spec: ContainerSpec, why: Waiting, waitMs: number): Waiting & { readonly waitMs: number } {
    this.waits.set(spec.name, why);
    return { ...why, waitMs };
  }

  private nextRetry(): number {
    const ms = this.retryMs;
    this.retryMs = Math.min(RETRY_LONGEST_MS, ms * 2);
    return ms;
  }

  private volumeFailed(error: VolumeError): void {
    const { log } = this.options;
    const message = `MountVolume.SetUp failed for volume ${JSON.stringify(error.volume)} : ${error.message}`;
    const wait = this.nextRetry();
    log.error(
      "nestedpendingoperations.go:348",
      `Operation for "{volumeName:kubernetes.io/host-path/${this.pod.uid}-${error.volume} podName:${this.pod.uid} nodeName:}" failed. No retries permitted until ${formatBackOff(wait)} from now. Error: ${message}`,
      "",
      this.names(),
    );
    for (const spec of this.pod.containers)
      if (this.container(spec.name) === undefined)
        this.waits.set(spec.name, { reason: "ContainerCreating", message: "" });
    this.report("Warning", "FailedMount", message, "");
    this.wakeIn(wait);
    this.options.onChange();
  }

  private watchOver(container: Container): void {
    if (this.probers.has(container.id)) return;
    const { clock, probe } = this.options;
    const title = { liveness: "Liveness", readiness: "Readiness", startup: "Startup" };
    this.probers.set(
      container.id,
      new Prober({
        probes: container.spec.probes,
        clock,
        call: probe,
        startedAt: container.startedAt,
        onFailure: (failed, output) => {
          this.report("Warning", "Unhealthy", `${title[failed.kind]} probe failed: ${output}`, container.spec.name);
        },
        onUnhealthy: (failed) => {
          const message = `Container ${container.spec.name} failed ${failed.kind} probe, will be restarted`;
          this.report("Normal", "Killing", message, container.spec.name);
          void this.options.runtime.stop(container, this.pod.graceS * 1000);
        },
        onChange: () => this.options.onChange(),
      }),
    );
  }

  private sawEnd(container: Container): void {
    this.probers.get(container.id)?.stop();
    this.probers.delete(container.id);
    this.sync();
  }

  private report(type: PodEvent["type"], reason: string, message: string, container: string): void {
    this.options.onEvent({ type, reason, message, container });
  }

  private wakeIn(ms: number): void {
    this.timer = this.options.clock.after(ms, () => this.sync());
  }

  private names(): { readonly pod: string; readonly podUID: string } {
    return { pod: fullName(this.pod), podUID: this.pod.uid };
  }
}
