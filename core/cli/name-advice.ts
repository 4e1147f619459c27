/** Advice for the name of a drill or lesson that does not exist. */
import { similarNames } from "./syntax/usage-error.ts";
import { isPath, type Kind, Material } from "../drills/format/material.ts";

/** @returns a line, or "" if the name exists or there is no advice */
export function nameAdvice(kind: Kind, library: Material, name: string): string {
  const known = library.names();
  if (known.includes(name) || isPath(name)) return "";
  // Where `drill new` and `lesson new` write by default.
  const directory = `${kind}s`;
  if (new Material(kind, directory).names().includes(name))
    return `To use the ${kind} in ${directory}/${name}, add --${kind}s ${directory}.\n`;
  const similar = similarNames(name, known);
  return similar.length === 0 ? "" : `Did you mean ${similar.map((one) => `"${one}"`).join(" or ")}?\n`;
}
