/**
 * Get, list and watch for one resource, with Kubernetes' resourceVersion semantics (Kubernetes documentation, "API
 * concepts, resource versions"; apiserver pkg/storage/cacher). A consistent get reads from etcd. A consistent list
 * fetches only the current revision from etcd, and is served from the watch cache once that has caught up
 * (ConsistentListFromCache, since 1.31). Later pages and exact revisions come from the cache's snapshots, if it has them.
 */
import type { KubeObject } from "../../schema/index.ts";
import { ApiError, notFound, type Status, tooLargeResourceVersion } from "../api-error.ts";
import { continueToken } from "../storage/continue-token.ts";
import { EVERYTHING, type ListOptions, nameOf, selects } from "../http/list-options.ts";
import type { ObjectEvent, ObjectWatchListener, ResourceStore } from "../storage/resource-store.ts";
import { groupVersion } from "../served-type.ts";
import type { WatchCache } from "../storage/watch-cache.ts";

/** The annotation of the bookmark that follows a watch's initial events. */
export const INITIAL_EVENTS_END = "k8s.io/initial-events-end";

export interface ObjectList {
  readonly items: readonly KubeObject[];
  readonly resourceVersion: string;
  readonly continue: string;
  /** undefined if unknown, as with selectors */
  readonly remaining: number | undefined;
}

export interface WatchSink {
  event(type: "ADDED" | "MODIFIED" | "DELETED" | "BOOKMARK", object: KubeObject): void;
  /**
   * The last call to the listener. @param isSilent the cache is being filled again: the client is not told why its watch
   * has closed, and gets the error when it resumes
   */
  error(status: Status, isSilent?: boolean): void;
}

export class Reads {
  constructor(
    private readonly store: ResourceStore,
    /** undefined if this resource is never cached */
    private readonly cache: WatchCache | undefined,
    /** called when a read is served from the cache */
    private readonly onCacheRead: () => void,
    private readonly usesSnapshots: boolean,
  ) {}

  /** @throws ApiError */
  async get(namespace: string, name: string, resourceVersion = ""): Promise<KubeObject> {
    let found: KubeObject | undefined;
    if (resourceVersion !== "" && this.cache !== undefined) {
      await this.cache.upTo(Number(resourceVersion));
      this.onCacheRead();
      found = this.cache.get(namespace, name);
    } else found = await this.store.get(namespace, name);
    if (found === undefined) throw notFound(this.store.type, name);
    return found;
  }

  /** @throws ApiError */
  async list(namespace: string, options: ListOptions): Promise<ObjectList> {
    const { resourceVersion, match, limit, from } = options;
    const revision = Number(resourceVersion);
    const exact = match === "Exact" || (match === "" && limit > 0 && revision > 0);
    const { cache } = this;
    if (cache !== undefined && !exact && from === undefined) {
      if (resourceVersion !== "") await cache.upTo(revision);
      if (resourceVersion !== "" || (await cache.catchesUp(await this.store.revision())))
        return this.fromCache(
          cache.list(namespace),
          cache.seen,
          namespace,
          options,
          resourceVersion === "0" ? 0 : limit,
        );
    }
    const name = nameOf(options.fields);
    if (name !== "" && from === undefined && (namespace !== "" || !this.store.type.namespaced))
      return this.listOne(namespace, name, options, exact ? revision : 0);
    const past = from?.revision ?? (exact ? revision : 0);
    const snapshot = this.usesSnapshots && past > 0 ? await cache?.listAt(namespace, past) : undefined;
    if (snapshot !== undefined) {
      const rest = snapshot.filter((object) => this.keyWithin(namespace, object) >= (from?.start ?? ""));
      return this.fromCache(rest, past, namespace, options, limit);
    }
    return this.pages(namespace, options, exact ? revision : 0);
  }

  /**
   * Reads from etcd, bypassing the cache, for the server's own decisions, such as which addresses are free. @throws
   * ApiError
   */
  async stored(namespace: string): Promise<readonly KubeObject[]> {
    return (await this.pages(namespace, EVERYTHING, 0)).items;
  }

  /** @returns a function that cancels the watch */
  async watch(namespace: string, options: ListOptions, sink: WatchSink): Promise<() => void> {
    const { resourceVersion, initialEvents } = options;
    const state = resourceVersion === "" || resourceVersion === "0" || initialEvents;
    let after = Number(resourceVersion);
    let at = after;
    if (state) {
      const list = await this.state(namespace, options);
      for (const object of list.items) sink.event("ADDED", object);
      at = Number(list.resourceVersion);
      after = at;
      if (initialEvents) sink.event("BOOKMARK", this.bookmark(at, { [INITIAL_EVENTS_END]: "true" }));
    } else await this.cache?.upTo(0);
    const reported = { revision: after };
    const listener: ObjectWatchListener = {
      events: (events) => {
        for (const event of events) {
          // a client that is ahead of the store gets no events until the store catches up
          if (event.revision <= after) continue;
          reported.revision = event.revision;
          report(event, namespace, options, sink);
        }
      },
      progress: (revision) => {
        if (options.bookmarks && revision > reported.revision)
          sink.event("BOOKMARK", this.bookmark((reported.revision = revision), undefined));
      },
      failed: (error) => sink.error(error.status, this.cache !== undefined && error.code === 410),
    };
    try {
      const watcher =
        this.cache === undefined
          ? this.store.watch(namespace, nameOf(options.fields), after, listener)
          : this.cache.watch(after, listener);
      return () => watcher.cancel();
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      sink.error(error.status);
      return () => undefined;
    }
  }

  private async state(namespace: string, options: ListOptions): Promise<ObjectList> {
    const { cache } = this;
    if (cache === undefined) return this.pages(namespace, { ...options, limit: 0, from: undefined }, 0);
    let revision = Number(options.resourceVersion);
    // a streaming list without a resourceVersion is as consistent as a list from etcd
    if (options.initialEvents && options.resourceVersion === "") revision = await this.store.revision();
    await cache.upTo(revision);
    return this.fromCache(cache.list(namespace), cache.seen, namespace, options, 0);
  }

  /** The first page of `all`, the cached objects at that revision. */
  private fromCache(
    all: readonly KubeObject[],
    revision: number,
    namespace: string,
    options: ListOptions,
    limit: number,
  ): ObjectList {
    this.onCacheRead();
    const selected = all.filter((object) => selects(options, object));
    const items = limit > 0 ? selected.slice(0, limit) : selected;
    const list = { items, resourceVersion: String(revision), continue: "", remaining: undefined };
    if (limit === 0 || items.length < limit || items.at(-1) === all.at(-1)) return list;
    const remaining = selectsAll(options) ? all.length - limit : undefined;
    return { ...list, continue: continueToken(revision, this.keyWithin(namespace, items.at(-1)!)), remaining };
  }

  /** An object's key without the prefix of the list. */
  private keyWithin(namespace: string, { metadata }: KubeObject): string {
    return this.store.type.namespaced && namespace === ""
      ? `${metadata.namespace ?? ""}/${metadata.name ?? ""}`
      : (metadata.name ?? "");
  }

  private async listOne(namespace: string, name: string, options: ListOptions, revision: number): Promise<ObjectList> {
    if (revision > 0) return this.pages(namespace, options, revision);
    const page = await this.store.list(namespace, 1, 0);
    const object = await this.store.get(namespace, name);
    const at = Math.max(page.revision, Number(object?.metadata.resourceVersion ?? 0));
    return {
      items: object !== undefined && selects(options, object) ? [object] : [],
      resourceVersion: String(at),
      continue: "",
      remaining: undefined,
    };
  }

  /** Reads pages from etcd until enough objects match to fill the limit. */
  private async pages(namespace: string, options: ListOptions, revision: number): Promise<ObjectList> {
    const { limit } = options;
    const items: KubeObject[] = [];
    let from = options.from;
    for (;;) {
      const page = await this.store.list(namespace, limit, revision, from);
      if (Number(options.resourceVersion) > page.revision)
        throw tooLargeResourceVersion(Number(options.resourceVersion), page.revision);
      const at = from !== undefined && from.revision > 0 ? from.revision : page.revision;
      for (const [index, item] of page.items.entries()) {
        if (!selects(options, item)) continue;
        items.push(item);
        if (items.length !== limit || index === page.items.length - 1) continue;
        return {
          items,
          resourceVersion: String(at),
          continue: continueToken(at, this.keyWithin(namespace, item)),
          remaining: undefined,
        };
      }
      if (page.last === undefined) return { items, resourceVersion: String(at), continue: "", remaining: undefined };
      if (limit > 0 && items.length >= limit) {
        return {
          items,
          resourceVersion: String(at),
          continue: continueToken(at, page.last),
          remaining: selectsAll(options) ? page.remaining : undefined,
        };
      }
      from = { revision: at, start: `${page.last}\0` };
    }
  }

  private bookmark(revision: number, annotations: Record<string, string> | undefined): KubeObject {
    const { type } = this.store;
    return {
      kind: type.kind,
      apiVersion: groupVersion(type),
      metadata: {
        resourceVersion: String(revision),
        ...(annotations === undefined ? {} : { annotations }),
      },
    };
  }
}

function selectsAll({ labels, fields }: ListOptions): boolean {
  return labels.length === 0 && fields.length === 0;
}

/** Translates an event for a watcher with this selector: an object may enter or leave the selection. */
function report(event: ObjectEvent, namespace: string, options: ListOptions, sink: WatchSink): void {
  if (namespace !== "" && event.object.metadata.namespace !== namespace) return;
  const now = event.type !== "DELETED" && selects(options, event.object);
  const before = event.previous !== undefined && selects(options, event.previous);
  if (now) sink.event(before ? "MODIFIED" : "ADDED", event.object);
  else if (before) {
    // the previous object, with the revision at which it left
    const gone = {
      ...event.previous!,
      metadata: { ...event.previous!.metadata, resourceVersion: String(event.revision) },
    };
    sink.event("DELETED", gone);
  }
}
