/**
 * additionalPrinterColumns of custom resources (apiextensions-apiserver pkg/registry/customresource/tableconvertor).
 */
import { age } from "../../schema/durations.ts";
import { isPlainObject, type JsonMap } from "../objects/kube-object.ts";
import { AGE, type Column } from "./columns.ts";
import { jsonText } from "../../schema/json-text.ts";

const STEP = /\.(?:\\.|[^.[\\])+|\[(?:-?\d+|\*|'[^']*'|"[^"]*"|\?\(.*?\))\]/g;
const FILTER = /^\[\?\(\s*@(.*?)\s*(?:([=!]=)\s*(['"]?)(.*?)\3\s*)?\)\]$/;

/**
 * The first value at a path such as `.spec.names[0].kind`, `.metadata.labels['a\.b/c']` or
 * `.status.conditions[?(@.type=="Ready")].status`; undefined if there is none.
 */
function find(object: unknown, path: string): unknown {
  let found = [object];
  for (const step of path.match(STEP) ?? []) found = found.flatMap((here) => follow(here, step));
  return found[0];
}

function follow(here: unknown, step: string): unknown[] {
  const name = step.startsWith(".")
    ? step.slice(1).replaceAll("\\", "")
    : step.slice(1, -1).replace(/^['"]|['"]$/g, "");
  if (!Array.isArray(here)) return isPlainObject(here) && Object.hasOwn(here, name) ? [here[name]] : [];
  const items = here as unknown[];
  if (name === "*") return items;
  const [, path, operator, , wanted] = FILTER.exec(step) ?? [];
  if (path === undefined) return /^-?\d+$/.test(name) ? [items.at(Number(name))] : [];
  return items.filter((item) => {
    const value = find(item, path);
    return value !== undefined && (operator === undefined || (String(value) === wanted) === (operator === "=="));
  });
}

const TYPES = ["string", "integer", "date", "boolean", "number"] as const;

export function customColumns(columns: readonly JsonMap[]): readonly Column[] {
  if (columns.length === 0) return [AGE];
  return columns.map((column) => {
    const type = TYPES.find((one) => one === column["type"]) ?? "string";
    const path = String(column["jsonPath"]);
    return {
      name: String(column["name"]),
      type,
      ...(Number(column["priority"] ?? 0) > 0 ? { wide: true as const } : {}),
      cell(object, now) {
        const value = find(object, path);
        if (value === undefined || value === null) return "";
        if (type === "date") return age(String(value), now);
        return typeof value === "object" ? jsonText(value) : type === "string" ? String(value) : value;
      },
    };
  });
}
