/**
 * Pod disruption budgets of every kind, and their expected status once the pods are ready, with the upstream controller
 * manager and with ours.
 */
import { join } from "node:path";

export const BUDGETS = join(import.meta.dirname, "budgets.yaml");

const FIELDS = ["expectedPods", "desiredHealthy", "currentHealthy", "disruptionsAllowed", "conditions[0].reason"].map(
  (field) => `{.status.${field}}`,
);
export const GET_BUDGETS = [
  "-n",
  "budgets",
  "get",
  "pdb",
  "-o",
  `jsonpath={range .items[*]}{.metadata.name} ${FIELDS.join(" ")}{"\\n"}{end}`,
];

export const COUNTED = `all 4 4 4 0 InsufficientPods
half 3 2 3 1 SufficientPods
half-missing 3 1 4 3 SufficientPods
no-demand 0 0 3 0 InsufficientPods
nobody 0 1 0 0 InsufficientPods
one-missing 3 2 3 1 SufficientPods
`;
