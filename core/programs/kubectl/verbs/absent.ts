/** Verbs that the built-in kubectl does not implement. */
import type { KubectlCommand } from "../command.ts";
import { KubectlError, needsRealKubectl } from "../failures.ts";

const SHORT = {
  attach: "Attach to a running container",
  debug: "Add a container for troubleshooting",
  kustomize: "Build a kustomization",
  "port-forward": "Forward local ports to a pod",
  proxy: "Run a proxy to the API server",
};

export const absentCommands: readonly KubectlCommand[] = Object.entries(SHORT).map(([name, short]) => ({
  name,
  short: `${short} (needs Kubernetes' own kubectl)`,
  refusal: needsRealKubectl(name),
}));

/** The installed kubectl is not given a kuberc file either, so installing it would not help. */
export const kuberc: KubectlCommand = {
  name: "kuberc",
  short: "Manage the preferences file (not supported in a lab)",
  refusal: new KubectlError("kuberc is not supported on a lab's hosts; use the shell's aliases instead"),
};
