/**
 * Keeps the addresses of all running API servers in the endpoints of the "kubernetes" Service (kubernetes
 * pkg/controlplane/reconcilers/lease.go). Each server renews its own key under <prefix>/masterleases/, which expires 15
 * seconds after the last renewal, and sets the endpoints from the keys it finds there.
 */
import type { Clock, Timer } from "../../../base/platform/clock.ts";
import type { KubeObject } from "../../schema/index.ts";
import { ApiError } from "../api-error.ts";
import type { Api, Resource } from "../api.ts";
import { endOf, type KeyValueStore, StoreError } from "./key-value-store.ts";
import type { Kinds } from "../kinds.ts";
import { isPlainObject, type JsonMap, listAt, sameJson, textAt } from "../objects/kube-object.ts";
import type { WriteContext } from "../registry/writes.ts";

export interface MasterLeasesOptions {
  readonly api: Api;
  readonly store: KeyValueStore;
  readonly kinds: Pick<Kinds, "encodeStored" | "decodeStored">;
  /** --etcd-prefix */
  readonly root: string;
  readonly clock: Clock;
  readonly address: string;
  readonly port: number;
  readonly log: (text: string) => void;
}

/** The lease TTL in seconds and the renewal interval, as in Kubernetes. */
const TTL_S = 15;
const EVERY_MS = 10_000;
const AGAIN_MS = 1000;
const CONTEXT: WriteContext = {
  manager: "kube-apiserver",
  dryRun: false,
  fieldValidation: "Ignore",
  warn: () => undefined,
};
const NAME = "kubernetes";
const SLICE_LABEL = "kubernetes.io/service-name";

export class MasterLeases {
  private timer: Timer | undefined;
  private running: Promise<void> | undefined;
  private over = false;
  private reported = "";
  private generation = 0;
  private readonly prefix: string;

  constructor(private readonly options: MasterLeasesOptions) {
    this.prefix = `${options.root.replace(/\/$/, "")}/masterleases/`;
  }

  /** The first renewal is immediate. */
  start(): void {
    this.round();
  }

  /** Removes this server from the endpoints, so that no client is routed to it. */
  async close(): Promise<void> {
    this.over = true;
    this.timer?.cancel();
    await this.running;
    try {
      const { found } = await this.options.store.get(this.key());
      if (found !== undefined) await this.options.store.delete(this.key(), found.modRevision);
      await this.write(await this.living());
    } catch (error) {
      this.options.log(`Error removing old endpoints from kubernetes service: ${words(error)}`);
    }
  }

  private key(): string {
    return `${this.prefix}${this.options.address}`;
  }

  private round(): void {
    this.running = this.reconcile().then(
      () => {
        this.reported = "";
        this.again(EVERY_MS);
      },
      (error: unknown) => {
        const text = words(error);
        if (text !== this.reported) this.options.log(`unable to sync kubernetes service: ${text}`);
        this.reported = text;
        this.again(AGAIN_MS);
      },
    );
  }

  private again(ms: number): void {
    if (!this.over) this.timer = this.options.clock.after(ms, () => this.round());
  }

  private async reconcile(): Promise<void> {
    await this.renew();
    await this.write(await this.living());
  }

  /** The value is an Endpoints object with one address. Its generation is incremented, so that each renewal differs. */
  private async renew(): Promise<void> {
    const { store, kinds, address } = this.options;
    const value = kinds.encodeStored({
      apiVersion: "v1",
      kind: "Endpoints",
      metadata: { generation: ++this.generation },
      subsets: [{ addresses: [{ ip: address }] }],
    });
    let { found } = await store.get(this.key());
    for (;;) {
      const written = await store.put(this.key(), found?.modRevision ?? 0, value, TTL_S);
      if (written.done) return;
      found = written.current ?? (await store.get(this.key())).found;
    }
  }

  private async living(): Promise<string[]> {
    const page = await this.options.store.range(this.prefix, endOf(this.prefix), 0, 0);
    return page.items.map(({ key }) => key.slice(this.prefix.length)).sort();
  }

  private async write(addresses: readonly string[]): Promise<void> {
    const { api, port } = this.options;
    // the last server to stop leaves the endpoints unchanged, because no server is left to serve them
    if (addresses.length === 0) return;
    const subsets = [{ addresses: addresses.map((ip) => ({ ip })), ports: [{ name: "https", port, protocol: "TCP" }] }];
    const labels = { "endpointslice.kubernetes.io/skip-mirror": "true" };
    await put(
      api.named("", "endpoints")!,
      { apiVersion: "v1", kind: "Endpoints", metadata: { name: NAME, namespace: "default", labels }, subsets },
      ["subsets"],
    );
    const endpoints = addresses.map((ip) => ({ addresses: [ip], conditions: { ready: true } }));
    const slice = {
      apiVersion: "discovery.k8s.io/v1",
      kind: "EndpointSlice",
      metadata: { name: NAME, namespace: "default", labels: { [SLICE_LABEL]: NAME } },
      addressType: addresses[0]!.includes(":") ? "IPv6" : "IPv4",
      endpoints,
      ports: [{ name: "https", port, protocol: "TCP" }],
    };
    await put(api.named("discovery.k8s.io", "endpointslices")!, slice, ["endpoints", "ports"]);
  }
}

/** Creates the object, or corrects the existing one. @throws ApiError */
async function put({ reads, writes }: Resource, object: KubeObject, fields: readonly string[]): Promise<void> {
  let found: KubeObject;
  try {
    found = await reads.get("default", NAME);
  } catch (error) {
    if (!(error instanceof ApiError) || error.code !== 404) throw error;
    await writes.create("default", object, CONTEXT);
    return;
  }
  if (fields.every((field) => sameJson(shape(found[field]), shape(object[field])))) return;
  await writes.change("default", NAME, "", CONTEXT, (current) => ({
    ...current,
    ...Object.fromEntries(fields.map((field) => [field, object[field]])),
  }));
}

/** The fields to compare, ignoring defaults. */
function shape(value: unknown): unknown {
  if (!Array.isArray(value)) return value;
  return value.filter(isPlainObject).map((one): JsonMap => ({
    addresses: listAt(one, "addresses").map((address) => (isPlainObject(address) ? textAt(address, "ip") : address)),
    ports: listAt(one, "ports").map((port) => textAt(port, "port")),
    port: one["port"],
  }));
}

function words(error: unknown): string {
  if (error instanceof ApiError || error instanceof StoreError) return error.message;
  throw error;
}
