/**
 * Starts the gRPC proxy (etcd server/etcdmain/grpc_proxy.go): binds the port, connects to the members and to itself,
 * and only then logs that it has started.
 */
import type { Socket } from "node:net";
import type { AgentOptions } from "node:https";
import { type Channel, type ChannelOptions, connect, ConnectionError } from "../client/index.ts";
import { Code, EtcdError, StatusError } from "../../base/proto/errors.ts";
import { ClusterService, RangeRequest } from "../../base/proto/gen/etcdserverpb.ts";
import { type HostAddressBook, plainAddressBook } from "../../base/platform/address-book.ts";
import { routesOf } from "../rpc/grpc/route.ts";
import { GrpcServer } from "../rpc/grpc/grpc-server.ts";
import type { KeepaliveLimits } from "../rpc/grpc/ping-guard.ts";
import { bindClients, bindMetrics, type ClientListener } from "../rpc/client-listeners.ts";
import { Http1Server } from "../rpc/http/http1-server.ts";
import { addPprof } from "../rpc/http/pprof.ts";
import type { Log } from "../server/log.ts";
import { TlsDialer } from "../../base/tls/tls-dial.ts";
import type { TlsInfo } from "../../base/tls/tls-info.ts";
import { CachedKv } from "./cached-kv.ts";
import { KeepAlives } from "./keep-alives.ts";
import { KeyNamespace } from "./key-namespace.ts";
import { type Kv, MemberKv } from "./kv.ts";
import { LeasingKv } from "./leasing-kv.ts";
import { LeasingSession } from "./leasing-session.ts";
import { NamespacedKv } from "./namespaced-kv.ts";
import { OrderedKv } from "./ordered-kv.ts";
import { withPayloadLog } from "./payload-log.ts";
import { addHealthChecks, addMemberMetrics } from "./proxy-http.ts";
import { ProxyMetrics } from "./proxy-metrics.ts";
import { proxyServices } from "./proxy-services.ts";
import { ProxyRegistry } from "./proxy-registry.ts";
import { Upstream } from "./upstream.ts";
import { UpstreamWatches } from "./upstream-watches.ts";
import { Broadcasts } from "./watch-broadcast.ts";
import { memberRefusal } from "../../base/platform/stored-addresses.ts";

/** grpc-go's default request size limit, which etcd's proxy keeps. */
const RECEIVE_BYTES_MAX = 4 * 1024 * 1024;
const SEND_BYTES_MAX = 2147483647;
/** Timeouts for the proxy's connection to itself and for the auto-sync MemberList call, ms. */
const SELF_MS = 5000;
const SYNC_MS = 5000;
const RETRY_MS = 1000;
const REDIAL_MS = 50;
/** The maximum number of HTTP/1.1 connections that wait for the proxy to be ready. */
const PAGES_WAITING_MAX = 512;

/** How to connect to the members. */
export interface MemberOptions {
  readonly endpoints: readonly string[];
  readonly channel: ChannelOptions;
  /** for fetching their metrics over https */
  readonly https: AgentOptions;
}

export interface ProxyOptions {
  /** host:port */
  readonly listenAddress: string;
  /** the listener's TLS settings; absent: plaintext */
  readonly tls?: TlsInfo;
  /** an additional URL that serves metrics and health checks */
  readonly metricsUrl?: string;
  /** called once, after the port is bound */
  members(): Promise<MemberOptions> | MemberOptions;
  /** --endpoints-auto-sync-interval, ms; 0: never */
  readonly autoSyncMs: number;
  /** "": none */
  readonly namespace: string;
  readonly ordering: boolean;
  /** --experimental-leasing-prefix; "": no key is owned */
  readonly leasingPrefix: string;
  /** "": MemberList is forwarded to the members, and the proxy does not check its own health */
  readonly advertisedUrl: string;
  readonly resolver?: { readonly prefix: string; readonly ttlSeconds: number };
  readonly keepalive: KeepaliveLimits;
  readonly maxConcurrentStreams: number;
  readonly pprof: boolean;
  readonly logPayloads: boolean;
  readonly addressBook?: HostAddressBook;
  readonly log: Log;
}

export interface RunningProxy {
  /** the host:port that it listens on, with the assigned port */
  readonly address: string;
  readonly metricsAddress: string | undefined;
  close(): Promise<void>;
}

/** @throws Error with etcd's message if it cannot start; nothing is left open in that case */
export async function startProxy(options: ProxyOptions): Promise<RunningProxy> {
  const proxy = new Proxy(options);
  try {
    await proxy.start();
    return proxy;
  } catch (error) {
    await proxy.close();
    throw error;
  }
}

class Proxy implements RunningProxy {
  private readonly listeners: ClientListener[] = [];
  private readonly https: Http1Server[] = [];
  private readonly closing: { close(): void }[] = [];
  private readonly stopping = new AbortController();
  private grpcServer: GrpcServer | undefined;

  constructor(private readonly options: ProxyOptions) {}

  get address(): string {
    return this.listeners[0]!.address;
  }

  get metricsAddress(): string | undefined {
    return this.listeners[1]?.address;
  }

  async start(): Promise<void> {
    const { options } = this;
    const { log, tls, listenAddress, advertisedUrl } = options;
    const book = options.addressBook ?? plainAddressBook;
    const listening = {
      listenUrls: [`${tls === undefined ? "http" : "https"}://${listenAddress}`],
      addressBook: book,
      ...(tls === undefined ? {} : { tls }),
    };
    this.listeners.push(...(await bindClients(listening)));
    log.info("listening for gRPC proxy client requests", { address: listenAddress });

    const members = await options.members();
    const upstream = this.kept(new Upstream(members.endpoints, members.channel));
    this.autoSync(upstream);
    const space = options.namespace === "" ? undefined : new KeyNamespace(Buffer.from(options.namespace));
    const watches = this.kept(new UpstreamWatches(upstream, space));
    const keepAlives = this.kept(new KeepAlives(upstream, {}));
    const kv = await this.leasing(await this.layers(upstream, space), upstream, watches, keepAlives);
    const cached = new CachedKv(kv);
    const broadcasts = new Broadcasts(watches);
    const guardedKeepAlives = this.kept(new KeepAlives(upstream, { hasleader: "true" }));
    const { resolver } = options;
    const roster =
      resolver === undefined
        ? undefined
        : this.kept(
            new ProxyRegistry(
              upstream,
              kv,
              watches,
              keepAlives,
              { prefix: resolver.prefix, address: advertisedUrl, ttlSeconds: resolver.ttlSeconds },
              log,
            ),
          );
    roster?.start();

    const table = proxyServices({
      channel: upstream,
      kv,
      cached,
      broadcasts,
      keepAlives,
      guardedKeepAlives,
      space,
      advertisedUrl,
      roster,
      log,
    });
    const routes = routesOf(options.logPayloads ? withPayloadLog(table, log) : table);
    const grpcServer = new GrpcServer(routes, {
      limits: {
        receiveBytesMax: RECEIVE_BYTES_MAX,
        sendBytesMax: SEND_BYTES_MAX,
        concurrentStreamsMax: options.maxConcurrentStreams,
      },
      keepalive: options.keepalive,
      onConnectionError: (error, peer) =>
        log.debug("client connection failed", { error: error.message, "remote-addr": peer }),
    });
    this.grpcServer = grpcServer;
    const http = this.newHttp();
    // HTTP/2 always means gRPC here, even over TLS. HTTP/1.1 connections are queued until their routes are ready.
    let waiting: Socket[] | undefined = [];
    const accept = (socket: Socket): void => {
      if (waiting === undefined) http.accept(socket);
      else if (waiting.length < PAGES_WAITING_MAX) waiting.push(socket.on("error", () => socket.destroy()));
      else socket.destroy();
    };
    this.listeners[0]!.serve({ http2: (socket) => grpcServer.accept(socket), http1: accept });
    const self = advertisedUrl === "" ? undefined : await this.self();

    const metrics = new ProxyMetrics({ cached, broadcasts, routes });
    const member = upstream.endpoints[Math.floor(Math.random() * upstream.endpoints.length)]!;
    const addPages = (to: Http1Server): void => {
      addMemberMetrics(to, member, members.https, book);
      addHealthChecks(to, kv, self, log);
      metrics.addTo(to);
    };
    addPages(http);
    if (options.pprof) {
      addPprof(http);
      log.info("gRPC proxy enabled pprof", { path: "/debug/pprof" });
    }
    if (options.metricsUrl !== undefined) {
      this.listeners.push(...(await bindMetrics([options.metricsUrl], listening)));
      log.info("gRPC proxy listening for metrics", { address: options.metricsUrl });
      const metricsHttp = this.newHttp();
      addPages(metricsHttp);
      const refuse = (socket: Socket): void => void socket.destroy();
      this.listeners[1]!.serve({ http2: refuse, http1: (socket) => metricsHttp.accept(socket) });
      log.info("gRPC proxy server metrics URL serving");
    }
    const held = waiting;
    waiting = undefined;
    for (const socket of held) if (!socket.destroyed) http.accept(socket);
    log.info("started gRPC proxy", { address: listenAddress });
  }

  async close(): Promise<void> {
    this.stopping.abort();
    await Promise.all(this.listeners.map((listener) => listener.close()));
    for (const http of this.https) http.close();
    await this.grpcServer?.close(new EtcdError("Stopped"));
    for (const one of this.closing.reverse()) one.close();
  }

  private kept<T extends { close(): void }>(one: T): T {
    this.closing.push(one);
    return one;
  }

  private newHttp(): Http1Server {
    const { names } = this.options.addressBook ?? plainAddressBook;
    const http = new Http1Server({
      hostWhitelist: ["*"],
      visitors: names === undefined ? undefined : { names, origins: [] },
      onDefect: (error, path) =>
        this.options.log.warn("HTTP request failed", {
          path,
          error: error instanceof Error ? error.message : String(error),
        }),
    });
    this.https.push(http);
    return http;
  }

  private async layers(upstream: Upstream, space: KeyNamespace | undefined): Promise<Kv> {
    const { log, ordering } = this.options;
    let kv: Kv = new MemberKv(upstream);
    if (ordering) {
      kv = new OrderedKv(kv, () => upstream.endpoints.length);
      log.info("waiting for linearized read from cluster to recover ordering");
      const recovery = RangeRequest.create({ key: Buffer.from("_"), keysOnly: true });
      while (!this.stopping.signal.aborted) {
        const error = await kv.range(recovery, { signal: this.stopping.signal }).then(
          () => undefined,
          (failure: Error) => failure,
        );
        if (error === undefined) break;
        log.warn("ordering recovery failed, retrying in 1s", { error });
        await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
      }
    }
    return space === undefined ? kv : new NamespacedKv(kv, space);
  }

  /** Adds the leasing layer if a leasing prefix is set. */
  private async leasing(kv: Kv, upstream: Upstream, watches: UpstreamWatches, keepAlives: KeepAlives): Promise<Kv> {
    const { leasingPrefix, log } = this.options;
    if (leasingPrefix === "") return kv;
    const session: LeasingSession = this.kept(new LeasingSession(upstream, keepAlives, () => leasing.lost(), log));
    const leasing: LeasingKv = this.kept(new LeasingKv(kv, watches, leasingPrefix, session));
    await session.start();
    return leasing;
  }

  /** Connects to this proxy at its advertised address and waits until it responds. @throws Error with Go's message */
  private async self(): Promise<Channel> {
    const { advertisedUrl, tls, addressBook, log } = this.options;
    const self = this.kept(
      connect(advertisedUrl, {
        ...(tls === undefined ? {} : { tls: new TlsDialer(tls, ["h2"]) }),
        ...(addressBook === undefined ? {} : { addressBook }),
        dialTimeoutMs: SELF_MS,
      }),
    );
    const nothing = RangeRequest;
    const knock = {
      service: "etcdserverpb.Proxy",
      name: "Knock",
      request: nothing,
      response: nothing,
      requestStream: false,
      responseStream: false,
    };
    for (const endsAt = performance.now() + SELF_MS; ;) {
      try {
        await self.unary(knock, nothing.create(), { timeoutMs: Math.max(1, endsAt - performance.now()) });
      } catch (error) {
        // Any response, even Unimplemented, proves that the proxy is reachable.
        if (error instanceof StatusError && error.code === Code.Unimplemented) break;
        if (performance.now() >= endsAt)
          throw new StatusError(Code.DeadlineExceeded, "context deadline exceeded", { cause: error });
        if (!(error instanceof ConnectionError)) break;
      }
      await new Promise((resolve) => setTimeout(resolve, REDIAL_MS));
    }
    log.info("create proxy client", { grpcProxyAdvertiseClientURL: advertisedUrl });
    return self;
  }

  private autoSync(upstream: Upstream): void {
    const { autoSyncMs, log } = this.options;
    if (autoSyncMs <= 0) return;
    let running = false;
    const sync = async (): Promise<void> => {
      const { members } = await upstream.unary(
        ClusterService.MemberList,
        { linearizable: true },
        { timeoutMs: SYNC_MS, signal: this.stopping.signal },
      );
      const endpoints = members.filter(({ isLearner }) => !isLearner).flatMap(({ clientURLs }) => clientURLs);
      const refusal = endpoints
        .map((url) => memberRefusal(this.options.addressBook?.stored, upstream.endpoints, url))
        .find((one) => one !== undefined);
      if (refusal !== undefined) throw new Error(refusal);
      // A member that has just joined has no client URLs yet.
      if (endpoints.length === 0 || endpoints.join() === upstream.endpoints.join()) return;
      upstream.setEndpoints(endpoints);
      log.info(`[core] [Channel #1] Resolver state updated: ${resolverState(endpoints)} ()`);
    };
    const timer = setInterval(() => {
      if (running) return;
      running = true;
      sync()
        .catch(
          (error: Error) =>
            this.stopping.signal.aborted || log.info("Auto sync endpoints failed.", { logger: "client", error }),
        )
        .finally(() => (running = false));
    }, autoSyncMs);
    timer.unref();
    this.kept({ close: () => clearInterval(timer) });
  }
}

/** Formats the resolver state as grpc-go logs it; etcd's tests search the log for the addresses. */
function resolverState(endpoints: readonly string[]): string {
  const addresses = endpoints.map((endpoint) => endpoint.replace(/^[a-z]+:\/\//, ""));
  const Endpoints = addresses.map((Addr) => ({
    Addresses: [{ Addr, ServerName: Addr, Attributes: null, BalancerAttributes: null, Metadata: null }],
    Attributes: null,
  }));
  return JSON.stringify(
    {
      Addresses: null,
      Endpoints,
      ServiceConfig: { Config: { Config: null, Methods: {} }, Err: null },
      Attributes: null,
    },
    null,
    2,
  );
}
