/** The Kubernetes objects of a backup, at any revision of its history. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import { isUnavailable, type Unavailable } from "../../findings/index.ts";
import { applyDefaults, DecodeError, type KubeObject, schemaOfCrd } from "../../../kubernetes/schema/index.ts";
import { at, isPlainObject, listAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { typeName } from "../../../kubernetes/server/served-type.ts";
import {
  asServed,
  type ClusterApis,
  clusterApis,
  decodeUpstream,
  decompress,
  type FieldFilter,
  upstreamResources,
} from "../../../kubernetes/upstream/index.ts";
import {
  type BackupDatabase,
  BackupError,
  type ClusterKeys,
  isEncrypted,
  isUnknown,
  type StoredRecord,
  UNKNOWN,
} from "../../etcd-files/index.ts";
import type { Keyring } from "./keyring.ts";
import {
  type BackupResource,
  builtInResource,
  customResource,
  DEFINITIONS,
  isNamed,
  unknownResource,
} from "./resources.ts";

/** How many objects are tried to find the stored version of a resource. */
const SAMPLES_MAX = 5;

export interface ObjectEntry extends BackupObjectName {
  /** the value to read: for a deleted object, its last one */
  readonly record: StoredRecord;
  /** the revision of its deletion; 0 if it exists */
  readonly deletedAt: number;
}

export interface ListOptions {
  /** undefined: all */
  readonly namespace?: string | undefined;
  readonly name?: string | undefined;
  /** undefined: the newest */
  readonly revision?: number | undefined;
  /** Deleted objects are those that no longer exist, and whose last value is in the history. Default: "existing". */
  readonly show?: "existing" | "deleted" | "all" | undefined;
}

export type Reading =
  /** `undecoded`: the fields that are missing from `object`, which must be reported to the user */
  | { readonly object: KubeObject; readonly undecoded: readonly string[] }
  /** `problem` continues the sentence "<object> is ...", and never quotes the value */
  | { readonly object: undefined; readonly reason: "encrypted" | "undecodable" | "unknown"; readonly problem: string };

export class ObjectStore {
  private grouped: Map<string, string[]> | undefined;
  private found: { readonly cluster: ClusterApis | undefined } | undefined;
  private readonly described = new Map<string, BackupResource | undefined>();

  constructor(
    private readonly database: BackupDatabase,
    readonly layout: ClusterKeys,
    readonly keyring: Keyring,
  ) {}

  /** The names of the resources that have keys, deleted ones too. The name "" has the keys that are not objects. */
  get storedResources(): readonly string[] {
    return [...this.keysByResource().keys()].sort();
  }

  /** All resources, even those without objects, the built-in ones first. It decodes every CustomResourceDefinition. */
  resources(): BackupResource[] {
    const definitions = this.list(DEFINITIONS).map(({ name }) => name);
    const names = new Set([...upstreamResources().map(typeName), ...definitions, ...this.storedResources]);
    return [...names].flatMap((name) => this.resource(name) ?? []);
  }

  /** @param name exact, such as "deployments.apps" */
  resource(name: string): BackupResource | undefined {
    if (!this.described.has(name)) this.described.set(name, name === "" ? undefined : this.describe(name));
    return this.described.get(name);
  }

  /** @param text as typed for kubectl, such as "deploy" or "Deployment.v1.apps" */
  findResource(text: string): BackupResource | undefined {
    const builtIn = upstreamResources().find((one) => isNamed(builtInResource(one, "", undefined), text));
    if (builtIn !== undefined && this.keysByResource().has(typeName(builtIn))) return this.resource(typeName(builtIn));
    // A custom resource with objects is meant rather than a built-in one of a later Kubernetes.
    const matches = this.resources().filter((resource) => isNamed(resource, text));
    return matches.find(({ storedAs }) => this.keysByResource().has(storedAs)) ?? matches[0];
  }

  /**
   * In key order, as the API server lists them. Nothing is decoded.
   * @param resource a name; "" lists the keys that are not objects
   * @throws BackupError for a revision outside the history
   */
  list(resource: string, options: ListOptions = {}): ObjectEntry[] {
    const { namespace, name, revision, show = "existing" } = options;
    if (revision !== undefined) this.checkRevision(revision);
    const keys = this.keysByResource().get(resource === "events.events.k8s.io" ? "events" : resource) ?? [];
    const entries: ObjectEntry[] = [];
    for (const key of keys) {
      if (name !== undefined && !key.endsWith(name)) continue;
      const entry = this.entry(key, revision);
      if (entry === undefined || show === (entry.deletedAt > 0 ? "existing" : "deleted")) continue;
      if ((namespace ?? entry.namespace) === entry.namespace && (name ?? entry.name) === entry.name)
        entries.push(entry);
    }
    return entries.sort((a, b) => (a.key < b.key ? -1 : 1));
  }

  /** @returns undefined if the key has no value at or before that revision */
  entry(key: string, revision?: number): ObjectEntry | undefined {
    const { records } = this.database;
    const last = records.at(key, revision);
    const record = last?.deleted === true ? records.at(key, last.revision - 1) : last;
    if (record === undefined || record.deleted) return undefined;
    const { resource, namespace, name } = this.layout.locate(key);
    return { key, resource, namespace, name, record, deletedAt: record === last ? 0 : last!.revision };
  }

  /** @throws BackupError */
  checkRevision(revision: number): void {
    const { compactRevision } = this.database.metadata;
    const newest = this.database.revision;
    if (revision >= compactRevision && revision <= newest) return;
    const why = revision > newest ? "is later than this backup" : "has been compacted";
    const range = `${Math.max(1, compactRevision)} to ${newest}`;
    throw new BackupError("not-found", `revision ${revision} ${why}: it has revisions ${range}`);
  }

  /** @returns the decrypted and decompressed value, or why it is not known or cannot be decrypted */
  plainValue(record: StoredRecord): Buffer | Unavailable {
    if (isUnknown(record)) return { unavailable: this.whyUnknown(record) };
    const value = this.database.value(record);
    const plain = isEncrypted(record) ? this.keyring.decrypt(record.key, record.encoding, value) : value;
    try {
      return isUnavailable(plain) ? plain : decompress(plain);
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error;
      // It is shown as stored, and `readStored` says what is wrong with it.
      return plain;
    }
  }

  /** The object in the version in which it is stored, without a resourceVersion. */
  readStored(record: StoredRecord, needs?: FieldFilter): Reading {
    const value = this.plainValue(record);
    if (isUnavailable(value))
      return { object: undefined, reason: isUnknown(record) ? "unknown" : "encrypted", problem: value.unavailable };
    try {
      return decodeUpstream(value, this.cluster, needs);
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error;
      // What was found is left out, because it may be part of a Secret.
      const problem = `not decodable: expected ${error.expected} at byte ${error.offset}`;
      return { object: undefined, reason: "undecodable", problem };
    }
  }

  /**
   * The object as the API server returns it, with the values of a Secret. Each call returns a new object.
   * @param apiVersion by default its resource's preferred one. Without a conversion, it keeps its stored version.
   * @param needs other fields may be missing from it
   */
  read(record: StoredRecord, apiVersion?: string, needs?: FieldFilter): Reading {
    const reading = this.readStored(record, needs);
    if (reading.object === undefined) return reading;
    const resource = this.resource(this.layout.locate(record.key).resource);
    const wanted = apiVersion ?? resource?.apiVersions[0] ?? reading.object.apiVersion;
    const object =
      resource?.definition === undefined
        ? (asServed(reading.object, wanted, this.cluster) ?? reading.object)
        : servedCustomObject(reading.object, resource.definition, wanted);
    object.metadata.resourceVersion = String(record.revision);
    return { object, undecoded: reading.undecoded };
  }

  private whyUnknown({ key, revision, encoding }: StoredRecord): string {
    if (revision > Math.max(1, this.database.metadata.compactRevision))
      return `unknown, because the WAL lacks writes from revision ${revision} on; another copy may have them`;
    let replacedAt = 0;
    for (const later of this.database.records.history(key)) if (later.revision > revision) replacedAt = later.revision;
    const snapshots = `any snapshot with a revision from ${revision} to ${replacedAt - 1}`;
    return encoding === UNKNOWN
      ? `unknown, because it was last written before the history begins; ${snapshots} has it`
      : `unknown, and may not have existed; ${snapshots} shows that`;
  }

  private get cluster(): ClusterApis | undefined {
    this.found ??= { cluster: clusterApis(this.list("apiservices.apiregistration.k8s.io").map(({ name }) => name)) };
    return this.found.cluster;
  }

  private keysByResource(): Map<string, string[]> {
    if (this.grouped !== undefined) return this.grouped;
    const grouped = new Map<string, string[]>();
    for (const key of this.database.records.keys) {
      const { resource } = this.layout.locate(key);
      if (grouped.get(resource)?.push(key) === undefined) grouped.set(resource, [key]);
    }
    return (this.grouped = grouped);
  }

  private describe(name: string): BackupResource | undefined {
    const all = upstreamResources();
    const builtIn = all.find((one) => typeName(one) === name);
    if (builtIn !== undefined) {
      const storedAs = typeName(all.find(({ storagePrefix }) => storagePrefix === builtIn.storagePrefix)!);
      return builtInResource(builtIn, storedAs, this.sample(storedAs), this.cluster);
    }
    const [defined] = this.list(DEFINITIONS, { name, show: "all" });
    const definition = defined && this.read(defined.record).object;
    if (definition !== undefined) return customResource(name, definition);
    const [key] = this.keysByResource().get(name) ?? [];
    if (key === undefined) return undefined;
    return unknownResource(name, this.layout.locate(key).namespace !== "", this.sample(name));
  }

  /** One of the resource's newest objects. */
  private sample(resource: string): KubeObject | undefined {
    for (const key of (this.keysByResource().get(resource) ?? []).slice(-SAMPLES_MAX).reverse()) {
      const entry = this.entry(key);
      const object = entry && this.readStored(entry.record).object;
      if (object !== undefined) return object;
    }
    return undefined;
  }
}

/** The API server applies the defaults of the stored version on every read, and then converts. */
function servedCustomObject(object: KubeObject, definition: KubeObject, apiVersion: string): KubeObject {
  const stored = listAt(definition, "spec.versions").find((one) =>
    object.apiVersion.endsWith(`/${String(at(one, "name"))}`),
  );
  const schema = at(stored, "schema.openAPIV3Schema");
  if (isPlainObject(schema)) applyDefaults(object, schemaOfCrd(schema));
  return at(definition, "spec.conversion.strategy") === "Webhook" ? object : { ...object, apiVersion };
}
