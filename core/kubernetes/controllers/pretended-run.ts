/**
 * How a pretended container ends. Nothing runs, so its command is read for what it would take: the time that it sleeps and the code
 * that it exits with. Without a command the image's own program is meant, which serves until it is stopped; only a job's ends. Pure.
 */
import type { KubeObject } from "../schema/index.ts";
import { isMap, type JsonMap, listAt, numberAt, textAt, timeText } from "../server/kube-object.ts";
import { withCondition } from "../server/conditions.ts";

/** Of a command that does not sleep. */
const WORK_MS = 1000;
const UNITS: Readonly<Record<string, number>> = { "": 1000, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
/** A kubelet's back-off between restarts of a container that fails again. */
const BACK_OFF_MS = 10_000;
const LONGEST_BACK_OFF_MS = 300_000;

/** @returns undefined: it goes on */
export function runOf(container: JsonMap, ofJob: boolean): { readonly ms: number; readonly exitCode: number } | undefined {
  const words = [...listAt(container, "command"), ...listAt(container, "args")].map(String);
  if (words.length === 0) return ofJob ? { ms: WORK_MS, exitCode: 0 } : undefined;
  const text = words.join(" ");
  if (/\bsleep inf|\bwhile (true|:)|\btail -f/.test(text)) return undefined;
  const slept = [...text.matchAll(/\bsleep (\d+(?:\.\d+)?)([smhd]?)\b/g)].reduce((sum, [, count, unit]) => sum + Number(count) * UNITS[unit!]!, 0);
  const exit = [...text.matchAll(/\bexit (\d+)/g)].at(-1)?.[1];
  return { ms: Math.max(WORK_MS, slept), exitCode: exit === undefined ? (/(^|[/ ;&])false$/.test(text) ? 1 : 0) : Number(exit) % 256 };
}

export interface RunStep {
  /** undefined: nothing has changed */
  readonly status: JsonMap | undefined;
  /** until something does; Infinity: never by itself */
  readonly inMs: number;
}

/** What has come of a running pod's containers by now (wall ms). */
export function nextOfRunning(pod: KubeObject, now: number): RunStep {
  const policy = textAt(pod, "spec.restartPolicy");
  if (policy !== "Never" && policy !== "OnFailure") return { status: undefined, inMs: Infinity };
  const ofJob = pod.metadata.ownerReferences?.some(({ kind }) => kind === "Job") === true;
  const containers = listAt(pod, "spec.containers").filter(isMap);
  let inMs = Infinity;
  let changed = false;
  const statuses = listAt(pod, "status.containerStatuses")
    .filter(isMap)
    .map((before): JsonMap => {
      const run = runOf(containers.find((one) => one["name"] === before["name"]) ?? {}, ofJob);
      const restarts = numberAt(before, "restartCount", 0);
      const started = Date.parse(textAt(before, "state.running.startedAt"));
      const running = (from: number, count: number): JsonMap => ({
        ready: true,
        started: true,
        restartCount: count,
        state: { running: { startedAt: timeText(from) } },
      });
      if (textAt(before, "state.waiting.reason") !== "") {
        const due = Date.parse(textAt(before, "lastState.terminated.finishedAt")) + backOff(restarts);
        if (now >= due) changed = true;
        else inMs = Math.min(inMs, due - now);
        return now >= due ? { ...before, ...running(now, restarts + 1) } : before;
      }
      if (Number.isNaN(started) || run === undefined) return before;
      if (now < started + run.ms) {
        inMs = Math.min(inMs, started + run.ms - now);
        return before;
      }
      changed = true;
      const terminated = {
        exitCode: run.exitCode,
        reason: run.exitCode === 0 ? "Completed" : "Error",
        startedAt: timeText(started),
        finishedAt: timeText(now),
        containerID: before["containerID"],
      };
      if (run.exitCode === 0 || policy === "Never") return { ...before, ready: false, started: false, state: { terminated } };
      const lastState = { terminated };
      if (restarts === 0) return { ...before, lastState, ...running(now, 1) };
      const message = `back-off ${backOff(restarts) / 1000}s restarting failed container=${String(before["name"])} pod=${pod.metadata.name ?? ""}_${pod.metadata.namespace ?? ""}(${pod.metadata.uid ?? ""})`;
      return { ...before, lastState, ready: false, started: false, state: { waiting: { reason: "CrashLoopBackOff", message } } };
    });
  if (!changed) return { status: undefined, inMs };
  const codes = statuses.map((one) =>
    isMap(one["state"]) && isMap(one["state"]["terminated"]) ? numberAt(one["state"]["terminated"], "exitCode", 0) : undefined,
  );
  const ended = codes.every((code) => code !== undefined);
  const phase = !ended ? "Running" : codes.some((code) => code !== 0) ? "Failed" : "Succeeded";
  const ready = statuses.every((one) => one["ready"] === true);
  const reason = ready ? undefined : phase === "Succeeded" ? "PodCompleted" : phase === "Failed" ? "PodFailed" : "ContainersNotReady";
  let conditions = listAt(pod, "status.conditions") as JsonMap[];
  for (const type of ["Ready", "ContainersReady"])
    conditions = withCondition(conditions, { type, status: ready ? "True" : "False", ...(reason === undefined ? {} : { reason }) }, timeText(now));
  return { status: { ...(pod["status"] as JsonMap), phase, conditions, containerStatuses: statuses }, inMs: ended ? Infinity : 50 };
}

function backOff(restarts: number): number {
  return Math.min(BACK_OFF_MS * 2 ** Math.max(0, restarts - 1), LONGEST_BACK_OFF_MS);
}
