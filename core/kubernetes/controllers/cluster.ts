/**
 * The controllers' view of the cluster: a watch-fed cache per resource, and methods to write. Controllers reconcile
 * against the whole cache. After a write, the next sync waits until the cache has caught up with it.
 */
import { KUBERNETES_VERSION } from "../../base/platform/kubernetes-versions.ts";
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { ComponentChannel, ComponentFact } from "../../base/probe/component-channel.ts";
import { type KubeObject, RESOURCES } from "../schema/index.ts";
import { ApiError } from "../server/api-error.ts";
import { type DeleteOptions, PLAIN_DELETE } from "../server/http/delete-options.ts";
import { type JsonMap, textAt, timeText } from "../server/objects/kube-object.ts";
import type { Modify } from "../server/storage/resource-store.ts";
import type { ApiAccess, Fields } from "./api-access.ts";
import { type Labels, ObjectCache } from "./object-cache.ts";
import type { Relevance, WatchEvent } from "./stepping/relevance.ts";
import { type Comparison, Stepper, type Write } from "./stepping/stepper.ts";
import { SyncLoop } from "./sync-loop.ts";

/** The resources that controllers watch, some with a field selector. */
export const CACHED_RESOURCES = {
  namespaces: {},
  nodes: {},
  pods: {},
  services: {},
  endpoints: {},
  serviceaccounts: {},
  configmaps: { "metadata.name": "kube-root-ca.crt" },
  secrets: {},
  resourcequotas: {},
  deployments: {},
  replicasets: {},
  replicationcontrollers: {},
  daemonsets: {},
  statefulsets: {},
  controllerrevisions: {},
  jobs: {},
  cronjobs: {},
  persistentvolumes: {},
  persistentvolumeclaims: {},
  storageclasses: {},
  horizontalpodautoscalers: {},
  poddisruptionbudgets: {},
  endpointslices: {},
  leases: {},
  certificatesigningrequests: {},
} satisfies Readonly<Record<string, Fields>>;

export type CachedResource = keyof typeof CACHED_RESOURCES;

export interface ClusterOptions {
  readonly api: ApiAccess;
  /** the Kubernetes release of the program that runs the controllers; defaults to the current release */
  readonly release?: string;
  readonly mirrored: Partial<Readonly<Record<CachedResource, Fields>>>;
  readonly clock: Clock;
  /** a random number from 0 up to 1 */
  readonly draw: () => number;
  /** logs a failure */
  readonly log: (text: string) => void;
  /** reports why a cache cannot be filled, instead of `log` */
  readonly onFailedList?: (kind: string, why: string) => void;
  /** absent outside a lab */
  readonly channel?: ComponentChannel;
  /** the events that step mode holds; none if absent */
  readonly concerns?: Relevance;
}

/**
 * How many dependents of one owner a sync creates or deletes. The events of those writes start the next sync, and the
 * other controllers get their turn in between. Kubernetes' burstReplicas is 500, but its controllers run in parallel.
 */
export const BURST = 10;

const AGAIN_MS = 1000;
const SETTLE_MS = 3000;
/** The interval at which a persistent rejection is reported again. */
const REFUSAL_MS = 60_000;

class WatchedMirror extends ObjectCache {
  /** the cache is filled and its watch is running */
  live = false;
  /** of the newest event that has arrived, even if step mode holds it */
  revision = 0;
  /** the newest revision that this process wrote */
  written = 0;
  /** the same, outside step mode: no controller knows that it must wait for these events, so they are never held */
  writtenFreely = 0;
  end: (() => void) | undefined;
  failure = "";

  constructor(
    readonly group: string,
    readonly fields: Fields,
  ) {
    super();
  }
}

export class Cluster {
  readonly api: ApiAccess;
  readonly release: string;
  readonly clock: Clock;
  /** counts objects that were deleted or marked for deletion */
  deletions = 0;
  private readonly mirrors: ReadonlyMap<string, WatchedMirror>;
  private readonly waiting = new Set<() => void>();
  private readonly timers = new Set<Timer>();
  private readonly rounds: SyncLoop[] = [];
  /** when a rejection was last reported, by the owner's UID */
  private readonly refused = new Map<string, number>();
  private readonly stepper: Stepper;
  private closed = false;
  private events = 0;

  constructor(private readonly options: ClusterOptions) {
    ({ api: this.api, clock: this.clock, release: this.release = KUBERNETES_VERSION } = options);
    this.mirrors = new Map(
      Object.entries(options.mirrored).map(([plural, fields]) => [plural, new WatchedMirror(groupOf(plural), fields)]),
    );
    const { clock, channel, concerns = () => false } = options;
    const synced = (): Promise<unknown> => Promise.all(this.rounds.map((one) => one.synced()));
    this.stepper = new Stepper({ clock, channel, concerns, synced });
  }

  start(): void {
    for (const [plural, mirror] of this.mirrors) this.follow(plural, mirror);
  }

  /** Resolves when no sync is running. */
  async close(): Promise<void> {
    this.closed = true;
    this.stepper.close();
    const ended = this.rounds.map((one) => one.close());
    for (const { end } of this.mirrors.values()) end?.();
    for (const timer of this.timers) timer.cancel();
    for (const wake of this.waiting) wake();
    await Promise.all(ended);
  }

  /** Syncs after each change while the caches are current. @param look returns the ms until the next timed sync */
  repeat(look: () => Promise<number>): void {
    let reported = "";
    const rounds = new SyncLoop(this.clock, async () => {
      if (!this.filled) return AGAIN_MS;
      try {
        const next = await look();
        await this.settle();
        reported = "";
        return next;
      } catch (error) {
        if (!(error instanceof ApiError)) throw error;
        if (reported !== error.message && !this.closed) this.options.log(error.message);
        reported = error.message;
        return AGAIN_MS;
      }
    });
    this.rounds.push(rounds);
    rounds.wake();
  }

  wake(): void {
    for (const one of this.rounds) one.wake();
  }

  /** Reports a fact to the lab. */
  observe(fact: ComponentFact): void {
    this.options.channel?.report(fact);
  }

  get isStepping(): boolean {
    return this.stepper.isOn;
  }

  /**
   * Runs a controller's work on one object, or on all of its objects, so that step mode can attribute the writes.
   * @returns undefined if step mode skips the work, because the cache lacks the writes of its last run
   */
  reconcile<T>(controller: string, object: KubeObject | undefined, work: () => Promise<T>): Promise<T | undefined> {
    return this.stepper.reconcile(controller, object, work);
  }

  /** Reconciles each object that is not being deleted. @param sync returns, like this method, ms until the next sync */
  async reconcileAll(
    controller: string,
    plural: CachedResource,
    sync: (object: KubeObject) => Promise<number>,
  ): Promise<number> {
    let next = Infinity;
    for (const object of this.all(plural))
      if (object.metadata.deletionTimestamp === undefined)
        next = Math.min(next, (await this.reconcile(controller, object, () => sync(object))) ?? next);
    return next;
  }

  /** The newest version of a cached object that has arrived, even if step mode holds it. */
  newest(plural: CachedResource, object: KubeObject): KubeObject {
    return this.stepper.newest(plural, object);
  }

  /** Tells step mode what a controller's decision about an object is based on. */
  compared(controller: string, object: KubeObject, comparison: () => Comparison): void {
    if (this.isStepping) this.stepper.compared({ controller, object }, comparison());
  }

  now(): string {
    return timeText(this.clock.now());
  }

  all(plural: CachedResource): KubeObject[] {
    return this.mirrors.get(plural)!.all();
  }

  get(plural: CachedResource, namespace: string, name: string): KubeObject | undefined {
    return this.mirrors.get(plural)!.get(namespace, name);
  }

  /** The objects whose controller is `owner`. */
  ownedBy(plural: CachedResource, owner: KubeObject): KubeObject[] {
    return this.mirrors.get(plural)!.ownedBy(owner);
  }

  /** @param node "" for the pods that have no node @returns the same list until one of its pods changes */
  podsOn(node: string): readonly KubeObject[] {
    return this.mirrors.get("pods")!.onNode(node);
  }

  labelled(plural: CachedResource, namespace: string, labels: Labels): KubeObject[] {
    return this.mirrors.get(plural)!.labelled(namespace, labels);
  }

  /** Lists a resource from its cache if that is complete, otherwise from the API server. @param namespace "": all */
  async list(group: string, plural: string, namespace: string): Promise<readonly KubeObject[]> {
    const mirror = this.completeMirror(group, plural);
    if (mirror === undefined) return this.api.list(group, plural, namespace);
    return namespace === "" ? mirror.all() : mirror.labelled(namespace, {});
  }

  /** Like `list` for all namespaces, but accepts a result that is behind etcd. */
  async listCached(group: string, plural: string): Promise<readonly KubeObject[]> {
    return this.completeMirror(group, plural)?.all() ?? this.api.listCached(group, plural);
  }

  /** Reads an object of an uncached resource. @returns undefined if it does not exist */
  read(
    group: string,
    plural: string,
    namespace: string,
    name: string,
    manager: string,
  ): Promise<KubeObject | undefined> {
    return unless(["NotFound"], this.api.get(group, plural, namespace, name, manager));
  }

  get filled(): boolean {
    return [...this.mirrors.values()].every(({ live }) => live);
  }

  /** Waits, up to a timeout, until the caches reflect the writes. */
  async settle(): Promise<void> {
    const behind = (): boolean =>
      [...this.mirrors.values()].some(({ live, revision, written }) => live && revision < written);
    const until = this.clock.monotonic() + SETTLE_MS;
    while (behind() && !this.closed && this.clock.monotonic() < until) await this.pause(until - this.clock.monotonic());
  }

  /**
   * @returns undefined if the object already exists or is rejected; a rejection is recorded as an event on its owner
   */
  async create(
    group: string,
    plural: string,
    object: JsonMap,
    manager: string,
    onRefusal?: (message: string) => void,
  ): Promise<KubeObject | undefined> {
    try {
      const write = { verb: "create", plural, object: object as KubeObject, subresource: "", manager } as const;
      return await unless(
        ["AlreadyExists", "NotFound"],
        this.write(write, this.api.create(group, plural, object, manager)),
      );
    } catch (error) {
      const { ownerReferences: [owner] = [], namespace = "" } = object["metadata"] as KubeObject["metadata"];
      const isHeard = owner !== undefined || onRefusal !== undefined;
      if (!(error instanceof ApiError) || (error.reason !== "Forbidden" && !(isHeard && isRefusal(error)))) throw error;
      onRefusal?.(error.message);
      if (owner === undefined) return undefined;
      const about = {
        apiVersion: owner.apiVersion,
        kind: owner.kind,
        metadata: { name: owner.name, uid: owner.uid, namespace },
      };
      await this.reportRefusal(about, `Error creating: ${error.message}`, manager);
      return undefined;
    }
  }

  /** Records a rejection as an event, at most once per REFUSAL_MS. */
  async reportRefusal(about: KubeObject, message: string, component: string): Promise<void> {
    const now = this.clock.monotonic();
    for (const [uid, at] of this.refused) if (now - at > REFUSAL_MS) this.refused.delete(uid);
    if (this.refused.has(about.metadata.uid!)) return;
    this.refused.set(about.metadata.uid!, now);
    await this.report(about, "Warning", "FailedCreate", message, component);
  }

  async change(
    group: string,
    plural: string,
    object: KubeObject,
    subresource: string,
    manager: string,
    make: Modify,
  ): Promise<KubeObject | undefined> {
    const write: Write = { verb: "update", plural, object, subresource, manager };
    const bind: Modify = (pod) => {
      const bound = make(pod);
      write.node = textAt(bound, "spec.nodeName");
      return bound;
    };
    const call = this.api.change(group, plural, object, subresource, manager, subresource === "binding" ? bind : make);
    return unless(["NotFound", "Conflict"], this.write(write, call));
  }

  async remove(
    group: string,
    plural: string,
    object: KubeObject,
    manager: string,
    options: Partial<DeleteOptions> = {},
  ): Promise<void> {
    const how: DeleteOptions = {
      ...PLAIN_DELETE,
      propagation: "Background",
      uid: object.metadata.uid ?? "",
      ...options,
    };
    const call = this.api.remove(group, plural, object, manager, how);
    await unless(
      ["NotFound", "Conflict"],
      this.write({ verb: "delete", plural, object, subresource: "", manager }, call),
    );
  }

  /** Records an Event about an object on behalf of a component. */
  async report(
    about: KubeObject,
    type: "Normal" | "Warning",
    reason: string,
    message: string,
    component: string,
  ): Promise<void> {
    const { namespace = "", name = "", uid = "", resourceVersion = "" } = about.metadata;
    const suffix = `${Math.floor(this.clock.now()).toString(16)}${Math.floor(this.options.draw() * 65536)
      .toString(16)
      .padStart(4, "0")}${(this.events++ % 16).toString(16)}`;
    const now = this.now();
    const event = {
      apiVersion: "v1",
      kind: "Event",
      metadata: { name: `${name}.${suffix}`, namespace: namespace || "default" },
      involvedObject: { apiVersion: about.apiVersion, kind: about.kind, name, namespace, uid, resourceVersion },
      reason,
      message,
      type,
      source: { component },
      firstTimestamp: now,
      lastTimestamp: now,
      count: 1,
      reportingComponent: component,
      reportingInstance: "",
    };
    await this.create("", "events", event, component);
  }

  private completeMirror(group: string, plural: string): WatchedMirror | undefined {
    const mirror = this.mirrors.get(plural);
    return mirror?.group === group && mirror.live && Object.keys(mirror.fields).length === 0 ? mirror : undefined;
  }

  private async write(write: Write, call: Promise<KubeObject>): Promise<KubeObject> {
    const object = await call.catch((error: unknown) => {
      if (error instanceof ApiError) this.stepper.wrote(write, error);
      throw error;
    });
    this.stepper.wrote(write, object);
    const mirror = this.mirrors.get(write.plural);
    const shown =
      mirror !== undefined && Object.entries(mirror.fields).every(([path, value]) => textAt(object, path) === value);
    if (shown) mirror.written = Math.max(mirror.written, Number(textAt(object, "metadata.resourceVersion")));
    if (shown && !this.isStepping) mirror.writtenFreely = mirror.written;
    return object;
  }

  private pause(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        this.waiting.delete(wake);
        timer.cancel();
        resolve();
      };
      const timer = this.clock.after(ms, wake);
      this.waiting.add(wake);
    });
  }

  private reportFailedList(plural: string, why: string): void {
    const { log, onFailedList } = this.options;
    if (onFailedList === undefined) log(`failed to list ${plural}: ${why}`);
    else onFailedList(typeOf(plural).kind, why);
  }

  private follow(plural: string, mirror: WatchedMirror): void {
    if (this.closed) return;
    const fresh = new WeakSet<KubeObject>();
    const event = (type: string, object: KubeObject): void => {
      const revision = Number(object.metadata.resourceVersion);
      if (type !== "BOOKMARK") {
        const apply = (): void => {
          if (type === "DELETED" || object.metadata.deletionTimestamp !== undefined) this.deletions++;
          if (type === "DELETED") mirror.delete(object);
          else mirror.set(object);
          this.wake();
        };
        const { namespace = "", name = "" } = object.metadata;
        if (!mirror.live) fresh.add(object);
        if (!mirror.live || revision <= mirror.writtenFreely) apply();
        else
          this.stepper.take({ plural, type: type as WatchEvent["type"], object, apply }, mirror.get(namespace, name));
      } else if (!mirror.live) {
        // end of the initial events: cached objects that were not among them have been deleted
        for (const known of mirror.all()) if (!fresh.has(known)) mirror.delete(known);
        // the store was restored to an earlier time
        if (revision < mirror.revision) mirror.revision = mirror.written = mirror.writtenFreely = 0;
        mirror.live = true;
        mirror.failure = "";
      }
      mirror.revision = Math.max(mirror.revision, revision);
      for (const wake of this.waiting) wake();
      if (type === "BOOKMARK") this.wake();
    };
    const ended = (why: string): void => {
      mirror.live = false;
      if (this.closed) return;
      this.stepper.lostWatch(plural);
      if (why !== mirror.failure && why !== "") this.reportFailedList(plural, why);
      mirror.failure = why;
      const timer = this.clock.after(AGAIN_MS, () => {
        this.timers.delete(timer);
        this.follow(plural, mirror);
      });
      this.timers.add(timer);
    };
    mirror.end = this.api.watch(mirror.group, plural, mirror.fields, { event, ended });
  }
}

const typeOf = (plural: string): (typeof RESOURCES)[number] => RESOURCES.find((one) => one.plural === plural)!;
const groupOf = (plural: string): string => typeOf(plural).group;

/** Whether validation or a webhook rejected this object, so that other objects may still succeed. */
function isRefusal({ code, message }: ApiError): boolean {
  return code === 400 || code === 422 || message.includes("webhook");
}

async function unless(harmless: readonly string[], call: Promise<KubeObject>): Promise<KubeObject | undefined> {
  try {
    return await call;
  } catch (error) {
    if (error instanceof ApiError && harmless.includes(error.reason)) return undefined;
    throw error;
  }
}
