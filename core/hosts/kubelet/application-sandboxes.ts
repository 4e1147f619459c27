/** The sandboxes of simulated pods. They fail for the same reasons as those of static pods, and with the same log lines. */
import type { Clock } from "../../base/platform/clock.ts";
import type { Sandboxes } from "../../kubernetes/controllers/simulated/pods.ts";
import type { ApplicationPods } from "./application-pods.ts";
import type { Klog } from "./klog.ts";
import { logSandboxProblem, SANDBOX_RETRY_MS, type SandboxProblem } from "./sandbox-problem.ts";

export function applicationSandboxes(
  pods: ApplicationPods,
  log: Klog,
  clock: Clock,
  problemOf: (uid: string) => SandboxProblem | undefined,
): Sandboxes {
  /** By UID. A pod is synced far more often than a real kubelet retries. */
  const loggedAt = new Map<string, number>();
  return {
    isStopped: (uid) => pods.isStopped(uid),
    create({ metadata: { name = "", namespace = "", uid = "" } }) {
      const problem = problemOf(uid);
      if (problem !== undefined && clock.monotonic() - (loggedAt.get(uid) ?? -Infinity) >= SANDBOX_RETRY_MS) {
        logSandboxProblem(log, { name, namespace, uid }, problem);
        loggedAt.set(uid, clock.monotonic());
      }
      return problem?.error ?? "";
    },
  };
}
