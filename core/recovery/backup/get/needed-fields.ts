/** Which fields an output needs. The others are validated, but not decoded. */
import type { FieldFilter } from "../../../kubernetes/upstream/index.ts";
import { OBJECT_META } from "../../../kubernetes/upstream/types.ts";
import type { Selectors } from "./select.ts";
import type { BackupType } from "./served-type.ts";

/** They are about half of a typical object. */
export const WITHOUT_MANAGED_FIELDS: FieldFilter = (message, field) =>
  message !== OBJECT_META || field !== "managedFields";

/** What the columns of pods read, by message. A message that is not listed is decoded in full. */
const POD_COLUMNS: Readonly<Record<string, readonly string[]>> = {
  [OBJECT_META]: ["name", "labels", "creationTimestamp", "deletionTimestamp"],
  "v1.PodSpec": ["containers", "initContainers", "nodeName", "readinessGates", "schedulingGates"],
  "v1.Container": ["name", "restartPolicy"],
  "v1.PodStatus": [
    "phase",
    "reason",
    "conditions",
    "podIP",
    "nominatedNodeName",
    "containerStatuses",
    "initContainerStatuses",
  ],
  "v1.PodCondition": ["type", "status"],
  "v1.ContainerStatus": ["name", "ready", "restartCount", "state", "lastState"],
  "v1.ContainerStateRunning": [],
};
const POD_ROW: FieldFilter = (message, field) => POD_COLUMNS[message]?.includes(field) ?? true;

/** For a table or a list of names. Only pods are both numerous and large enough for a list of their own. */
export function rowFields(type: BackupType, { fields }: Selectors): FieldFilter {
  return type.resource.name === "pods" && fields.length === 0 ? POD_ROW : WITHOUT_MANAGED_FIELDS;
}
