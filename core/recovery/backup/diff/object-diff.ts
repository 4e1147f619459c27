/** Shows how one key differs between two backups, without the values of Secrets. */
import { formatBytes } from "../../../base/text/numbers.ts";
import { isUnavailable } from "../../findings/index.ts";
import { type KubeObject, yamlText } from "../../../kubernetes/schema/index.ts";
import { at, isPlainObject, sameJson } from "../../../kubernetes/server/objects/kube-object.ts";
import type { Backup } from "../backup.ts";
import { isEncrypted, isUnknown } from "../../etcd-files/index.ts";
import { isConfidentialKey, isMaskable, MASK, maskSecret } from "../objects/secrets.ts";
import { textOf } from "../objects/value-text.ts";
import { readBoth, type Revisions, sameBytes, type Side, sideOf } from "./compare.ts";
import { unifiedDiff } from "./unified.ts";

/**
 * A unified diff of the key's YAML or text, without a file header. What cannot be shown is explained in a line that
 * begins with "# ".
 * @returns "" if there is no difference
 */
export function diffObject(old: Backup, next: Backup, key: string, revisions: Revisions = {}): string {
  const [before, after] = [sideOf(old, key, revisions.old), sideOf(next, key, revisions.new)];
  const side = after ?? before;
  if (side === undefined || (before !== undefined && after !== undefined && sameBytes(before, after))) return "";
  const { resource } = side.backup.objects.layout.locate(key);
  const diff = (from: Side | undefined): string =>
    resource === "" ? plainDiff(key, from, after) : yamlDiff(resource, from, after);
  const earlier = before !== undefined && isUnknown(before.record) ? old.objects.plainValue(before.record) : undefined;
  if (!isUnavailable(earlier)) return diff(before);
  return `# The old value is ${earlier.unavailable}.\n${after === undefined ? "" : `# This is the whole new value.\n${diff(undefined)}`}`;
}

function yamlDiff(resource: string, old: Side | undefined, next: Side | undefined): string {
  const readings = readBoth(old, next);
  const problems = readings.map((reading, index) =>
    reading === undefined || reading.object !== undefined
      ? ""
      : `# The ${index === 0 ? "old" : "new"} value is ${reading.problem}.\n`,
  );
  if (problems.some((problem) => problem !== "")) return problems.join("");
  const [before, after] = readings.map((reading) => reading?.object);
  const undecoded = [...new Set(readings.flatMap((one) => (one?.object === undefined ? [] : one.undecoded)))];
  const caveat =
    undecoded.length === 0 ? "" : `# Not compared, because they cannot be decoded: ${undecoded.join(", ")}\n`;
  return caveat + diffOfObjects(resource, before, after);
}

/** A unified diff of two versions' YAML, with the values of a Secret masked. */
export function diffOfObjects(
  resource: string,
  before: KubeObject | undefined,
  after: KubeObject | undefined,
  labels: readonly [string, string] = ["before", "after"],
): string {
  if (resource === "secrets" && [before, after].some((object) => object !== undefined && !isMaskable(object)))
    return "# The value is not a valid Secret, and is not shown.\n";
  return unifiedDiff(maskedYaml(before, after, labels[0]), maskedYaml(after, before, labels[1]));
}

/** As `kubectl diff` masks a Secret: a value that differs is "*** (before)" and "*** (after)". */
function maskedYaml(object: KubeObject | undefined, other: KubeObject | undefined, label: string): string {
  if (object === undefined) return "";
  const mask = (path: string): string => {
    const [, field = "", name = ""] = /^(metadata\.annotations|[^.]+)\.(.*)$/s.exec(path) ?? [];
    const [own, others] = [at(object, field), at(other, field)].map((map) =>
      isPlainObject(map) ? map[name] : undefined,
    );
    return others === undefined || sameJson(own, others) ? MASK : `${MASK} (${label})`;
  };
  return yamlText(maskSecret(object, mask));
}

function plainDiff(key: string, old: Side | undefined, next: Side | undefined): string {
  const sides = [old, next];
  const sizes = sides
    .flatMap((side) => (side === undefined ? [] : formatBytes(side.record.valueBytes)))
    .join(", then ");
  if (isConfidentialKey(key) || sides.some((side) => side !== undefined && isEncrypted(side.record)))
    return `# The value is confidential, and is not shown (${sizes}).\n`;
  const [before, after] = sides.map((side) =>
    side === undefined ? "" : textOf(side.backup.database.value(side.record)),
  );
  if (before === undefined || after === undefined) return `# The value is binary (${sizes}).\n`;
  // Most values have no line break at their end, and the diff need not say so each time.
  const end = (text: string, side: Side | undefined): string => (side === undefined ? "" : `${text}\n`);
  return unifiedDiff(end(before, old), end(after, next));
}
