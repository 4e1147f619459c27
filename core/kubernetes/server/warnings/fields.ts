/**
 * Checks that the warnings of several kinds share. A path is the field that the warning names; "" is the object itself.
 */
import { amountIn, amountText } from "../objects/amounts.ts";
import { at, isPlainObject, listAt, textAt } from "../objects/kube-object.ts";

export type Warnings = Iterable<string>;
/** The advice for each deprecated name. */
export type Advice = Readonly<Record<string, string>>;

export const below = (path: string, field: string): string => (path === "" ? field : `${path}.${field}`);

/** The items of a list, each with its path. */
export function itemsOf(value: unknown, field: string, path: string): (readonly [item: unknown, path: string])[] {
  return listAt(value, field).map((item, index) => [item, `${below(path, field)}[${index}]`]);
}

/** @param say builds the path for a key that is present in the map */
export function* keysIn(map: unknown, advice: Advice, say: (key: string) => string): Warnings {
  if (isPlainObject(map))
    for (const [key, words] of Object.entries(advice)) if (map[key] !== undefined) yield `${say(key)}: ${words}`;
}

export const annotationsIn = (object: unknown, path: string, advice: Advice): Warnings =>
  keysIn(at(object, "metadata.annotations"), advice, (key) => `${below(path, "metadata.annotations")}[${key}]`);

export const NODE_LABELS: Advice = {
  "beta.kubernetes.io/arch": 'deprecated since v1.14; use "kubernetes.io/arch" instead',
  "beta.kubernetes.io/os": 'deprecated since v1.14; use "kubernetes.io/os" instead',
  "beta.kubernetes.io/instance-type": 'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead',
  "failure-domain.beta.kubernetes.io/region": 'deprecated since v1.17; use "topology.kubernetes.io/region" instead',
  "failure-domain.beta.kubernetes.io/zone": 'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
  "node-role.kubernetes.io/master": 'use "node-role.kubernetes.io/control-plane" instead',
  "app.kubernetes.io/created-by": "deprecated since v1.9",
  "scheduler.alpha.kubernetes.io/preferAvoidPods": "deprecated since v1.22; use Taints and Tolerations instead",
};

export const labelAdvice = (label: string): string | undefined =>
  Object.hasOwn(NODE_LABELS, label) ? NODE_LABELS[label] : undefined;

/** Checks a field whose value is a node label key. */
export function* nodeLabel(value: unknown, field: string, path: string): Warnings {
  const label = textAt(value, field);
  const advice = labelAdvice(label);
  if (advice !== undefined) yield `${path}.${field}: ${label} is ${advice}`;
}

export function* nodeTerm(term: unknown, path: string): Warnings {
  for (const [expression, here] of itemsOf(term, "matchExpressions", path)) yield* nodeLabel(expression, "key", here);
}

/** `memory: 100m` is a tenth of a byte. */
export function* wholeBytes(value: unknown, field: string, resource: string, path: string): Warnings {
  const amount = amountIn(at(value, field), resource);
  if (amount !== undefined && amount.nanos % 1_000_000_000n !== 0n)
    yield `${path}.${field}[${resource}]: fractional byte value "${amountText(amount)}" is invalid, must be an integer`;
}

export function* claimSpec(spec: unknown, path: string): Warnings {
  for (const field of ["resources.requests", "resources.limits"]) yield* wholeBytes(spec, field, "storage", path);
}

const gone = (deprecated: number, removed: number): string =>
  `deprecated in v1.${deprecated}, non-functional in v1.${removed}+`;

/** Applies to both pod volumes and PersistentVolumes. */
export const OLD_DRIVERS: Advice = {
  cephfs: gone(28, 31),
  glusterfs: gone(25, 26),
  photonPersistentDisk: gone(11, 16),
  rbd: gone(28, 31),
  scaleIO: gone(16, 22),
  storageos: gone(22, 25),
};

export const OLD_POD_DRIVERS: Advice = {
  ...OLD_DRIVERS,
  flocker: gone(22, 25),
  quobyte: gone(22, 25),
  gitRepo: "deprecated in v1.11, and disabled by default in v1.33+",
};

/** Kubernetes' warning spells one driver differently from its field. */
export const driversIn = (source: unknown, path: string, drivers: Advice): Warnings =>
  keysIn(source, drivers, (driver) => `${path}.${driver === "storageos" ? "storageOS" : driver}`);
