/** Evictions against disruption budgets whose status is set manually, because no controller runs. */
import { MERGE, type ApiRequest } from "./api-request.ts";

const PODS = "/api/v1/namespaces/shop/pods";
const BUDGETS = "/apis/policy/v1/namespaces/shop/poddisruptionbudgets";
const labels = { evicted: "soon" };

const status = (path: string, value: object): ApiRequest => ({
  method: "PATCH",
  path: `${path}/status`,
  type: MERGE,
  body: { status: value },
});
const budget = (name: string): ApiRequest => ({
  method: "POST",
  path: BUDGETS,
  body: { metadata: { name }, spec: { minAvailable: 2, selector: { matchLabels: labels } } },
});
const counts = (currentHealthy: number, disruptionsAllowed: number): ApiRequest =>
  status(`${BUDGETS}/first`, {
    observedGeneration: 1,
    expectedPods: 4,
    desiredHealthy: 2,
    currentHealthy,
    disruptionsAllowed,
  });

function pod(name: string, ready?: "True" | "False"): ApiRequest[] {
  const made: ApiRequest = {
    method: "POST",
    path: PODS,
    body: { metadata: { name, labels }, spec: { nodeName: "n", containers: [{ name: "c", image: "i" }] } },
  };
  return ready === undefined
    ? [made]
    : [made, status(`${PODS}/${name}`, { phase: "Running", conditions: [{ type: "Ready", status: ready }] })];
}

/** Evicts a pod, then reads the pod and the budget. */
const evict = (name: string, query = "", named = name): ApiRequest[] => [
  {
    method: "POST",
    path: `${PODS}/${name}/eviction${query}`,
    body: { apiVersion: "policy/v1", kind: "Eviction", metadata: { name: named } },
  },
  { method: "GET", path: `${PODS}/${name}` },
  { method: "GET", path: `${BUDGETS}/first` },
];

export const EVICTIONS: readonly ApiRequest[] = [
  ...["a", "b", "c"].flatMap((name) => pod(name, "True")),
  ...pod("unready", "False"),
  ...pod("pending"),
  budget("first"),
  ...evict("a"),
  ...evict("a", "", "b"),
  ...evict("nobody"),
  counts(1, 0),
  ...["a", "unready", "pending"].flatMap((name) => evict(name)),
  counts(4, 2),
  ...evict("a", "?dryRun=All"),
  ...["unready", "a", "a", "b", "c"].flatMap((name) => evict(name)),
  budget("second"),
  ...evict("c"),
];
