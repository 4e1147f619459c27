/** Finds and pauses the process of a control-plane component. */
import { CommandError } from "../../contract/backend.ts";
import { COMPONENT_LABELS, type ComponentName } from "../../contract/control-plane/components.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import type { ProcessRow } from "../../userland/world.ts";

export const isPaused = (process: ProcessRow | undefined): boolean => process?.state.startsWith("T") === true;

/** @param isEmbedded the host's API server runs such a component @throws CommandError with the reason */
export function runningComponent(host: SimulatedHost, part: ComponentName, isEmbedded: boolean): ProcessRow {
  const process = host.processOf(part);
  if (process !== undefined) return process;
  const why = isEmbedded
    ? "runs inside the API server's process: choose kube-apiserver, or use a kubeadm lab"
    : "is not running";
  throw new CommandError("failed", `the ${COMPONENT_LABELS[part]} on ${host.name} ${why}`);
}

/** Sends SIGSTOP. @throws CommandError if the process does not stop */
export function pauseComponent(host: SimulatedHost, part: ComponentName, { pid }: ProcessRow): void {
  host.signal(pid, "SIGSTOP");
  if (isPaused(host.processOf(part))) return;
  const why =
    (part === "kube-apiserver" && host.member.impossibleFaults.paused) || "this process ignores SIGSTOP in the lab";
  throw new CommandError("failed", `the ${COMPONENT_LABELS[part]} on ${host.name} cannot be paused: ${why}`);
}
