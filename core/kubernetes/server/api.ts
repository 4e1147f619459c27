/**
 * All resources of one API server, built-in and custom, each with its store, reads and writes. This is the entry point
 * for both HTTP requests and in-process controllers.
 */
import { KUBERNETES_VERSION } from "../../base/platform/kubernetes-versions.ts";
import type { Clock } from "../../base/platform/clock.ts";
import type { KubeObject } from "../schema/index.ts";
import { type AdmissionDependencies, StandardAdmission, DEFAULT_PLUGINS } from "./admission/index.ts";
import type { ClusterIps } from "./registry/cluster-ips.ts";
import { NodePorts } from "./registry/node-ports.ts";
import type { TransformerFor } from "./storage/encryption-config.ts";
import type { KeyValueStore } from "./storage/key-value-store.ts";
import type { Kinds } from "./kinds.ts";
import { at, type JsonMap, listAt, textAt, timeText } from "./objects/kube-object.ts";
import { CrdCleanup } from "./registry/crd-cleanup.ts";
import { established, isEstablished } from "./registry/crd-conditions.ts";
import { Reads, type WatchSink } from "./registry/reads.ts";
import { EVERYTHING } from "./http/list-options.ts";
import { ResourceStore, type StoredChange } from "./storage/resource-store.ts";
import { BUILT_IN, customTypes, isEvent, type ServedType, typeName } from "./served-type.ts";
import { ApiServices } from "./registry/api-services.ts";
import { StorageMeters } from "./metrics/storage-meters.ts";
import { hasChange } from "../../base/platform/kubernetes-changes/index.ts";
import { ConsistencyCheck } from "./storage/consistency-check.ts";
import { WatchCache } from "./storage/watch-cache.ts";
import { deletionStep } from "./tracing/deletion-step.ts";
import { Trace } from "./tracing/trace.ts";
import { controllerTraceStart } from "./tracing/request-trace.ts";
import { type WriteDependencies, Writes } from "./registry/writes.ts";
import type { CacheFact, ObjectName } from "../../base/probe/apiserver-channel.ts";
import type { StoredAddresses } from "../../base/platform/stored-addresses.ts";
import { registerExisting, registerWritten } from "./registry/object-addresses.ts";

export interface ApiOptions {
  /** the same for all types, unless --etcd-servers-overrides is set */
  readonly storeFor: (type: ServedType) => KeyValueStore;
  /** the revision to which the API servers have compacted that store; if absent, they never do */
  readonly compacted?: (type: ServedType) => number;
  /** --etcd-prefix */
  readonly root: string;
  readonly kinds: Kinds;
  /** the Kubernetes release, such as "v1.36.7"; defaults to the current release */
  readonly release?: string;
  readonly transformerFor: TransformerFor;
  /** --event-ttl, s */
  readonly eventTtl: number;
  /** --watch-cache */
  readonly watchCache: boolean;
  readonly ips: ClusterIps;
  readonly nodePorts?: NodePorts;
  readonly clock: Clock;
  /** a random number from 0 up to 1 */
  readonly draw: () => number;
  readonly newUid: () => string;
  readonly log: (text: string, severity?: "E") => void;
  /** if absent, requests are not traced */
  readonly trace?: Trace;
  /** the enabled admission plugins; defaults to DEFAULT_PLUGINS */
  readonly plugins?: ReadonlySet<string>;
  /** if absent, no webhook can be reached */
  readonly post?: AdmissionDependencies["post"];
  /** absent outside a lab */
  readonly stored?: StoredAddresses | undefined;
  /**
   * The store is a copy of another cluster's. The status of its objects is left as it is, and Services may have that
   * cluster's addresses and node ports.
   */
  readonly rehearsal?: boolean;
}

export interface Resource {
  readonly type: ServedType;
  readonly reads: Reads;
  readonly writes: Writes;
}

/** The alphabet of generated names: no vowels or look-alike characters (apimachinery util/rand). */
const ALPHABET = "bcdfghjklmnpqrstvwxz2456789";
const CRDS = "customresourcedefinitions.apiextensions.k8s.io";
const AGAIN_MS = 1000;

export class Api {
  /** counts changes to the set of served resources */
  revision = 1;
  readonly release: string;
  readonly trace: Trace;
  readonly meters: StorageMeters;
  readonly apiServices: ApiServices;
  private readonly resources = new Map<string, Resource>();
  private readonly caches = new Map<string, WatchCache>();
  private readonly consistency: ConsistencyCheck;
  private readonly cleanup: CrdCleanup;
  private readonly crds = new Map<string, KubeObject>();
  /** the UIDs of the definitions that clients have written through this server */
  private readonly applied = new Set<string | undefined>();
  private custom: readonly ServedType[] = [];
  private readonly around: WriteDependencies;
  private endWatch: (() => void) | undefined;
  private closed = false;

  constructor(private readonly options: ApiOptions) {
    const { clock, draw, kinds, newUid } = options;
    this.release = options.release ?? KUBERNETES_VERSION;
    this.trace = options.trace ?? new Trace(clock);
    this.meters = new StorageMeters(clock, this.release);
    this.consistency = new ConsistencyCheck(() => this.caches.values(), this.meters, options);
    this.apiServices = new ApiServices(this, clock);
    this.cleanup = new CrdCleanup(this, clock);
    // most caches are empty and idle
    this.trace.caches = () =>
      this.cacheFacts().filter(({ objects, streams, failure }) => objects > 0 || streams > 0 || failure !== "");
    const newSuffix = (): string =>
      Array.from({ length: 5 }, () => ALPHABET[Math.floor(draw() * ALPHABET.length)]).join("");
    const admission = new StandardAdmission({
      plugins: options.plugins ?? new Set(DEFAULT_PLUGINS),
      find: (group, plural, namespace, name) =>
        this.named(group, plural)!.reads.get(namespace, name, "").catch(orUndefined),
      // Kubernetes' plugins use their own client, so their lookups are not part of the request's trace
      list: (group, plural, namespace) => this.trace.outside(() => this.named(group, plural)!.reads.stored(namespace)),
      cached: async (group, plural) =>
        (
          await this.trace.outside(() =>
            this.named(group, plural)!.reads.list("", { ...EVERYTHING, resourceVersion: "0" }),
          )
        ).items,
      cachedNamespace: (name) =>
        this.trace.outside(() => this.named("", "namespaces")!.reads.get("", name, "0")).catch(orUndefined),
      changeQuota: async ({ metadata }, dryRun, make) => {
        const context = {
          manager: "kube-apiserver",
          dryRun,
          fieldValidation: "Ignore",
          warn: () => undefined,
          isSideEffect: true,
        } as const;
        await this.named("", "resourcequotas")!.writes.change(
          metadata.namespace!,
          metadata.name!,
          "status",
          context,
          make,
        );
      },
      serviceAccount: (namespace, name) =>
        this.resource("", "v1", "serviceaccounts")!.reads.get(namespace, name, "").catch(orUndefined),
      post: options.post ?? (() => Promise.reject(new Error("connect: network is unreachable"))),
      refusal: async (url, owner) => {
        await this.migrateAddresses();
        return options.stored?.refusal(url, owner);
      },
      admitted: (write) => {
        this.cleanup.refuseCreate(write);
        if (options.rehearsal !== true) return options.stored && registerWritten(options.stored, write);
        if (typeName(write.type) === CRDS && !write.context.dryRun) this.applied.add(write.object.metadata.uid);
      },
      anyRange: options.rehearsal === true,
      newUid,
      pause: (ms) => new Promise((resolve) => void clock.after(ms, resolve)),
      ips: options.ips,
      nodePorts: options.nodePorts ?? new NodePorts(),
      draw,
      newSuffix,
    });
    this.around = {
      kinds,
      release: this.release,
      admission,
      stages: () => this.trace.current?.stages,
      now: () => timeText(clock.now()),
      newUid,
      newSuffix,
    };
    for (const type of BUILT_IN) if (type.storagePrefix !== "") this.add(type);
  }

  get types(): readonly ServedType[] {
    return [...BUILT_IN, ...this.custom];
  }

  /** One type for each storage prefix, regardless of the versions and groups in which it is served. */
  get stored(): readonly ServedType[] {
    const seen = new Set<string>([""]);
    return this.types.filter(({ storagePrefix }) => !seen.has(storagePrefix) && seen.add(storagePrefix));
  }

  /** CustomResourceDefinitions that are served now. */
  get definitions(): readonly KubeObject[] {
    return [...this.crds.values()];
  }

  resource(group: string, version: string, plural: string): Resource | undefined {
    return this.resources.get(`${group}/${version}/${plural}`);
  }

  /** Finds a resource in any version. */
  named(group: string, plural: string): Resource | undefined {
    return [...this.resources.values()].find(({ type }) => type.group === group && type.plural === plural);
  }

  byKind(apiVersion: string, kind: string): Resource | undefined {
    const [version, group = ""] = apiVersion.split("/").reverse() as [string, string?];
    return [...this.resources.values()].find(
      ({ type }) => type.group === group && type.version === version && type.kind === kind,
    );
  }

  /** An object's owners, or an Event's involved object, for tracing a change through the controllers. */
  ownersOf(object: JsonMap): ObjectName[] {
    // the object may not have been validated yet
    const namespace = textAt(object, "metadata.namespace");
    return [...listAt(object, "metadata.ownerReferences"), at(object, "involvedObject")]
      .filter((owner) => textAt(owner, "kind") !== "")
      .map((owner) => {
        const type = this.byKind(textAt(owner, "apiVersion"), textAt(owner, "kind"))?.type;
        return {
          group: type?.group ?? "",
          resource: type?.plural ?? textAt(owner, "kind"),
          namespace: type?.namespaced === false ? "" : namespace,
          name: textAt(owner, "name"),
        };
      });
  }

  cacheFacts(): CacheFact[] {
    return [...this.caches.values()].map((cache) => cache.fact());
  }

  /**
   * Fills every watch cache and follows CustomResourceDefinitions and APIServices from now on.
   * @returns resolves after the first attempt to read the definitions
   */
  start(): Promise<void> {
    for (const cache of this.caches.values()) cache.start();
    if (this.caches.size > 0 && hasChange(this.release, "cacheConsistencyCheck")) this.consistency.start();
    const attempt = this.followDefinitions();
    if (this.options.rehearsal === true) return attempt;
    this.apiServices.start();
    const migrate = (): void =>
      void this.migrateAddresses().catch(() => this.closed || this.options.clock.after(AGAIN_MS, migrate));
    migrate();
    return attempt;
  }

  close(): void {
    this.closed = true;
    this.endWatch?.();
    this.apiServices.close();
    this.cleanup.close();
    this.consistency.close();
    for (const cache of this.caches.values()) cache.close();
  }

  /** @throws ApiError, StoreError */
  private async migrateAddresses(): Promise<void> {
    const { stored, storeFor, root } = this.options;
    const list = async (group: string, plural: string): Promise<readonly KubeObject[]> =>
      (await this.named(group, plural)!.reads.list("", EVERYTHING)).items;
    if (stored !== undefined)
      await this.trace.outside(() =>
        registerExisting(stored, list, storeFor(this.named("", "namespaces")!.type), root),
      );
  }

  private add(type: ServedType): WatchCache | undefined {
    const { options } = this;
    const brief = isEvent(type);
    const store = new ResourceStore({
      store: options.storeFor(type),
      type,
      root: options.root,
      kinds: options.kinds,
      transformer: options.transformerFor(type),
      ttl: brief ? options.eventTtl : 0,
      meters: this.meters,
      onChange: (change) => this.traceDeletion(type, change),
    });
    const id = `${type.group}/${type.version}/${type.plural}`;
    const { clock, log } = options;
    const compacted = (): number => options.compacted?.(type) ?? 0;
    const cache = options.watchCache && !brief ? new WatchCache(store, { clock, log, compacted }) : undefined;
    if (cache !== undefined) this.caches.set(id, cache);
    this.resources.set(id, {
      type,
      reads: new Reads(store, cache, () => this.trace.current?.readCache(), hasChange(this.release, "cacheSnapshots")),
      writes: new Writes(store, this.around),
    });
    return cache;
  }

  private traceDeletion(type: ServedType, change: StoredChange): void {
    const request = this.trace.current;
    const step = request && deletionStep(type, change, this.trace.now());
    if (request === undefined || step === undefined) return;
    request.deleted(step);
    // the response to a delete is usually a Status, which does not name the owners
    request.owners = this.ownersOf(change.before);
  }

  private remove(type: ServedType): void {
    const id = `${type.group}/${type.version}/${type.plural}`;
    this.resources.delete(id);
    this.caches.get(id)?.close();
    this.caches.delete(id);
  }

  private async followDefinitions(): Promise<void> {
    const resource = this.named("apiextensions.k8s.io", CRDS.split(".")[0]!)!;
    const again = (): void => {
      if (!this.closed) this.options.clock.after(AGAIN_MS, () => void this.followDefinitions());
    };
    const sink: WatchSink = {
      event: (type, object) => {
        const name = object.metadata.name ?? "";
        if (type === "BOOKMARK") return;
        const before = this.crds.get(name);
        if (type === "DELETED") this.crds.delete(name);
        else if (isEstablished(object)) this.crds.set(name, object);
        else if (object.metadata.deletionTimestamp === undefined && this.mayManage(object))
          void this.establish(resource.writes, name);
        if (this.crds.get(name) !== before) this.serveCustom(name);
        this.cleanup.observe(name, type !== "DELETED" && this.mayManage(object) ? object : undefined);
      },
      error: again,
    };
    try {
      this.endWatch = await resource.reads.watch("", { ...EVERYTHING, resourceVersion: "0" }, sink);
    } catch (error) {
      this.options.log(`customresourcedefinitions: ${(error as Error).message}`);
      again();
    }
  }

  /** A rehearsal leaves the definitions of the backup as they are. */
  private mayManage({ metadata }: KubeObject): boolean {
    return this.options.rehearsal !== true || this.applied.has(metadata.uid);
  }

  /** Every API server tries to set the conditions; the others then find them already set. */
  private async establish(writes: Writes, name: string): Promise<void> {
    const context = {
      manager: "kube-apiserver",
      dryRun: false,
      fieldValidation: "Ignore",
      warn: () => undefined,
    } as const;
    try {
      const start = {
        ...controllerTraceStart(context.manager, "update"),
        group: "apiextensions.k8s.io",
        resource: "customresourcedefinitions",
        subresource: "status",
        namespace: "",
        name,
      };
      await this.trace.during(start, () =>
        writes.change("", name, "status", context, (crd) => established(crd, this.around.now())),
      );
    } catch (error) {
      if ((error as { readonly code?: unknown }).code === 404) return;
      this.options.log(`customresourcedefinition ${name}: its names are not accepted yet: ${(error as Error).message}`);
      if (!this.closed) this.options.clock.after(AGAIN_MS, () => void this.establish(writes, name));
    }
  }

  private serveCustom(definition: string): void {
    const others = this.custom.filter((type) => `${type.plural}.${type.group}` !== definition);
    for (const type of this.custom) if (!others.includes(type)) this.remove(type);
    const crd = this.crds.get(definition);
    const added = crd === undefined ? [] : customTypes(crd, this.options.kinds);
    for (const type of added) this.trace.outside(() => this.add(type)?.start());
    this.custom = [...others, ...added];
    this.revision++;
  }
}

function orUndefined(error: unknown): undefined {
  if ((error as { readonly code?: unknown }).code === 404) return undefined;
  throw error;
}
