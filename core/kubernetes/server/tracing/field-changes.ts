/** The fields that an admission plugin or a webhook changed in an object. Pure. */
import type { FieldChange } from "../../../base/probe/request-stages.ts";
import type { KubeObject } from "../../schema/index.ts";
import { isPlainObject, sameJson, textAt } from "../objects/kube-object.ts";
import { isSecret, withoutSecrets } from "./secret-values.ts";

/** The fields whose values a trace may show. */
const PUBLIC_FIELD =
  /^metadata\.(labels\b|finalizers\[)|^spec\.(.*\.)?(replicas|image|imagePullPolicy|serviceAccount(Name)?|priority(ClassName)?|preemptionPolicy|(resources\.(limits|requests)|overhead)\.(cpu|memory)|runAsNonRoot)$/;
const VALUE_CHARS_MAX = 100;

export function fieldChanges(before: KubeObject, after: KubeObject): FieldChange[] {
  return differences(before, after, "").map(({ op, path, value }) => {
    const isScalar = value !== undefined && typeof value !== "object";
    if (!isScalar || !PUBLIC_FIELD.test(path) || isSecret(before)) return { op, path };
    // a webhook may copy a secret into a label
    return { op, path, value: withoutSecrets(String(value), [before, after]).slice(0, VALUE_CHARS_MAX) };
  });
}

type Difference = Omit<FieldChange, "value"> & { readonly value: unknown };

function differences(before: unknown, after: unknown, path: string): Difference[] {
  if (sameJson(before, after)) return [];
  const [from, to] = [partsOf(before, path), partsOf(after, path)];
  const op = before === undefined ? "added" : after === undefined ? "removed" : "changed";
  // An added or removed list item is one change, however many fields it has.
  const isWhole = op === "changed" ? from === undefined || to === undefined : path.endsWith("]") || !(from ?? to);
  if (isWhole) return [{ op, path, value: after }];
  return [...new Set([...(to?.keys() ?? []), ...(from?.keys() ?? [])])].flatMap((part) =>
    differences(from?.get(part), to?.get(part), part),
  );
}

/** The fields or items by their paths; undefined for a scalar. */
function partsOf(value: unknown, path: string): Map<string, unknown> | undefined {
  if (isPlainObject(value))
    return new Map(Object.entries(value).map(([name, field]) => [path === "" ? name : `${path}.${name}`, field]));
  if (!Array.isArray(value)) return undefined;
  const items = new Map<string, unknown>();
  for (const [index, item] of value.entries()) {
    const name = textAt(item, /\.(tolerations|taints)$/.test(path) ? "key" : "name");
    items.set(`${path}[${name === "" || items.has(`${path}[${name}]`) ? index : name}]`, item);
  }
  return items;
}
