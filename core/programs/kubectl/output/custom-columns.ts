/** `-o custom-columns=NAME:.metadata.name,...` (kubectl pkg/cmd/get/customcolumn.go). */
import { KubectlError } from "../failures.ts";
import { isPlainObject, sorted } from "../objects/json.ts";
import { JsonPath, relaxed } from "./jsonpath.ts";

export interface CustomColumn {
  readonly header: string;
  readonly path: JsonPath;
}

export function readColumns(spec: string): CustomColumn[] {
  if (spec === "") throw new KubectlError("custom-columns format specified but no custom columns given");
  return spec.split(",").map((part) => {
    const colon = part.indexOf(":");
    if (colon < 0)
      throw new KubectlError(`unexpected custom-columns spec: ${part}, expected <header>:<json-path-expr>`);
    return { header: part.slice(0, colon), path: new JsonPath(relaxed(part.slice(colon + 1))) };
  });
}

/** A file of two lines: the headers, and below each its path. */
export function readColumnFile(text: string): CustomColumn[] {
  const [headers = "", paths = ""] = text.split("\n");
  const words = (line: string): string[] => line.split(/\s+/).filter((word) => word !== "");
  const specs = words(paths);
  if (words(headers).length === 0 || words(headers).length !== specs.length)
    throw new KubectlError(`expected two lines, the first with the headers and the second with a path for each`);
  return words(headers).map((header, index) => ({ header, path: new JsonPath(relaxed(specs[index]!)) }));
}

/** Go's `%v` of a decoded JSON value. */
export function goValue(value: unknown): string {
  if (value === null || value === undefined) return "<nil>";
  if (Array.isArray(value)) return `[${value.map(goValue).join(" ")}]`;
  if (isPlainObject(value))
    return `map[${Object.entries(sorted(value) as object)
      .map(([name, one]) => `${name}:${goValue(one)}`)
      .join(" ")}]`;
  return String(value as string | number | boolean);
}

export function columnCells(columns: readonly CustomColumn[], object: unknown): string[] {
  return columns.map(({ path }) => {
    const found = path.find(object);
    return found.length === 0 ? "<none>" : found.map((one) => (one === null ? "<nil>" : goValue(one))).join(",");
  });
}
