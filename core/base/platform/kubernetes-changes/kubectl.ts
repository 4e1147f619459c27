import type { Changes } from "./change.ts";

export const KUBECTL = {
  deletedFromNamespace: {
    since: 34,
    what: '`kubectl delete` names the namespace: `pod "web" deleted from default namespace`.',
    source: "#126619",
  },
  generatedWithoutTimestamp: {
    since: 34,
    what: "The objects that `kubectl create`, `run` and `expose` generate have no `creationTimestamp: null`.",
    source: "#130989",
  },
  kustomize57: {
    since: 34,
    what: "`kubectl version` reports Kustomize 5.7.",
    source: "#132593",
  },
  kustomize58: {
    since: 36,
    what: "`kubectl version` reports Kustomize 5.8.",
    source: "staging/src/k8s.io/kubectl/pkg/cmd/version/version.go",
  },
} as const satisfies Changes;
