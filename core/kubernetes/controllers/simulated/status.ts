/**
 * Computes the current status of a simulated pod: the states, back-off and events that a kubelet would report for its
 * spec. Pure.
 */
import type { KubeObject } from "../../schema/index.ts";
import { conditionOf, withCondition } from "../../server/objects/conditions.ts";
import {
  at,
  isPlainObject,
  type JsonMap,
  listAt,
  numberAt,
  textAt,
  timeText,
} from "../../server/objects/kube-object.ts";
import { SIMULATED_RUNTIME } from "../../server/registry/pod-log.ts";
import { pullProblem } from "./images.ts";
import { failureOf, runOf } from "./run.ts";

export interface PodEnvironment {
  /** wall-clock time in ms */
  readonly now: number;
  readonly hostIp: string;
  /** for a pod that has none yet */
  readonly podIp: string;
  /** the event reason and message if the sandbox cannot be created */
  readonly hindrance: readonly [reason: string, message: string] | undefined;
  /** The pod has run, but its sandbox was stopped, and `hindrance` prevents a new sandbox. */
  readonly isSandboxLost?: boolean;
  /** by container name: why its environment cannot be built */
  readonly unconfigured: ReadonlyMap<string, string>;
}

export type PodEvent = readonly [type: "Normal" | "Warning", reason: string, message: string];

export interface Step {
  readonly status: JsonMap;
  /** recorded if the status has changed */
  readonly events: readonly PodEvent[];
  /** until the next timed change; Infinity if there is none */
  readonly inMs: number;
}

/** The delay before a repeatedly failing container is restarted. */
const BACK_OFF_MS = 10_000;
const LONGEST_BACK_OFF_MS = 300_000;
/** The retry interval for a missing dependency. */
const AGAIN_MS = 2000;
const KILLED = 137;

const backOff = (restarts: number): number =>
  Math.min(BACK_OFF_MS * 2 ** Math.max(0, restarts - 1), LONGEST_BACK_OFF_MS);
const timeAt = (value: unknown, path: string): number => Date.parse(textAt(value, path));
const exitOf = (status: JsonMap): unknown => at(status, "state.terminated.exitCode");

export function stepOf(pod: KubeObject, around: PodEnvironment): Step {
  return new Stepper(pod, around).step();
}

class Stepper {
  private readonly events: PodEvent[] = [];
  private inMs = Infinity;
  private readonly ip: string;

  constructor(
    private readonly pod: KubeObject,
    private readonly around: PodEnvironment,
  ) {
    this.ip = at(pod, "spec.hostNetwork") === true ? around.hostIp : textAt(pod, "status.podIP") || around.podIp;
  }

  step(): Step {
    const { pod, around, ip } = this;
    const [first, main] = ["initContainers", "containers"].map((list) =>
      listAt(pod, `spec.${list}`).filter(isPlainObject),
    ) as [JsonMap[], JsonMap[]];
    const known = (list: string, { name, image }: JsonMap): JsonMap =>
      listAt(pod, `status.${list}`)
        .filter(isPlainObject)
        .find((one) => one["name"] === name) ?? {
        ...{ name, image, imageID: "", ready: false, started: false, restartCount: 0, lastState: {} },
        state: { waiting: { reason: first.length > 0 ? "PodInitializing" : "ContainerCreating" } },
      };
    let free = around.hindrance === undefined;
    if (around.hindrance !== undefined) {
      this.events.push(["Warning", ...around.hindrance]);
      this.due(around.now + AGAIN_MS);
    }
    const inits = first.map((spec) => {
      const status = free
        ? this.next(spec, known("initContainerStatuses", spec), spec["restartPolicy"] !== "Always")
        : this.held(known("initContainerStatuses", spec));
      free &&= status["ready"] === true;
      return status;
    });
    const statuses = main.map((spec) =>
      free ? this.next(spec, known("containerStatuses", spec), false) : this.held(known("containerStatuses", spec)),
    );
    // an ephemeral container is started only once
    const guests = listAt(pod, "spec.ephemeralContainers")
      .filter(isPlainObject)
      .map((spec) => this.next({ ...spec, restartPolicy: "Never" }, known("ephemeralContainerStatuses", spec), false));
    const failed = inits.some((one) => exitOf(one) !== undefined && exitOf(one) !== 0);
    const ended = statuses.every((one) => exitOf(one) !== undefined);
    const begun = statuses.every((one) => one["containerID"] !== undefined);
    const phase =
      failed || (ended && statuses.some((one) => exitOf(one) !== 0))
        ? "Failed"
        : ended
          ? "Succeeded"
          : begun
            ? "Running"
            : "Pending";
    const status = {
      ...(pod["status"] as JsonMap),
      phase,
      hostIP: around.hostIp,
      ...(around.hindrance === undefined && { podIP: ip, podIPs: [{ ip }] }),
      startTime: textAt(pod, "status.startTime") || timeText(around.now),
      conditions: this.conditions(phase, inits, statuses),
      ...(inits.length > 0 && { initContainerStatuses: inits }),
      containerStatuses: statuses,
      ...(guests.length > 0 && { ephemeralContainerStatuses: guests }),
    };
    return { status, events: this.events, inMs: this.inMs };
  }

  /** A container that cannot start now. If it was running, it has stopped with its sandbox. */
  private held(before: JsonMap): JsonMap {
    const startedAt = textAt(before, "state.running.startedAt");
    if (this.around.isSandboxLost !== true || startedAt === "") return before;
    const finishedAt = timeText(this.around.now);
    const terminated = { exitCode: 0, reason: "Completed", startedAt, finishedAt, containerID: before["containerID"] };
    const state = { waiting: { reason: "ContainerCreating" } };
    return { ...before, ready: false, started: false, state, lastState: { terminated } };
  }

  private conditions(phase: string, inits: readonly JsonMap[], statuses: readonly JsonMap[]): readonly unknown[] {
    const state = (of: readonly JsonMap[], reason: string, words: string): JsonMap => {
      const names = of.filter(({ ready }) => ready !== true).map(({ name }) => name);
      return names.length === 0
        ? { status: "True" }
        : { status: "False", reason, message: `containers with ${words} status: [${names.join(" ")}]` };
    };
    const ready =
      phase === "Succeeded" || phase === "Failed"
        ? { status: "False", reason: phase === "Failed" ? "PodFailed" : "PodCompleted" }
        : state(statuses, "ContainersNotReady", "unready");
    const wanted = {
      Initialized: state(inits, "ContainersNotInitialized", "incomplete"),
      Ready: ready,
      ContainersReady: ready,
      PodScheduled: { status: "True" },
    };
    let conditions = listAt(this.pod, "status.conditions");
    for (const [type, one] of Object.entries<JsonMap>(wanted)) {
      const old = conditionOf(this.pod, type);
      if (["status", "reason", "message"].some((field) => old?.[field] !== one[field]))
        conditions = withCondition(conditions, { type, ...one }, timeText(this.around.now));
    }
    return conditions;
  }

  /** @returns whether that time has been reached */
  private due(time: number): boolean {
    if (time > this.around.now) this.inMs = Math.min(this.inMs, time - this.around.now);
    return time <= this.around.now;
  }

  /** @param isFirst an init container, which must succeed before the others start */
  private next(spec: JsonMap, before: JsonMap, isFirst: boolean): JsonMap {
    const restarts = numberAt(before, "restartCount", 0);
    if (exitOf(before) !== undefined) return before;
    const waits = textAt(before, "state.waiting.reason");
    if (before["image"] !== spec["image"]) return this.start(spec, before, isFirst);
    if (
      waits === "CrashLoopBackOff" &&
      !this.due(timeAt(before, "lastState.terminated.finishedAt") + backOff(restarts))
    )
      return before;
    if (waits !== "") return this.start(spec, before, isFirst);
    const policy = textAt(spec, "restartPolicy") || textAt(this.pod, "spec.restartPolicy") || "Always";
    const ofJob = this.pod.metadata.ownerReferences?.some(({ kind }) => kind === "Job") === true;
    const run = runOf(
      spec,
      isFirst || (ofJob && policy !== "Always") ? "end" : policy === "Always" ? "serve" : "either",
    );
    const [kind, probe] =
      (["startup", "liveness"] as const)
        .map((one) => [one, failureOf(spec, one, this.ip)] as const)
        .find(([, one]) => one !== undefined) ?? [];
    const killed = probe !== undefined && probe.ms < (run?.ms ?? Infinity);
    const started = timeAt(before, "state.running.startedAt");
    if (!this.due(started + (killed ? probe.ms : (run?.ms ?? Infinity)))) return before;
    const exitCode = killed ? KILLED : run!.exitCode;
    if (killed)
      this.events.push(
        ["Warning", "Unhealthy", `${kind === "startup" ? "Startup" : "Liveness"} probe failed: ${probe.output}`],
        ["Normal", "Killing", `Container ${textAt(spec, "name")} failed ${kind!} probe, will be restarted`],
      );
    const terminated = {
      exitCode,
      reason: exitCode === 0 ? "Completed" : "Error",
      startedAt: timeText(started),
      finishedAt: timeText(this.around.now),
      containerID: before["containerID"],
    };
    if (policy === "Never" || (exitCode === 0 && (isFirst || policy === "OnFailure")))
      return { ...before, ready: isFirst && exitCode === 0, started: false, state: { terminated } };
    const stopped = { ...before, lastState: { terminated } };
    if (restarts === 0) return this.start(spec, stopped, isFirst);
    const { name, namespace, uid } = this.pod.metadata;
    const place = `${name!}_${namespace!}(${uid!})`;
    this.events.push([
      "Warning",
      "BackOff",
      `Back-off restarting failed container ${textAt(spec, "name")} in pod ${place}`,
    ]);
    const seconds = backOff(restarts) / 1000;
    const span = seconds < 60 ? `${seconds}s` : `${Math.floor(seconds / 60)}m${seconds % 60}s`;
    return waiting(
      stopped,
      "CrashLoopBackOff",
      `back-off ${span} restarting failed container=${textAt(spec, "name")} pod=${place}`,
    );
  }

  private start(spec: JsonMap, known: JsonMap, isFirst: boolean): JsonMap {
    const [name, image] = [textAt(spec, "name"), textAt(spec, "image")];
    const before: JsonMap = { ...known, image };
    const problem = pullProblem(image);
    if (problem?.reason === "ErrImagePull" && this.due(timeAt(this.pod, "status.startTime") + BACK_OFF_MS)) {
      this.events.push(
        ["Normal", "BackOff", `Back-off pulling image ${JSON.stringify(image)}`],
        ["Warning", "Failed", "Error: ImagePullBackOff"],
      );
      return waiting(
        before,
        "ImagePullBackOff",
        `Back-off pulling image ${JSON.stringify(image)}: ErrImagePull: ${problem.message}`,
      );
    }
    if (problem !== undefined) {
      const words =
        problem.reason === "ErrImagePull"
          ? `Failed to pull image ${JSON.stringify(image)}: ${problem.message}`
          : problem.message;
      this.events.push(["Warning", "Failed", words], ["Warning", "Failed", `Error: ${problem.reason}`]);
      return waiting(before, problem.reason, problem.message);
    }
    const unconfigured = this.around.unconfigured.get(name);
    if (unconfigured !== undefined) {
      this.events.push(["Warning", "Failed", `Error: ${unconfigured}`]);
      this.due(this.around.now + AGAIN_MS);
      return waiting(before, "CreateContainerConfigError", unconfigured);
    }
    this.events.push([
      "Normal",
      "Started",
      `Started container ${name} (simulated: image ${image} was not pulled, nothing runs)`,
    ]);
    const [unready, unstarted] = [failureOf(spec, "readiness", this.ip), failureOf(spec, "startup", this.ip)];
    if (unready !== undefined) this.events.push(["Warning", "Unhealthy", `Readiness probe failed: ${unready.output}`]);
    return {
      ...before,
      containerID: `${SIMULATED_RUNTIME}/${this.pod.metadata.uid!}/${name}`,
      ready: !isFirst && unready === undefined && unstarted === undefined,
      started: unstarted === undefined,
      restartCount: numberAt(before, "restartCount", 0) + Number(before["containerID"] !== undefined),
      state: { running: { startedAt: timeText(this.around.now) } },
    };
  }
}

function waiting(before: JsonMap, reason: string, message: string): JsonMap {
  return { ...before, ready: false, started: false, state: { waiting: { reason, message } } };
}
