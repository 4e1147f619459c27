import type { CheckKind } from "../kind.ts";
import { bad, type Evaluate, good, list } from "../verdict.ts";

/** how an encrypted value begins: k8s:enc:aescbc:v1:key1: */
const ENCRYPTED = "k8s:enc:";

/** Every value under the prefix begins as that provider and key write it. */
const evaluate: Evaluate = async (args, eyes) => {
  const [prefix, key] = [args.text("prefix"), args.text("with")];
  const { kvs } = await eyes.range(prefix, true);
  const begin = `${ENCRYPTED}${key}:`;
  const other = kvs.filter((kv) => !kv.value.subarray(0, begin.length).equals(Buffer.from(begin)));
  const open = other.filter((kv) => !kv.value.subarray(0, ENCRYPTED.length).equals(Buffer.from(ENCRYPTED)));
  const names = (some: typeof kvs): string => list(some.slice(0, 3).map((kv) => kv.key.toString())) + (some.length > 3 ? ` and ${some.length - 3} more` : "");
  if (args.has("at-least") && kvs.length < args.number("at-least")) return bad(`${kvs.length} keys under ${prefix}, fewer than ${args.number("at-least")}`);
  if (open.length > 0) return bad(`${open.length} of ${kvs.length} values are not encrypted: ${names(open)}`);
  if (other.length > 0) return bad(`${other.length} of ${kvs.length} values are encrypted with a key other than ${key}: ${names(other)}`);
  return good(`all ${kvs.length} values under ${prefix} are encrypted with ${key}`);
};

export const kind: CheckKind = { name: "encrypted", takes: { prefix: "text!", with: "text!", "at-least": "number" }, slow: true, evaluate };
