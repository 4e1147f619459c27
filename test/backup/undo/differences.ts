/** Compares two sets of objects, without any code of the product. */
import type { Json, Objects } from "./twins.ts";

/** "ID FIELD", with a list's items by name where they have one. A missing object has the field "". */
export function differences(a: Objects, b: Objects): string[] {
  const leaves = (value: Json, path: string): [string, string][] => {
    if (typeof value !== "object" || value === null) return [[path, JSON.stringify(value)]];
    if (!Array.isArray(value)) return Object.entries(value).flatMap(([name, one]) => leaves(one, `${path}.${name}`));
    const label = (item: Json): string | undefined =>
      item.port ? `port=${item.port},protocol=TCP` : item.name && `name=${item.name}`;
    if (!value.every(label)) return [[path, JSON.stringify(value)]];
    return value.flatMap((item) => leaves(item, `${path}[${label(item)}]`));
  };
  return Object.keys({ ...a, ...b }).flatMap((id) => {
    if (a[id] === undefined || b[id] === undefined) return `${id} `;
    const [ours, theirs] = [new Map(leaves(a[id], "")), new Map(leaves(b[id], ""))];
    const paths = [...new Set([...ours.keys(), ...theirs.keys()])];
    return paths.filter((path) => ours.get(path) !== theirs.get(path)).map((path) => `${id} ${path.slice(1)}`);
  });
}
