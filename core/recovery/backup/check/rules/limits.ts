/** Rules on the size and number of values, against the limits that etcd and Kubernetes publish. */
import { formatBytes, formatCount } from "../../../../base/text/numbers.ts";
import { limitText, MIB, objectText, type Result } from "../../../findings/index.ts";
import { sizeReport } from "../commands.ts";
import { smallestEtcdFlag } from "../../../configuration/index.ts";
import type { CheckContext } from "../context.ts";

const DEFAULT_REQUEST_BYTES = 1.5 * MIB;
const REQUEST_SHARE_MAX = 0.9;

/** Kubernetes SIG Scalability's thresholds. */
const OBJECTS_MAX = 150_000;
const RESOURCE_BYTES_MAX = 1.5e9;
const IN_CLUSTER = new Map([
  ["events", 1_000_000],
  ["nodes", 5000],
  ["namespaces", 10_000],
  ["services", 10_000],
]);
const IN_NAMESPACE = new Map([
  ["pods", 3000],
  ["services", 5000],
  ["deployments.apps", 2000],
]);

export function valueSize({ inventory: { largest }, objects, settings }: CheckContext): Result | undefined {
  const [first] = largest;
  if (first === undefined) return undefined;
  const set = smallestEtcdFlag(settings, "max-request-bytes");
  const limit = set?.value ?? DEFAULT_REQUEST_BYTES;
  const origin = set === undefined ? "etcd's default" : `from ${set.source}`;
  const threshold = `90% of the request limit of ${limitText(limit)} (${origin})`;
  const nameOf = (key: string): string => objectText(objects.layout.locate(key));
  const large = largest.filter(({ valueBytes }) => valueBytes > limit * REQUEST_SHARE_MAX);
  const message = `The largest value is ${formatBytes(first.valueBytes)}`;
  const evidence = (large.length > 0 ? large : largest).map(
    ({ key, valueBytes }) => `${formatBytes(valueBytes)} ${nameOf(key)}`,
  );
  if (large.length === 0)
    return { status: "passed", message: `${message}: ${nameOf(first.key)}.`, evidence, threshold };
  const larger = Math.ceil((2 * first.valueBytes) / MIB) * MIB;
  return {
    status: "warning",
    message: `${message}; etcd refuses to write one above the request limit.`,
    evidence,
    threshold,
    fix: `Split or shrink these values, or start etcd with --max-request-bytes=${larger}`,
  };
}

export function objectCounts({ inventory: { resources }, backup }: CheckContext): Result | undefined {
  const [most] = [...resources].sort(([, a], [, b]) => b.count - a.count);
  if (most === undefined) return undefined;
  const evidence: string[] = [];
  for (const [name, { count, bytes, countByNamespace }] of resources) {
    const limit = IN_CLUSTER.get(name) ?? OBJECTS_MAX;
    if (count > limit) evidence.push(`${formatCount(count)} ${name}; the limit is ${formatCount(limit)}`);
    if (bytes > RESOURCE_BYTES_MAX)
      evidence.push(`${formatBytes(bytes)} of ${name}; the limit is ${formatBytes(RESOURCE_BYTES_MAX)}`);
    const namespaceLimit = IN_NAMESPACE.get(name) ?? Infinity;
    for (const [namespace, inside] of countByNamespace)
      if (inside > namespaceLimit)
        evidence.push(
          `${formatCount(inside)} ${name} in the namespace ${namespace}; the limit is ${formatCount(namespaceLimit)}`,
        );
  }
  const threshold = "the thresholds of Kubernetes SIG Scalability, by resource and by namespace";
  if (evidence.length === 0)
    return {
      status: "passed",
      message: `Within Kubernetes' limits; the most are ${most[0]} (${formatCount(most[1].count)}).`,
      threshold,
    };
  return {
    status: "warning",
    message: "The cluster has more objects than Kubernetes is tested with.",
    evidence,
    threshold,
    fix: `Delete what is no longer used; see: ${sizeReport(backup)}`,
  };
}
