/**
 * Converts a built-in object from its stored version to a served one, by way of its kind's preferred version. Versions
 * that are not named in this directory differ from the preferred one only in which empty fields they print.
 */
import type { KubeObject } from "../../schema/object.ts";
import { complete } from "../../schema/read.ts";
import { EVENT_FORM } from "../../server/conversion/event-form.ts";
import { labelJob, nameClaims } from "../../server/conversion/filled-forms.ts";
import type { ClusterApis } from "../cluster-apis.ts";
import { kindVersions } from "../kinds.ts";
import type { UpstreamResource } from "../resources.ts";
import { typesOf, upstreamMessage } from "../types.ts";
import { AUTOSCALERS } from "./autoscalers.ts";
import { DEVICES } from "./devices.ts";
import { fits } from "./fits.ts";
import { OLD_VERSIONS } from "./old-versions.ts";
import { type Conversion, type Conversions, objectsAt } from "./step.ts";

const EVENT: Conversion = { up: (event) => EVENT_FORM.toStored(event), down: (event) => EVENT_FORM.fromStored(event) };

const CONVERSIONS: Conversions = {
  ...AUTOSCALERS,
  ...DEVICES,
  ...OLD_VERSIONS,
  "events.k8s.io/v1 Event": EVENT,
  "events.k8s.io/v1beta1 Event": EVENT,
};

/** Versions, as "apiVersion kind", whose design differs from the preferred one's. They are served only as stored. */
const UNCONVERTED = [
  /^autoscaling\/v2beta1 /,
  /^(node|rbac\.authorization|storagemigration)\.k8s\.io\/v1alpha1 /,
  /^resource\.k8s\.io\/v1alpha[12] Resource(Claim|ClaimTemplate|Slice)$/,
];

const defaultPhase =
  (phase: string) =>
  (object: KubeObject): void => {
    for (const status of objectsAt(object, "status")) status["phase"] ??= phase;
  };

/**
 * The fields that the API server of every release adds on read, by "apiVersion kind". Its other defaults are stored
 * with each write.
 */
const FILLED_IN: Readonly<Record<string, (object: KubeObject) => void>> = {
  "apps/v1 StatefulSet": nameClaims,
  "batch/v1 Job": labelJob,
  "v1 PersistentVolume": defaultPhase("Pending"),
  "v1 PersistentVolumeClaim": defaultPhase("Pending"),
};

/** Always stored as JSON, and in a version that is never served, so they must convert even with unknown fields. */
const ALWAYS_JSON = ["CustomResourceDefinition", "APIService"];

function isConvertible(kind: string, from: string, to: string): boolean {
  if (from === to) return true;
  const versions = kindVersions().get(kind) ?? [];
  const converts = (apiVersion: string): boolean =>
    versions.some((one) => one.apiVersion === apiVersion) &&
    !UNCONVERTED.some((pattern) => pattern.test(`${apiVersion} ${kind}`));
  const target = CONVERSIONS[`${to} ${kind}`];
  return converts(from) && converts(to) && (target === undefined || target.down !== undefined);
}

/**
 * The apiVersions of `resource` in which an object that is stored as `stored` can be served, the preferred one first.
 * @param cluster limits them to those that its own API server served. By default they are the stable ones.
 */
export function servedVersions(resource: UpstreamResource, stored: string, cluster?: ClusterApis): readonly string[] {
  const { kind, group } = resource;
  const possible = (kindVersions().get(kind) ?? []).filter(
    (one) => one.group === group && isConvertible(kind, stored, one.apiVersion),
  );
  const { release = 0, apiVersions } = cluster ?? {};
  const registered = possible.filter(({ apiVersion, removed }) => apiVersions?.has(apiVersion) && removed > release);
  // A kind can join a group version later: ServiceCIDR came to networking.k8s.io/v1 in 1.33.
  const certain = registered.filter(({ apiVersion, since }) => apiVersion === stored || since <= release);
  const best = [certain, registered, possible.filter(({ stable }) => stable)].find(({ length }) => length > 0);
  return best?.map(({ apiVersion }) => apiVersion) ?? [stored];
}

function converted(stored: KubeObject, apiVersion: string, cluster: ClusterApis | undefined): KubeObject | undefined {
  const { kind } = stored;
  if (!isConvertible(kind, stored.apiVersion, apiVersion)) return undefined;
  const [from, to] = [CONVERSIONS[`${stored.apiVersion} ${kind}`], CONVERSIONS[`${apiVersion} ${kind}`]];
  if (ALWAYS_JSON.includes(kind)) return { ...(from?.up(stored) ?? stored), apiVersion };
  // If the result does not fit, the caller falls back on the stored object.
  let object = structuredClone(stored);
  object = from?.up(object) ?? object;
  object = to?.down?.(object, cluster?.release ?? Infinity) ?? object;
  const message = upstreamMessage(apiVersion, kind)!;
  if (!fits(message, object)) return undefined;
  return { kind, apiVersion, metadata: {}, ...complete(message, object, typesOf(cluster?.release)) };
}

/**
 * A decoded built-in object as the API server returns it in that apiVersion, with the fields that it fills in on every
 * read. It may change its argument.
 * @returns undefined, with the argument unchanged, if there is no conversion to that version that keeps every field
 */
export function asServed(object: KubeObject, apiVersion: string, cluster?: ClusterApis): KubeObject | undefined {
  const served = object.apiVersion === apiVersion ? object : converted(object, apiVersion, cluster);
  if (served !== undefined) FILLED_IN[`${apiVersion} ${served.kind}`]?.(served);
  return served;
}
