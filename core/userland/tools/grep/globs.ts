/** `--include` and `--exclude`: decides which file names are skipped. */
import { namePattern } from "../text/patterns.ts";
import type { Glob } from "./options.ts";

/**
 * The last glob that fits decides. Where none does, it is left out if the first one was to include something.
 * @param isWhole the glob must fit all of the name, not only what follows a slash
 */
export function isExcluded(name: string, globs: readonly Glob[], isWhole: boolean): boolean {
  const names = isWhole ? [name] : name.split("/").map((_, at, parts) => parts.slice(at).join("/"));
  const decides = globs.findLast(({ pattern }) =>
    names.some((one) => namePattern(pattern.replace(/(?<=.)\/+$/, "")).test(one)),
  );
  return decides === undefined ? globs[0]?.includes === true : !decides.includes;
}
