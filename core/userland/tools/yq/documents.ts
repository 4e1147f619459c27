/** Converts between YAML and JSON. Integers keep all their digits, which etcd's IDs require. */
import { isDeepStrictEqual } from "node:util";
import { isMap, isScalar, isSeq, Pair, parse, parseDocument, type ScalarTag, stringify, type Tags } from "yaml";

const OCTAL: ScalarTag = {
  tag: "tag:yaml.org,2002:int",
  format: "OCTAL",
  default: true,
  test: /^0[0-7]+$/,
  identify: (value) => typeof value === "bigint",
  resolve: (text) => BigInt(`0o${text}`),
  stringify: ({ value }) => `0${(value as bigint).toString(8)}`,
};

/** Kubernetes reads YAML 1.1: a mode such as 0644 is octal. */
export const YAML_OPTIONS = {
  intAsBigInt: true,
  customTags: (tags: Tags) => [OCTAL, ...tags],
  lineWidth: 0,
  logLevel: "error",
} as const;

/**
 * For the same reason, a new string such as `yes` is quoted. An existing unquoted one stays so, because it means true.
 */
export const yamlOf = (value: unknown, indent = 2): string =>
  stringify(value, { ...YAML_OPTIONS, compat: "yaml-1.1", indent });

const nodeOf = (value: unknown): unknown => parseDocument(yamlOf(value), YAML_OPTIONS).contents;

export function jsonOf(value: unknown, indent = 0): string {
  const marked = JSON.stringify(
    value,
    (_, one: unknown) => (typeof one === "bigint" ? `\0number ${one}` : one),
    indent,
  );
  return marked.replace(/"\\u0000number (-?\d+)"/g, "$1");
}

export const fromJson = (json: string): unknown => parse(json, YAML_OPTIONS);

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** Builds the node for `after`. Parts that are unchanged from `before` keep their formatting and comments. */
export function changed(node: unknown, before: unknown, after: unknown): unknown {
  if (isDeepStrictEqual(before, after)) return node;
  if (isMap(node) && isRecord(before) && isRecord(after)) {
    const nameOf = (key: unknown): string => String(isScalar(key) ? key.value : key);
    node.items = Object.entries(after).map(([name, value]) => {
      const pair = node.items.find(({ key }) => nameOf(key) === name);
      return pair === undefined
        ? new Pair(nodeOf(name), nodeOf(value))
        : Object.assign(pair, { value: changed(pair.value, before[name], value) });
    });
    return node;
  }
  if (isSeq(node) && Array.isArray(before) && Array.isArray(after)) {
    const { items } = node;
    const left = new Set(before.keys());
    node.items = after.map((value: unknown, at) => {
      const same = before.length === after.length ? at : [...left].find((one) => isDeepStrictEqual(before[one], value));
      if (same === undefined) return nodeOf(value);
      left.delete(same);
      return changed(items[same], before[same], value);
    });
    return node;
  }
  const made = nodeOf(after);
  if (isScalar(node) && isScalar(made))
    Object.assign(made, { comment: node.comment, commentBefore: node.commentBefore });
  return made;
}
