import type { Changes } from "./change.ts";

export const KUBECTL = {
  autoscaleV2: {
    since: 33,
    what: "`kubectl autoscale` generates an `autoscaling/v2` object.",
    source: "#128950",
  },
  nullAnnotationIsEmpty: {
    since: 33,
    what: "`kubectl apply` reads an annotation whose value is `null` as an empty string.",
    source: "#129257",
  },
  describedOptionalSource: {
    since: 33,
    what: "`kubectl describe` prints `Optional:` for the Secrets and ConfigMaps of a projected volume.",
    source: "#129457",
  },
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
  cpuPercentDeprecated: {
    since: 34,
    what: "`kubectl autoscale --cpu-percent` warns that `--cpu` replaces it.",
    source: "#129373",
  },
  kubeconfigWithoutPreferences: {
    since: 34,
    what: "`kubectl config` neither prints nor writes `preferences: {}`.",
    source: "#131741",
  },
  kuberc: {
    since: 34,
    what: "kubectl reads aliases and defaults from `~/.kube/kuberc`. In a lab, it says that the file has no effect.",
    source: "#131818",
  },
  describedPortNames: {
    since: 34,
    what: "`kubectl describe` prints the names of a container's ports: `2381/TCP (probe-port)`.",
    source: "staging/src/k8s.io/kubectl/pkg/describe/describe.go",
  },
  kustomize57: {
    since: 34,
    what: "`kubectl version` reports Kustomize 5.7.",
    source: "#132593",
  },
  describedEventFieldPath: {
    since: 35,
    what: "`kubectl describe` begins the message of an event with its container: `spec.containers{etcd}: `.",
    source: "#133627",
  },
  describedAccountWithoutSecrets: {
    since: 35,
    what: "`kubectl describe serviceaccount` no longer lists tokens and mountable Secrets.",
    source: "#117160",
  },
  describedEventsOfOneObject: {
    since: 36,
    what: "`kubectl describe` omits the events of several objects, or of a name prefix, unless `--show-events` is given.",
    source: "#137145",
  },
  describedNodeWithoutProxy: {
    since: 36,
    what: "`kubectl describe node` has no `Kube-Proxy Version`.",
    source: "staging/src/k8s.io/kubectl/pkg/describe/describe.go",
  },
  describedAcronyms: {
    since: 36,
    what: "`kubectl describe` keeps an acronym in a field name together: `Pod CIDRs`, not `Pod CID Rs`.",
    source: "#135683",
  },
  validContainersListed: {
    since: 36,
    what: "`kubectl logs` and `exec` list the containers of the pod if `-c` names none of them.",
    source: "#136973",
  },
  followWaitsForContainer: {
    since: 36,
    what: "`kubectl logs -f` waits for a container that has not started.",
    source: "#136411",
  },
  labelsModified: {
    since: 36,
    what: "`kubectl label` prints `modified` if it both adds and removes labels.",
    source: "#134849",
  },
  scalePrintsNewReplicas: {
    since: 36,
    what: "`kubectl scale -o` prints the new number of replicas.",
    source: "#136945",
  },
  applyDryRunMerges: {
    since: 36,
    what: "`kubectl apply --dry-run=client -o` prints the merged object instead of the live object.",
    source: "#135513",
  },
  undoWarnsAboutApply: {
    since: 36,
    what: "`kubectl rollout undo` warns about an object that `kubectl apply` manages.",
    source: "#137064",
  },
  waitForAllConditions: {
    since: 36,
    what: "`kubectl wait` waits for each `--for`, not only for the last.",
    source: "#136855",
  },
  kustomize58: {
    since: 36,
    what: "`kubectl version` reports Kustomize 5.8.",
    source: "staging/src/k8s.io/kubectl/pkg/cmd/version/version.go",
  },
  describedProbeThresholds: {
    since: 37,
    what: "`kubectl describe` prints `failureThreshold=8` for a probe, instead of `#failure=8`.",
    source: "staging/src/k8s.io/kubectl/pkg/describe/describe.go",
  },
  describedStatefulSetPolicies: {
    since: 37,
    what: "`kubectl describe statefulset` prints the service name and the policies for pods and claims.",
    source: "#137547",
  },
  unknownTypeNamesGroup: {
    since: 37,
    what: "The error for an unknown resource type names its API group.",
    source: "#140759",
  },
  labelColumnsRefused: {
    since: 37,
    what: "`kubectl get` refuses `--label-columns` with custom columns. In a lab, it works with a note.",
    source: "#138094",
  },
  runErrorsListValues: {
    since: 37,
    what: "`kubectl run` lists the valid values of `--restart`, and its errors have no hint about `-h`.",
    source: "#138188",
  },
  runPrintsPodFirst: {
    since: 37,
    what: "`kubectl run --expose` prints the pod before the service.",
    source: "staging/src/k8s.io/kubectl/pkg/cmd/run/run.go",
  },
} as const satisfies Changes;
