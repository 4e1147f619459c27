/** Table columns: their type, the Name and Age columns, and helpers to build others. */
import type { ChangeName } from "../../../base/platform/kubernetes-changes/index.ts";
import type { KubeObject } from "../../schema/index.ts";
import { age } from "../../schema/durations.ts";
import { at, isPlainObject, type JsonMap, listAt, numberAt, textAt } from "../objects/kube-object.ts";

/** One column: its name, its cell value, and whether only -o wide shows it. */
export interface Column {
  readonly name: string;
  readonly type?: "string" | "integer" | "date" | "boolean" | "number";
  readonly wide?: true;
  /** the OpenAPI format */
  readonly format?: "name";
  /** only the releases with this change have the column */
  readonly since?: ChangeName;
  /** only the releases without this change have the column */
  readonly until?: ChangeName;
  cell(object: KubeObject, now: number): unknown;
}

export const NAME: Column = { name: "Name", format: "name", cell: ({ metadata }) => metadata.name ?? "" };
export const AGE: Column = { name: "Age", cell: ({ metadata }, now) => age(metadata.creationTimestamp ?? "", now) };

export const NONE = "<none>";
export const UNKNOWN = "<unknown>";
export const column = (name: string, cell: Column["cell"]): Column => ({ name, cell });
export const wide = (name: string, cell: Column["cell"]): Column => ({ name, wide: true, cell });
export const text = (name: string, path: string, otherwise = NONE): Column =>
  column(name, (object) => textAt(object, path) || otherwise);
export const wideText = (name: string, path: string, otherwise = NONE): Column =>
  wide(name, (object) => textAt(object, path) || otherwise);
/** Some numeric columns are declared as strings. kubectl prints both alike, but API clients see the difference. */
export const count = (name: string, path: string, type: "integer" | "string" = "integer"): Column => ({
  name,
  type,
  cell: (object) => numberAt(object, path, 0),
});
export const size = (name: string, type: "integer" | "string", ...paths: readonly string[]): Column => ({
  name,
  type,
  cell: (object) =>
    paths
      .map((path) => at(object, path))
      .reduce<number>(
        (sum, found) =>
          sum + (isPlainObject(found) ? Object.keys(found).length : Array.isArray(found) ? found.length : 0),
        0,
      ),
});

export const maps = (value: unknown, path: string): readonly JsonMap[] => listAt(value, path).filter(isPlainObject);
export const pairs = (value: unknown): string =>
  isPlainObject(value) && Object.keys(value).length > 0
    ? Object.entries(value)
        .map(([key, one]) => `${key}=${String(one)}`)
        .sort()
        .join(",")
    : NONE;
