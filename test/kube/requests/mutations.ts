/** Mutations of a manifest in which one field is omitted, empty, duplicated or mistyped. */
import { isPlainObject, sameJson } from "../../../core/kubernetes/server/objects/kube-object.ts";
import type { Manifest } from "./api-request.ts";

export interface Mutation {
  /** `Service spec.ports[0].port = -1` */
  readonly what: string;
  readonly object: Manifest;
}

/** Mutations that the two servers handle differently, and why. */
export const KNOWN_CREATE_DIFFERENCES: readonly (readonly [what: RegExp, why: string])[] = [
  [
    /(protocol|volumeMode|scope|(failure|match|reinvocation)Policy) = ""$/,
    "ours takes an empty text for one that is left out, and fills in the default",
  ],
  [
    /^CustomResourceDefinition spec(\.names(\.kind)?|\.versions(\[0\](\.name|\.storage)?)?)? /,
    "Kubernetes also names what follows from the slip",
  ],
  [/^(Job|Pod) metadata\.name = "Not/, "Kubernetes also names what is called after the object"],
  [
    /^LimitRange (metadata\.name|spec\.limits\[0\]\.min\.cpu = 1)/,
    "ours asks for a name, and does not compare a ratio with its bounds",
  ],
  [/^CertificateSigningRequest spec /, "ours reads the request once the other fields are right"],
  [
    /clientConfig\.service\.name(space)? (left out|= "")/,
    "Kubernetes asks for the name where the namespace is missing, and the other way round",
  ],
  [/matchConditions\[0\]\.expression = "./, "ours compiles a condition when it is first needed"],
  [
    /^PersistentVolume spec\.nodeAffinity.*values\[0\] = "Not/,
    "ours accepts node selector values that are not label values",
  ],
  [/^Service spec\.ports = \[\{/, "ours gives out ports of nodes before it looks at the rules"],
  [
    /^StorageClass allowedTopologies\[0\](\.matchLabelExpressions)? (left out|= (null|\{\}|\[\])$)/,
    "Kubernetes calls an empty term a duplicate",
  ],
];

/** Further differences, for updates of an existing object. */
export const KNOWN_UPDATE_DIFFERENCES: typeof KNOWN_CREATE_DIFFERENCES = [
  [/^(Event|CSINode) /, "ours lets all fields of these change: only programs write them"],
  [
    /^CustomResourceDefinition .*properties\.\w+ = null/,
    "a merge patch leaves a null in a list, and ours takes that for a field without a type",
  ],
];

const LEFT_OUT = undefined;

function inPlaceOf(value: unknown): unknown[] {
  if (typeof value === "string") return [LEFT_OUT, "", "Not so!", value.toLowerCase(), 1];
  if (typeof value === "number") return [LEFT_OUT, 0, -1, 70_000, String(value)];
  if (typeof value === "boolean") return [LEFT_OUT, !value];
  if (Array.isArray(value)) return [LEFT_OUT, [], [...(value as unknown[]), value[0]], value[0]];
  return [LEFT_OUT, null, {}];
}

/** @returns for each mutation, the changed path, its new value and the whole object */
function* changed(value: unknown): Generator<readonly [path: string, to: unknown, whole: unknown]> {
  if (typeof value !== "object" || value === null) return;
  for (const [key, inner] of Object.entries(value) as [string, unknown][]) {
    const step = Array.isArray(value) ? `[${key}]` : `.${key}`;
    const having = (other: unknown): unknown =>
      Array.isArray(value)
        ? value.flatMap((one: unknown, at) => (String(at) !== key ? [one] : other === LEFT_OUT ? [] : [other]))
        : { ...value, [key]: other };
    for (const other of inPlaceOf(inner))
      if (JSON.stringify(other) !== JSON.stringify(inner)) yield [step, other, having(other)];
    for (const [path, to, whole] of changed(inner)) yield [step + path, to, having(whole)];
  }
}

/** All mutations except those of the type and namespace, which determine the request path. */
export function mutationsOf(object: Manifest): Mutation[] {
  return [...changed(object)]
    .filter(([path]) => !/^\.(apiVersion|kind|metadata|metadata\.namespace)$/.test(path))
    .map(([path, to, whole]) => ({
      what: `${object.kind} ${path.slice(1)} ${to === LEFT_OUT ? "left out" : `= ${JSON.stringify(to).slice(0, 40)}`}`,
      object: whole as Manifest,
    }));
}

/** The merge patch from `before` to `after`. */
export function patchBetween(before: unknown, after: unknown): unknown {
  if (!isPlainObject(before) || !isPlainObject(after)) return after ?? null;
  const names = Object.keys({ ...before, ...after }).filter((name) => !sameJson(before[name], after[name]));
  return Object.fromEntries(names.map((name) => [name, patchBetween(before[name], after[name])]));
}
