/** Reads what a real API server has stored, of any built-in kind and version. */
import { decodeStored, type KubeObject, RESOURCES, unknownFields } from "../schema/index.ts";
import { BUILT_IN, groupVersion } from "../server/served-type.ts";

/** A built-in resource that is stored in etcd. */
export interface UpstreamResource {
  /** "" for the core group */
  readonly group: string;
  readonly kind: string;
  readonly plural: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly namespaced: boolean;
  /** below the cluster's prefix: "deployments", "services/specs", "minions" */
  readonly storagePrefix: string;
  /** the apiVersions in the newest Kubernetes, the preferred one first */
  readonly apiVersions: readonly string[];
}

export interface DecodedValue {
  /** in the version in which it is stored */
  readonly object: KubeObject;
  /** the fields that are not in `object`, by path and number; of a kind that is not known, all but its metadata */
  readonly undecoded: readonly string[];
}

/** Of resources that share a storage prefix, as the two groups of Events do, the one that is stored comes first. */
export function upstreamResources(): readonly UpstreamResource[] {
  const stored = RESOURCES.filter(({ storagePrefix }) => storagePrefix !== "");
  const same = (type: (typeof stored)[number]) =>
    stored.filter(({ group, plural }) => group === type.group && plural === type.plural);
  return stored
    .filter((type) => same(type)[0] === type)
    .map((type) => ({ ...type, apiVersions: same(type).map(groupVersion) }));
}

/** Decodes protobuf, JSON or CBOR. @throws DecodeError */
export function decodeUpstream(value: Buffer): DecodedValue {
  return { object: decodeStored(value), undecoded: unknownFields(value) };
}

/** The apiVersions of `resource` in which an object that is stored as `stored` can be served, the preferred one first. */
export function servedVersions(resource: UpstreamResource, stored: string): readonly string[] {
  return resource.apiVersions.length > 0 ? resource.apiVersions : [stored];
}

/**
 * A decoded built-in object as the API server returns it in that apiVersion, with the fields that it fills in on every
 * read. It may change its argument.
 * @returns undefined if there is no conversion to that version
 */
export function asServed(object: KubeObject, apiVersion: string): KubeObject | undefined {
  const type = BUILT_IN.find((one) => one.kind === object.kind && groupVersion(one) === apiVersion);
  return type?.form?.fromStored(object) ?? (object.apiVersion === apiVersion ? object : undefined);
}
