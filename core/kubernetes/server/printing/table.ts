/**
 * Objects as a Table (meta.k8s.io/v1): what `kubectl get` prints (kubernetes pkg/printers/internalversion/printers.go).
 */
import { hasChange } from "../../../base/platform/kubernetes-changes/index.ts";
import { KUBERNETES_VERSION } from "../../../base/platform/kubernetes-versions.ts";
import type { KubeObject } from "../../schema/index.ts";
import { type JsonMap, numberAt } from "../objects/kube-object.ts";
import { type Column, NAME } from "./columns.ts";
import { customColumns } from "./custom-columns.ts";
import { OTHER_PRINTERS } from "./other-printers.ts";
import { PRINTERS } from "./printers.ts";
import { isEvent, type ServedType, typeName } from "../served-type.ts";

export interface TableForm {
  readonly apiVersion: "meta.k8s.io/v1" | "meta.k8s.io/v1beta1";
  readonly include: "None" | "Metadata" | "Object";
}

export function columnsOf(type: ServedType, release: string = KUBERNETES_VERSION): readonly Column[] {
  if (type.custom) return [NAME, ...customColumns(type.columns ?? [])];
  return (
    PRINTERS[isEvent(type) ? "events" : typeName(type)] ??
    OTHER_PRINTERS[typeName(type)] ?? [
      NAME,
      { name: "Created At", type: "date", cell: ({ metadata }) => metadata.creationTimestamp ?? "" },
    ]
  ).filter(
    ({ since, until }) =>
      (since === undefined || hasChange(release, since)) && (until === undefined || !hasChange(release, until)),
  );
}

export function tableOf(
  type: ServedType,
  objects: readonly KubeObject[],
  metadata: JsonMap,
  form: TableForm,
  now: number,
  release?: string,
): JsonMap {
  const columns = columnsOf(type, release);
  return {
    kind: "Table",
    apiVersion: form.apiVersion,
    metadata,
    columnDefinitions: columns.map(({ name, type: kind = "string", wide, format = "" }) => ({
      name,
      type: kind,
      format,
      description: "",
      priority: wide === true ? 1 : 0,
    })),
    rows: objects.map((object) => {
      const stored = type.form?.toStored(object) ?? object;
      const cells = columns.map((column) => column.cell(stored, now));
      return tableRow(cells, object, form);
    }),
  };
}

export function tableRow(cells: readonly unknown[], object: KubeObject, { apiVersion, include }: TableForm): JsonMap {
  if (include === "Metadata")
    return { cells, object: { kind: "PartialObjectMetadata", apiVersion, metadata: object.metadata } };
  return { cells, object: include === "Object" ? object : null };
}

/** Rows are in key order, except that FlowSchemas are listed in the order in which they are matched. */
export function rowRank(object: KubeObject): number {
  return object.kind === "FlowSchema" ? numberAt(object, "spec.matchingPrecedence") : 0;
}
