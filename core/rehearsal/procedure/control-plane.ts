/** The steps that stop and start Kubernetes around a recovery of etcd. There are none without Kubernetes. */
import type { ClusterProfile } from "../../contract/rehearsal.ts";
import { placesOf } from "./places.ts";
import { on } from "./shell.ts";
import { CHECKS_ITSELF, type ProcedureInput, type Step, WORKSTATION } from "./step.ts";

export const STOP_CONTROL_PLANE = "control_plane stop && retry control_plane_has_stopped";
export const START_CONTROL_PLANE = "control_plane start && retry pgrep -x kube-apiserver";

/** Whether every member's host has a control plane too. */
export function isStacked({ members, controlPlane }: ClusterProfile): boolean {
  return controlPlane !== null && members.every(({ host }) => controlPlane.hosts.includes(host));
}

/** @param note Markdown */
export function stopControlPlane(input: ProcedureInput, note = ""): Step[] {
  if (input.profile.controlPlane === null) return [];
  const { controlPlane } = placesOf(input);
  return [
    {
      id: "stop-control-plane",
      title: "Stop the control plane",
      why: `It caches state that etcd may no longer have. Workloads keep running. This can take a minute. ${note}`.trim(),
      actions: controlPlane(STOP_CONTROL_PLANE),
      verify: CHECKS_ITSELF,
      backOut: { text: "Start it again.", actions: controlPlane("control_plane start") },
    },
  ];
}

export function startControlPlane(input: ProcedureInput): Step[] {
  if (input.profile.controlPlane === null) return [];
  const { controlPlane } = placesOf(input);
  return [
    {
      id: "start-control-plane",
      title: "Start the control plane, and restart the kubelets",
      why:
        "From here on, controllers act on the recovered state. **Afterward, run `systemctl restart kubelet` on every " +
        "worker node, and restart operators and other controllers**, because they cache objects too.",
      actions: controlPlane(
        START_CONTROL_PLANE,
        "if systemctl is-active --quiet kubelet; then systemctl restart kubelet; fi",
      ),
      verify: {
        expect: "The nodes become `Ready`. Delete the Node objects of machines that no longer exist.",
        actions: [on(WORKSTATION, "kubectl get --raw /readyz && kubectl get nodes")],
      },
      backOut: {
        text: "Stop it again. What controllers have done outside etcd cannot be undone.",
        actions: controlPlane(STOP_CONTROL_PLANE),
      },
    },
  ];
}
