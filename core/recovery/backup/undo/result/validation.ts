/** Validates a planned object with the rules of the lab's API server, and with its definition as the plan leaves it. */
import {
  applyDefaults,
  fieldErrorText,
  type KubeObject,
  schemaOfCrd,
  validate,
} from "../../../../kubernetes/schema/index.ts";
import { isPlainObject } from "../../../../kubernetes/server/objects/kube-object.ts";
import { jsonSchemaIn } from "../../fields/versions.ts";
import type { Creation, Update } from "../outcome.ts";
import type { PlannedCluster } from "./planned-cluster.ts";
import type { Problem } from "./problem.ts";

/** @returns a function of a version of the step's object */
export function validatorOf(step: Update | Creation, cluster: PlannedCluster): (object: KubeObject) => Problem[] {
  const { name, target } = step;
  const json = jsonSchemaIn(cluster.definitionOf(name.resource), target);
  const schema = isPlainObject(json) ? schemaOfCrd(json) : undefined;
  const errorsOf = (stored: KubeObject): Problem[] => {
    const object = structuredClone(stored);
    applyDefaults(object, schema);
    return validate(object, schema).map((error) => ({
      // An item can move within its list.
      id: fieldErrorText({ ...error, field: error.field.replace(/\[\d+\]/g, "[]") }),
      text: `The API server would refuse the object: ${fieldErrorText({ ...error, value: undefined })}.`,
      kind: "invalid",
    }));
  };
  // What the cluster has stored is valid there, whatever our rules say. But a definition may have become stricter.
  const { objects } = cluster.draft.backup;
  const earlier =
    schema !== undefined
      ? []
      : step.action === "create"
        ? [objects.read(objects.entry(name.key)!.record).object ?? target]
        : step.reverts.map(({ before }) => before);
  const accepted = [...earlier, ...(step.action === "create" ? [] : [step.now])];
  let known: Set<string> | undefined;
  return (object) =>
    errorsOf(object).filter(({ id }) => !(known ??= new Set(accepted.flatMap(errorsOf).map((one) => one.id))).has(id));
}
