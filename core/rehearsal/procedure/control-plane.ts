/** The steps that stop and start Kubernetes around a recovery of etcd. There are none without Kubernetes. */
import type { ClusterProfile, ControlPlaneProfile } from "../../contract/rehearsal.ts";
import { chain, on } from "./shell.ts";
import { containerRuns, podStopped, startPods, stopPods } from "./static-pods.ts";
import { type Action, NOTHING_TO_UNDO, type Step, WORKSTATION } from "./step.ts";

const COMPONENTS = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];
const MANIFESTS = COMPONENTS.map((name) => `/etc/kubernetes/manifests/${name}.yaml`);

/** The controller manager and the scheduler need not run on every host that has an API server. */
const systemctl = (verb: string): string =>
  chain(`systemctl ${verb} kube-apiserver`, `{ systemctl ${verb} kube-controller-manager kube-scheduler || true; }`);

const COMMANDS = {
  "static-pods": {
    stop: stopPods(...MANIFESTS),
    isStopped: chain(...COMPONENTS.map(podStopped)),
    start: startPods(...MANIFESTS),
    isRunning: chain(...COMPONENTS.map(containerRuns)),
    restartKubelet: "systemctl restart kubelet",
    kubeletRuns: "systemctl is-active kubelet",
  },
  units: {
    stop: systemctl("stop"),
    isStopped: `! systemctl is-active ${COMPONENTS.join(" ")}`,
    start: systemctl("start"),
    isRunning: systemctl("is-active"),
    restartKubelet: "if systemctl is-active --quiet kubelet; then systemctl restart kubelet; fi",
    kubeletRuns: "! systemctl is-failed --quiet kubelet",
  },
} as const;

function onAll({ form, hosts }: ControlPlaneProfile, command: keyof (typeof COMMANDS)["units"]): Action[] {
  return hosts.map((host) => on(host, COMMANDS[form][command]));
}

/** @param note Markdown */
export function stopControlPlane({ controlPlane }: ClusterProfile, note = ""): Step[] {
  if (controlPlane === null) return [];
  return [
    {
      id: "stop-control-plane",
      title: "Stop the control plane",
      why: `API servers, controller managers and schedulers cache state that etcd may no longer have. Workloads keep running. ${note}`.trim(),
      actions: onAll(controlPlane, "stop"),
      verify: {
        expect:
          controlPlane.form === "units"
            ? "No unit is `active`."
            : "The pods have stopped. That can take a minute, and needs a running kubelet.",
        actions: onAll(controlPlane, "isStopped"),
      },
      backOut: { text: "Start them again.", actions: onAll(controlPlane, "start") },
    },
  ];
}

export function startControlPlane({ controlPlane }: ClusterProfile): Step[] {
  if (controlPlane === null) return [];
  const isReady = "kubectl get --raw /readyz";
  return [
    {
      id: "start-control-plane",
      title: "Start the control plane",
      why: "From here on, controllers act on the recovered state: they recreate what it has, and remove pods that it lacks.",
      actions: onAll(controlPlane, "start"),
      verify: {
        expect: "The components run, the API server answers `ok`, and your namespaces are listed.",
        actions: [...onAll(controlPlane, "isRunning"), on(WORKSTATION, isReady, "kubectl get namespaces")],
      },
      backOut: {
        text: "Stop them again. What controllers have done outside etcd is not undone.",
        actions: onAll(controlPlane, "stop"),
      },
    },
    {
      id: "restart-kubelets",
      title: "Restart the kubelets",
      why:
        "Kubelets cache objects too. Restarting one does not restart its containers. **Afterward, run " +
        "`systemctl restart kubelet` on every worker node, and restart operators and other controllers**, " +
        "such as the network plugin and the ingress controller.",
      actions: onAll(controlPlane, "restartKubelet"),
      verify: {
        expect: "The nodes become `Ready`. Delete the Node objects of machines that no longer exist.",
        actions: [...onAll(controlPlane, "kubeletRuns"), on(WORKSTATION, isReady, "kubectl get nodes")],
      },
      backOut: NOTHING_TO_UNDO,
    },
  ];
}
