/** Flags that many verbs share, and the forms of their values. */
import { canonicalQuantity } from "../../../kubernetes/schema/quantity.ts";
import { flag } from "../command.ts";
import { KubectlError } from "../failures.ts";

/** Defined only so that the error can explain what is missing. */
export const KUSTOMIZE_FLAG = flag.string("kustomize", "a kustomization directory", {
  shorthand: "k",
  hidden: true,
});
export const FILE_FLAGS = [
  KUSTOMIZE_FLAG,
  flag.strings("filename", "files or directories that contain the objects, or - for stdin", { shorthand: "f" }),
  flag.bool("recursive", "process directories recursively", { shorthand: "R" }),
];
export const SELECTOR_FLAG = flag.string("selector", "only objects that match this label selector", { shorthand: "l" });
export const ALL_FLAG = flag.bool("all", "all objects of the type");
export const ALL_NAMESPACES_FLAG = flag.bool("all-namespaces", "across all namespaces", { shorthand: "A" });
export const manager = (name: string): ReturnType<typeof flag.string> =>
  flag.string("field-manager", "the name of the field manager", { default: name });
export const FIELD_SELECTOR_FLAG = flag.string("field-selector", "only objects that match this field selector");
export const VALIDATE_FLAG = flag.string("validate", "strict, warn or ignore", { default: "strict" });
export const SAVE_FLAG = flag.bool("save-config", "save the configuration in an annotation");
export const RECORD_FLAG = flag.bool("record", "record this command as the cause of the change", { hidden: true });

/** Parses arguments such as name=value. */
export const pairsOf = (words: readonly string[]): Record<string, string> =>
  Object.fromEntries(
    words.filter((word) => word !== "").map((word) => [word.split("=")[0]!, word.split("=").slice(1).join("=")]),
  );

/** Parses arguments such as cpu=100m. */
export function amountsOf(words: readonly string[]): Record<string, string> {
  const odd = words.find((word) => word.split("=").length !== 2);
  if (odd !== undefined) throw new KubectlError(`Invalid argument syntax ${odd}, expected <resource>=<value>`);
  const amounts = Object.entries(pairsOf(words)).map(([name, text]) => [name, canonicalQuantity(text)] as const);
  if (amounts.some(([, amount]) => amount === undefined))
    throw new KubectlError(
      "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
    );
  return Object.fromEntries(amounts) as Record<string, string>;
}

/** A port. */
export const numberOrName = (text: string): number | string => (/^\d+$/.test(text) ? Number(text) : text);
