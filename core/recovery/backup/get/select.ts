/** Reads objects one at a time, applies selectors, and records what cannot be read. */
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { type ListOptions, selects } from "../../../kubernetes/server/http/list-options.ts";
import { parseLabelSelector } from "../../../kubernetes/server/objects/selector-text.ts";
import { matchesFields, parseFieldSelector } from "../../../kubernetes/server/objects/selectors.ts";
import { ApiError } from "../../../kubernetes/server/api-error.ts";
import { fieldsOf } from "../../../kubernetes/server/served-type.ts";
import type { FieldFilter } from "../../../kubernetes/upstream/index.ts";
import { BackupError } from "../../etcd-files/index.ts";
import { encryptionOf } from "../objects/keyring.ts";
import type { ObjectEntry, ObjectStore } from "../objects/object-store.ts";
import type { ReadProblems } from "./read-problems.ts";
import type { BackupType } from "./served-type.ts";

export type Selectors = Pick<ListOptions, "labels" | "fields">;

export interface Selected {
  readonly entry: ObjectEntry;
  /** of an unreadable object, only what its key says: its type, namespace and name */
  readonly object: KubeObject;
  /** why it cannot be read */
  readonly unreadable?: "encrypted" | "undecodable" | "unknown";
}

/** @param type undefined if there is no field selector @throws BackupError */
export function parseSelectors(type: BackupType | undefined, labels: string, fields: string): Selectors {
  try {
    return {
      labels: parseLabelSelector(labels),
      fields: type === undefined ? [] : parseFieldSelector(fields, fieldsOf(type)),
    };
  } catch (error) {
    throw error instanceof ApiError ? new BackupError("invalid", `the selector is not valid: ${error.message}`) : error;
  }
}

export class ObjectSelector {
  private readonly keyFields: Selectors["fields"];
  /** whether the key alone decides what matches */
  readonly byKeyOnly: boolean;

  constructor(
    private readonly objects: ObjectStore,
    private readonly type: BackupType,
    private readonly selectors: Selectors,
    private readonly problems: ReadProblems,
    private readonly needs?: FieldFilter,
  ) {
    this.keyFields = selectors.fields.filter(({ path }) => path === "metadata.name" || path === "metadata.namespace");
    this.byKeyOnly = selectors.labels.length === 0 && this.keyFields.length === selectors.fields.length;
  }

  /** Whether it can match, as far as its key says. */
  matchesKey(entry: ObjectEntry): boolean {
    return this.keyFields.length === 0 || matchesFields(this.keyFields, this.placeholder(entry));
  }

  /** @returns undefined if it does not match, or cannot be compared with the selectors because it is unreadable */
  select(entry: ObjectEntry): Selected | undefined {
    if (!this.matchesKey(entry)) return undefined;
    const { objects, type, problems } = this;
    const resource = type.resource.name;
    const name = entry.namespace === "" ? entry.name : `${entry.namespace}/${entry.name}`;
    const reading = objects.read(entry.record, type.apiVersion || undefined, this.needs);
    if (reading.object === undefined) {
      const { reason, problem } = reading;
      const needsKeys =
        reason === "encrypted" &&
        objects.keyring.config === undefined &&
        encryptionOf(entry.record.encoding).provider !== "kms";
      const state = this.byKeyOnly ? problem : `left out because the selector cannot be applied: ${problem}`;
      if (reason === "unknown") problems.addUnknown(resource, name, problem);
      else
        problems.addUnreadable(
          resource,
          name,
          needsKeys ? `${state} (--encryption-config FILE, or for K3s and RKE2 --token-file FILE)` : state,
        );
      return this.byKeyOnly ? { entry, object: this.placeholder(entry), unreadable: reason } : undefined;
    }
    const { object, undecoded } = reading;
    if (!selects(this.selectors, object)) return undefined;
    if (undecoded.length > 0) problems.addUndecoded(resource, name, undecoded);
    if (type.apiVersion !== "" && object.apiVersion !== type.apiVersion)
      problems.add(resource, name, `shown as stored, in ${object.apiVersion}, not converted to ${type.apiVersion}`);
    return { entry, object };
  }

  private placeholder({ namespace, name, record }: ObjectEntry): KubeObject {
    const metadata = { name, ...(namespace !== "" && { namespace }), resourceVersion: String(record.revision) };
    return { apiVersion: this.type.apiVersion, kind: this.type.kind, metadata };
  }
}
