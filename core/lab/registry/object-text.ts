/** Prints stored objects as YAML. Imported on first use, because the type tables are large. */
import type { ObjectDetail } from "../../contract/kubernetes/state.ts";
import { DecodeError, yamlText } from "../../kubernetes/schema/index.ts";
import { type DecodedValue, decodeUpstream } from "../../kubernetes/upstream/index.ts";

type ObjectText = Pick<ObjectDetail, "yaml" | "managed">;

export function objectText({ object, undecoded }: DecodedValue): ObjectText {
  const { managedFields, ...metadata } = object.metadata;
  const notes = undecoded.map((field) => `# not shown, because the lab's schema lacks it: protobuf field ${field}\n`);
  return {
    yaml: notes.join("") + yamlText({ ...object, metadata }),
    managed: managedFields === undefined ? "" : yamlText(managedFields),
  };
}

/**
 * Two values of one key as YAML, for a line diff; "" for a missing one. As in `kubectl diff`, managedFields are left
 * out, unless nothing else differs.
 * @returns undefined if a value is not a readable object, or if the YAML would hide the difference
 */
export function comparableYaml(
  from: Buffer | undefined,
  to: Buffer | undefined,
): { readonly from: string; readonly to: string } | undefined {
  try {
    const sides = [from, to].map((value) => value && decodeUpstream(value));
    const printers = [(side: DecodedValue) => objectText(side).yaml, (side: DecodedValue) => yamlText(side.object)];
    for (const print of printers) {
      const [before = "", after = ""] = sides.map((side) => side && print(side).replace(/\n$/, ""));
      if (before !== after) return { from: before, to: after };
    }
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
  }
  return undefined;
}
