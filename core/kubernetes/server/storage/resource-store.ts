/**
 * Stores the objects of one resource: encodes and encrypts values, derives resourceVersion from the key's revision, and
 * retries updates on conflict (apiserver pkg/storage/etcd3/store.go, GuaranteedUpdate).
 */
import {
  alreadyExists,
  ApiError,
  expired,
  internal,
  internalError,
  notFound,
  tooLargeResourceVersion,
  writeTimeout,
} from "../api-error.ts";
import { type ContinueToken, continueToken } from "./continue-token.ts";
import { decodeFailure } from "./decode-failure.ts";
import type { Transformer } from "./encryption.ts";
import {
  endOf,
  type KeyEvent,
  type KeyValue,
  type KeyValueStore,
  StoreError,
  StoreTimeout,
} from "./key-value-store.ts";
import type { KubeObject } from "../../schema/index.ts";
import type { Kinds } from "../kinds.ts";
import type { ServedType } from "../served-type.ts";
import type { StorageMeters, StorageOperation } from "../metrics/storage-meters.ts";

export interface ObjectPage {
  readonly items: readonly KubeObject[];
  readonly revision: number;
  /** the last key of this page, if there are more */
  readonly last: string | undefined;
  readonly remaining: number;
}

export interface ObjectEvent {
  readonly type: "ADDED" | "MODIFIED" | "DELETED";
  readonly object: KubeObject;
  /** the previous object; undefined for ADDED */
  readonly previous: KubeObject | undefined;
  readonly revision: number;
}

export interface ObjectWatchListener {
  events(events: readonly ObjectEvent[]): void;
  progress(revision: number): void;
  failed(error: ApiError): void;
}

/** Returns the updated object, or the same object to skip the write. @throws ApiError */
export type Modify = (current: KubeObject) => KubeObject;

/** A successful update or delete. */
export interface StoredChange {
  readonly key: string;
  readonly revision: number;
  readonly before: KubeObject;
  /** undefined after a delete */
  readonly after: KubeObject | undefined;
}

export interface ResourceStoreOptions {
  readonly store: KeyValueStore;
  readonly type: ServedType;
  /** --etcd-prefix */
  readonly root: string;
  readonly kinds: Pick<Kinds, "encodeStored" | "decodeStored" | "keepUnknownFields">;
  readonly transformer: Transformer;
  /** the objects' TTL in seconds; 0 for none */
  readonly ttl: number;
  readonly meters: StorageMeters;
  readonly onChange?: (change: StoredChange) => void;
}

const RETRIES = 50;
const LIST_EXPIRED =
  "The provided continue parameter is too old to display a consistent list result. You can start a new list without the continue parameter, or use the continue token in this response to retrieve the remainder of the results. Continuing with the provided token results in an inconsistent list - objects that were created, modified, or deleted between the time the first chunk was returned and now may show up in the list.";
const WATCH_EXPIRED = "The resourceVersion for the provided watch is too old.";

export class ResourceStore {
  readonly type: ServedType;
  /** ends in "/" */
  readonly prefix: string;
  /** objects whose stored values use an old encryption provider or key */
  private readonly stale = new WeakSet<KubeObject>();
  /** the stored values of objects that were read singly, for the write that may follow */
  private readonly values = new WeakMap<KubeObject, Buffer>();

  constructor(private readonly options: ResourceStoreOptions) {
    this.type = options.type;
    this.prefix = `${options.root.replace(/\/$/, "")}/${options.type.storagePrefix}/`;
  }

  /** Whether an object must be written even if unchanged, to encrypt it with the current key. */
  isStale(object: KubeObject): boolean {
    return this.stale.has(object);
  }

  keyOf(namespace: string, name: string): string {
    return this.type.namespaced ? `${this.prefix}${namespace}/${name}` : `${this.prefix}${name}`;
  }

  async get(namespace: string, name: string): Promise<KubeObject | undefined> {
    const { found } = await this.ask("get", this.options.store.get(this.keyOf(namespace, name)));
    return found === undefined ? undefined : this.single(found);
  }

  /** etcd's current revision, by a linearizable read that returns no object. */
  async revision(): Promise<number> {
    return (await this.ask("get", this.options.store.get(this.prefix))).revision;
  }

  /** @param namespace "": all. @throws ApiError 410, 504 */
  async list(namespace: string, limit: number, revision: number, from?: ContinueToken): Promise<ObjectPage> {
    const prefix = this.type.namespaced && namespace !== "" ? `${this.prefix}${namespace}/` : this.prefix;
    // the key after the last one returned
    const start = from === undefined ? prefix : `${prefix}${from.start}`;
    const at = from === undefined ? revision : from.revision;
    const page = await this.ask("list", this.options.store.range(start, endOf(prefix), limit, at), at, from);
    const last = page.more && page.items.length > 0 ? page.items.at(-1)!.key.slice(prefix.length) : undefined;
    return {
      items: page.items.map((item) => this.object(item, true)),
      revision: at > 0 ? at : page.revision,
      last,
      remaining: Math.max(0, page.count - page.items.length),
    };
  }

  /** The object as a write would return it, for a dry run. */
  tried(object: KubeObject): KubeObject {
    const { resourceVersion } = object.metadata;
    const stored = this.decode(this.encode(object), 0);
    if (resourceVersion === undefined) delete stored.metadata.resourceVersion;
    else stored.metadata.resourceVersion = resourceVersion;
    return stored;
  }

  /** @throws ApiError 409 AlreadyExists */
  async create(object: KubeObject): Promise<KubeObject> {
    const { namespace = "", name = "" } = object.metadata;
    const key = this.keyOf(namespace, name);
    const bytes = this.encode(object);
    const written = await this.ask(
      "create",
      this.options.store.put(key, 0, this.options.transformer.seal(bytes, key), this.options.ttl),
    );
    if (!written.done) throw alreadyExists(this.type, name);
    return this.decode(bytes, written.revision);
  }

  /**
   * @param known the caller's copy of the stored object, which saves a read if it is current @throws ApiError 404, and
   * whatever `modify` throws for a freshly read object
   */
  async update(namespace: string, name: string, modify: Modify, known?: KubeObject): Promise<KubeObject> {
    const key = this.keyOf(namespace, name);
    let current = known !== undefined && this.values.has(known) ? known : undefined;
    let fresh = false;
    for (let attempt = 0; attempt < RETRIES; attempt++) {
      if (current === undefined) {
        current = await this.get(namespace, name);
        fresh = true;
      }
      if (current === undefined) throw notFound(this.type, name);
      const revision = Number(current.metadata.resourceVersion);
      let next: KubeObject;
      try {
        next = modify(structuredClone(current));
      } catch (error) {
        // a rejection based on a stale object does not count
        if (fresh) throw error;
        current = undefined;
        continue;
      }
      const bytes = this.encode(next);
      if (this.encode(current).equals(bytes)) {
        // skip the write if the object is unchanged, current, and encrypted with the current key
        if (!fresh) {
          current = undefined;
          continue;
        }
        if (!this.isStale(current)) return current;
      }
      const whole = this.options.kinds.keepUnknownFields(
        this.options.transformer.open(this.values.get(current)!, key),
        bytes,
      );
      const written = await this.ask(
        "update",
        this.options.store.put(key, revision, this.options.transformer.seal(whole, key), this.options.ttl),
      );
      if (written.done) {
        this.options.onChange?.({ key, revision: written.revision, before: current, after: next });
        return this.decode(bytes, written.revision);
      }
      current = written.current === undefined ? undefined : this.single(written.current);
      fresh = true;
      if (current === undefined) throw notFound(this.type, name);
    }
    throw internal(
      `${this.type.plural} "${name}" could not be updated in ${RETRIES} attempts: too many concurrent updates`,
    );
  }

  /** @param check receives the stored object and may throw @returns the deleted object @throws ApiError 404 */
  async delete(
    namespace: string,
    name: string,
    check: (current: KubeObject) => void,
    known?: KubeObject,
  ): Promise<KubeObject> {
    const key = this.keyOf(namespace, name);
    let current = known ?? (await this.get(namespace, name));
    for (;;) {
      if (current === undefined) throw notFound(this.type, name);
      check(current);
      const written = await this.ask(
        "delete",
        this.options.store.delete(key, Number(current.metadata.resourceVersion)),
      );
      if (written.done) {
        this.options.onChange?.({ key, revision: written.revision, before: current, after: undefined });
        return withRevision(current, written.revision);
      }
      current = written.current === undefined ? undefined : this.object(written.current);
    }
  }

  /** Events after that revision. An event that cannot be decoded ends the watch. */
  watch(namespace: string, name: string, after: number, listener: ObjectWatchListener): { cancel(): void } {
    const prefix = this.type.namespaced && namespace !== "" ? `${this.prefix}${namespace}/` : this.prefix;
    const key = name === "" ? "" : this.keyOf(namespace, name);
    const watcher = this.options.store.watch(prefix, after + 1, {
      events: (events) => {
        const seen: ObjectEvent[] = [];
        try {
          for (const event of events) if (key === "" || event.key === key) seen.push(this.event(event));
        } catch (error) {
          watcher.cancel();
          listener.failed(error instanceof ApiError ? error : internal((error as Error).message, { cause: error }));
          return;
        }
        listener.events(seen);
      },
      progress: (revision) => listener.progress(revision),
      failed: (error) =>
        listener.failed(
          error.code === "compacted" ? expired(WATCH_EXPIRED) : internal(error.message, { cause: error }),
        ),
    });
    return watcher;
  }

  askProgress(): void {
    this.options.store.askProgress(this.prefix);
  }

  private event(event: KeyEvent): ObjectEvent {
    const previous = event.previous === undefined ? undefined : this.object(event.previous);
    if (event.type === "put") {
      const object = this.object({ key: event.key, value: event.value, modRevision: event.revision });
      return {
        type: event.created ? "ADDED" : "MODIFIED",
        object,
        previous: event.created ? undefined : previous,
        revision: event.revision,
      };
    }
    if (previous === undefined)
      throw internal(
        `etcd event received with PrevKv=nil (key="${event.key}", modRevision=${event.revision}, type=DELETE)`,
      );
    return { type: "DELETED", object: withRevision(previous, event.revision), previous, revision: event.revision };
  }

  private encode(object: KubeObject): Buffer {
    const { resourceVersion: _, selfLink: __, ...metadata } = object.metadata;
    const bare = { ...object, metadata };
    return this.options.kinds.encodeStored(this.type.form?.toStored(bare) ?? bare);
  }

  /** A write returns the object as a read would, including the fields that are filled in on read. */
  private decode(bytes: Buffer, revision: number): KubeObject {
    const stored = this.options.kinds.decodeStored(bytes);
    return withRevision(this.type.form?.fromStored(stored) ?? stored, revision);
  }

  private single(found: KeyValue): KubeObject {
    const object = this.object(found);
    this.values.set(object, found.value);
    return object;
  }

  /** @param inList only a list's error names the key that cannot be decrypted */
  private object({ key, value, modRevision }: KeyValue, inList = false): KubeObject {
    const { transformer, meters } = this.options;
    let plain: Buffer;
    try {
      plain = transformer.open(value, key);
    } catch (error) {
      throw internalError(`${inList ? `unable to transform key "${key}": ` : ""}${(error as Error).message}`, {
        cause: error,
      });
    }
    try {
      const object = this.decode(plain, modRevision);
      if (transformer.isStale(value)) this.stale.add(object);
      return object;
    } catch (error) {
      meters.decodeFailed(this.type);
      throw internal(decodeFailure(plain, error as Error), { cause: error });
    }
  }

  private async ask<T>(operation: StorageOperation, call: Promise<T>, revision = 0, from?: ContinueToken): Promise<T> {
    const ended = this.options.meters.begin(operation, this.type);
    try {
      return await call;
    } catch (error) {
      if (!(error instanceof StoreError)) throw error;
      if (error.code === "compacted")
        throw from === undefined
          ? expired("The resourceVersion for the provided list is too old.")
          : expired(LIST_EXPIRED, continueToken(-1, from.start.replace(/\0$/, "")));
      if (error.code === "future") throw tooLargeResourceVersion(revision, await this.revision());
      throw error instanceof StoreTimeout ? writeTimeout({ cause: error }) : internal(error.message, { cause: error });
    } finally {
      ended();
    }
  }
}

/** Places resourceVersion after the identifying fields, where Kubernetes prints it. */
function withRevision(object: KubeObject, revision: number): KubeObject {
  const metadata: KubeObject["metadata"] = {};
  for (const field of ["name", "generateName", "namespace", "uid"] as const)
    if (object.metadata[field] !== undefined) metadata[field] = object.metadata[field];
  metadata.resourceVersion = "";
  return { ...object, metadata: Object.assign(metadata, object.metadata, { resourceVersion: String(revision) }) };
}
