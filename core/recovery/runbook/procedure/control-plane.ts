/**
 * The steps that stop and start Kubernetes around a recovery of etcd. There are none without Kubernetes.
 *
 * The control plane always stops before etcd, and starts after it. Otherwise the kubelet tries to delete etcd's mirror pod
 * through an API server that has no etcd, blocks for 34 s on each try, and notices other manifests minutes late.
 */
import type { ClusterProfile } from "../../../contract/rehearsal/state.ts";
import { placesOf } from "./places.ts";
import { on } from "./shell.ts";
import { CHECKS_ITSELF, type ProcedureInput, type Step, WORKSTATION } from "./step.ts";

export const STOP_CONTROL_PLANE = "stop_control_plane";
/** It waits until the API server is ready. */
export const START_CONTROL_PLANE = "start_control_plane";
/** For a state of etcd in which the API server may never become ready. */
export const START_WITHOUT_WAITING = "control_plane start";
const RESTART_KUBELET = "if systemctl is-active --quiet kubelet; then systemctl restart kubelet; fi";

/** Markdown, for a step that stops one host's control plane. */
export const NODE_NOT_READY =
  "If this host's kubelet uses the local API server, the node is `NotReady` until that is back, and by default its pods " +
  "are evicted after five minutes.";

/** A load balancer needs some seconds to notice that an API server is back. */
export const LIST_NODES = on(WORKSTATION, "{ kubectl get nodes || { sleep 10 && kubectl get nodes; }; }");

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
      why:
        "It caches state that etcd may no longer have. Workloads keep running. This can take a minute, so paste it " +
        `on all hosts at once. ${note}`.trim(),
      actions: controlPlane(STOP_CONTROL_PLANE),
      verify: CHECKS_ITSELF,
      backOut: {
        text: "Start it again, and restart the kubelets, which cache objects too. The API server becomes ready only if etcd has a quorum.",
        actions: controlPlane(START_WITHOUT_WAITING, RESTART_KUBELET),
      },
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
        "The block waits until the host's API server is ready. From here on, controllers act on the recovered state. " +
        "**Afterward, run `systemctl restart kubelet` on every worker node, and restart operators and other " +
        "controllers**, because they cache objects too.",
      actions: controlPlane(START_CONTROL_PLANE, RESTART_KUBELET),
      verify: {
        expect: "The nodes become `Ready` within a minute. Delete the Node objects of machines that no longer exist.",
        actions: [LIST_NODES],
      },
      backOut: {
        text: "Stop it again. What controllers have done outside etcd cannot be undone.",
        actions: controlPlane(STOP_CONTROL_PLANE),
      },
    },
  ];
}
