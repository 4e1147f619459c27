/** Objects of one resource as etcd stores them, whoever wrote them, and even while no API server runs. */
import { type Event, Event_EventType, type KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { StatusError } from "../../../base/proto/errors.ts";
import { prefixEnd } from "../../../base/proto/prefix-end.ts";
import type { Client } from "../../../etcd/client/index.ts";
import { decodeStored, type KubeObject } from "../../../kubernetes/schema/index.ts";

const CALL_MS = 5000;
const NAME_CHARS = 253;

export const textOf = (field: unknown): string => (typeof field === "string" ? field.slice(0, NAME_CHARS) : "");
export const countOf = (field: unknown): number => (Number.isSafeInteger(field) ? (field as number) : 0);

export interface StoredObjectsOptions<View> {
  readonly client: () => Client;
  /** the resource's path in a key, such as "minions" */
  readonly path: string;
  readonly kind: string;
  /** Further objects are left out. */
  readonly most: number;
  /** It may throw, because anybody can put anything at a key. */
  readonly viewOf: (object: KubeObject, kv: KeyValue) => View;
  readonly onChange: () => void;
  /** Called for each write that the watch sees. `before` is undefined for a creation, and `after` for a deletion. */
  readonly onWrite?: (before: View | undefined, after: View | undefined, revision: number) => void;
}

export class StoredObjects<View> {
  /** by key in etcd */
  private readonly stored = new Map<string, View>();
  /** undefined while the objects are not followed */
  private prefix: string | undefined;
  /** the events since the running read began */
  private sinceRead: Event[] | undefined;

  constructor(private readonly options: StoredObjectsOptions<View>) {}

  /** In the order of their keys. */
  get all(): View[] {
    return [...this.stored].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, view]) => view);
  }

  get count(): number {
    return this.stored.size;
  }

  get isFull(): boolean {
    return this.stored.size >= this.options.most;
  }

  /** Reads all objects. @param root the API servers' prefix in etcd */
  async read(root: string): Promise<void> {
    const { client, path, most, onChange } = this.options;
    const key = Buffer.from((this.prefix = `${root}/${path}/`));
    const events = (this.sinceRead = []);
    try {
      const request = { key, rangeEnd: prefixEnd(key), limit: most, serializable: true };
      const { kvs, header } = await client().range(request, { timeoutMs: CALL_MS });
      if (this.sinceRead !== events) return;
      this.sinceRead = undefined;
      this.stored.clear();
      for (const kv of kvs) this.put(kv);
      this.take(events.filter(({ kv }: Event) => kv!.modRevision > (header?.revision ?? 0)));
      onChange();
    } catch (error) {
      // the key follower asks for another read when a member serves again
      if (!(error instanceof StatusError)) throw error;
      if (this.sinceRead === events) this.sinceRead = undefined;
    }
  }

  /** Stops following the objects, until the next read. */
  forget(): void {
    this.prefix = this.sinceRead = undefined;
    this.stored.clear();
  }

  /** @param events of any keys */
  take(events: readonly Event[]): void {
    const { prefix } = this;
    const own = events.filter(
      ({ kv }) => prefix !== undefined && kv?.key.toString("utf8", 0, prefix.length) === prefix,
    );
    this.sinceRead?.push(...own);
    for (const { type, kv } of own) {
      const key = kv!.key.toString("utf8");
      const before = this.stored.get(key);
      if (type === Event_EventType.DELETE) this.stored.delete(key);
      else this.put(kv!);
      this.options.onWrite?.(before, this.stored.get(key), kv!.modRevision);
    }
    if (own.length > 0) this.options.onChange();
  }

  private put(kv: KeyValue): void {
    const key = kv.key.toString("utf8");
    const view = this.decode(key, kv);
    if (view === undefined) this.stored.delete(key);
    else if (this.stored.has(key) || !this.isFull) this.stored.set(key, view);
  }

  /** @returns undefined if the value is encrypted, or is not that object */
  private decode(key: string, kv: KeyValue): View | undefined {
    try {
      const object = decodeStored(kv.value);
      const path = [object.metadata.namespace, object.metadata.name].filter((part) => textOf(part) !== "").join("/");
      return object.kind === this.options.kind && key === this.prefix + path
        ? this.options.viewOf(object, kv)
        : undefined;
    } catch {
      return undefined;
    }
  }
}
