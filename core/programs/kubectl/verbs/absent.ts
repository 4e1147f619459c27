/** Verbs that only Kubernetes' own kubectl has. */
import type { KubectlCommand } from "../command.ts";
import { needsRealKubectl } from "../failures.ts";

const SHORT = {
  attach: "Attach to a running container",
  debug: "Add a container for troubleshooting",
  kustomize: "Print what a kustomization makes",
  "port-forward": "Forward ports of this host to a pod",
  proxy: "Run a proxy to the API server",
};

export const absentCommands: readonly KubectlCommand[] = Object.entries(SHORT).map(([name, short]) => ({
  name,
  short: `${short} (needs Kubernetes' own kubectl)`,
  refusal: needsRealKubectl(name),
}));
