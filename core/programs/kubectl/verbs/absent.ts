/** Verbs that only upstream kubectl implements. */
import type { KubectlCommand } from "../command.ts";
import { needsRealKubectl } from "../failures.ts";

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
