/** The real equivalents of step mode for controllers. */
import type { RealLesson } from "./real-lesson.ts";

/**
 * A stopped controller manager receives no events, and gets all of them when it continues. Without a kubelet, no pod
 * becomes ready, so it is enough that the pods exist.
 */
export const STEP_MODE: NonNullable<RealLesson["equivalents"]> = [
  ["step controllers on", "kill -STOP $CONTROLLER_MANAGER_PID"],
  ["step controllers go next", "kill -CONT $CONTROLLER_MANAGER_PID; sleep 0.2"],
  [".status.readyReplicas", ".status.replicas"],
];
