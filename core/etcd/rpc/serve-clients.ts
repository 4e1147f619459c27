/**
 * Serves a member's client URLs (etcd server/embed/serve.go): gRPC, the JSON gateway, health, version, metrics and v2.
 */
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { TLSSocket } from "node:tls";
import { EtcdError } from "../../base/proto/errors.ts";
import type { EtcdServer } from "../server/api.ts";
import { passCommonName } from "../../base/tls/tls-acceptor.ts";
import { type Log, silentLog } from "../server/log.ts";
import type { BrowserAccessRules } from "../../base/platform/browser-access.ts";
import type { KeepaliveLimits } from "./grpc/ping-guard.ts";
import { routesOf } from "./grpc/route.ts";
import {
  type ClientListenOptions,
  type ClientListener,
  type Traffic,
  bindClients,
  bindMetrics,
} from "./client-listeners.ts";
import { newGateway } from "./gateway/gateway.ts";
import { addGateway } from "./gateway/over-http.ts";
import { GrpcServer } from "./grpc/grpc-server.ts";
import { headerTrace } from "./grpc/header-trace.ts";
import { addHealth } from "./http/health.ts";
import { Http1Server } from "./http/http1-server.ts";
import { addPprof } from "./http/pprof.ts";
import { addDebugVars, addVersion } from "./http/version.ts";
import { HandlingTimes } from "./metrics/handling-times.ts";
import { addMetrics, type MetricSources, Scrapes } from "./metrics/metrics.ts";
import { WatchTimes } from "./metrics/watch-times.ts";
import type { GrpcLimits, ServiceTable } from "./service.ts";
import { RequestStats } from "./request-stats.ts";
import { ServiceBuilder } from "./service-builder.ts";
import { addAuth } from "./services/auth.ts";
import { addCluster } from "./services/cluster.ts";
import { addElection } from "./services/election.ts";
import { addHealth as addGrpcHealth } from "./services/health.ts";
import { addKv } from "./services/kv.ts";
import { addLease } from "./services/lease.ts";
import { addLock } from "./services/lock.ts";
import { addMaintenance } from "./services/maintenance.ts";
import { addRangeStream } from "./services/range-stream.ts";
import { addWatch } from "./services/watch.ts";
import { addV2 } from "./v2/serve-v2.ts";

/** etcd lets a gRPC message exceed max-request-bytes by this much. */
const MESSAGE_OVERHEAD_BYTES = 512 * 1024;
const MAX_REQUEST_BYTES = 1572864;
/** etcd's send limit: math.MaxInt32. */
const SEND_BYTES_MAX = 2147483647;

/** Defaults are etcd 3.6's flags. */
export interface ServeOptions extends ClientListenOptions {
  /** listeners of `listenUrls` and `listenHttpUrls` that are bound already; absent: they are bound now */
  readonly bound?: readonly ClientListener[];
  /** listen-metrics-urls: only /metrics and the health checks */
  readonly listenMetricsUrls?: readonly string[];
  /**
   * clients wait until `release`; metrics URLs answer immediately, so that a member without quorum passes liveness
   * probes
   */
  readonly held?: boolean;
  readonly maxRequestBytes?: number;
  readonly maxTxnOps?: number;
  readonly maxConcurrentStreams?: number;
  readonly keepalive?: KeepaliveLimits;
  readonly watchProgressNotifyIntervalMs?: number;
  readonly electionTimeoutMs?: number;
  /** unary calls that take longer are logged, ms */
  readonly warningUnaryMs?: number;
  readonly stopGrpcServiceOnDefrag?: boolean;
  readonly enableGateway?: boolean;
  /** profiles under /debug/pprof */
  readonly enablePprof?: boolean;
  /** extensive: with a histogram of handling times for each method */
  readonly metrics?: "basic" | "extensive";
  /** wraps the handlers for tracing; absent: no tracing */
  readonly traced?: (table: ServiceTable) => ServiceTable;
  /** the keys of the v2 API, which etcd 3.6 has removed; provided for practicing with older tools and tutorials */
  readonly enableV2?: boolean;
  readonly cors?: readonly string[];
  readonly hostWhitelist?: readonly string[];
  /** in a lab; absent: web pages of any site have access, subject to `cors` and `hostWhitelist` */
  readonly visitors?: BrowserAccessRules;
}

/** The protocols that one address serves, in plaintext or over TLS. */
export interface ServedTraffic {
  readonly traffic: Traffic;
  readonly secure: boolean;
  readonly address: string;
}

export interface ClientService {
  /** host:port (or path) of each listen URL, in order, with the assigned ports */
  readonly addresses: readonly string[];
  readonly served: readonly ServedTraffic[];
  /** Serves the clients that were `held`. */
  release(): void;
  /**
   * Stops accepting clients and calls, except on the metrics URLs. Resolves when all calls, including watches, have
   * finished.
   */
  drain(): Promise<void>;
  /** Stops listening, lets unary calls finish, fails streams, and closes remaining connections after two seconds. */
  close(): Promise<void>;
}

/** @throws a system error if an address cannot be bound; all listeners are closed then */
export async function serveClients(server: EtcdServer, options: ServeOptions): Promise<ClientService> {
  const log = options.log ?? silentLog;
  const limits: GrpcLimits = {
    receiveBytesMax: (options.maxRequestBytes ?? MAX_REQUEST_BYTES) + MESSAGE_OVERHEAD_BYTES,
    sendBytesMax: SEND_BYTES_MAX,
    concurrentStreamsMax: options.maxConcurrentStreams ?? 4294967295,
  };
  const watchTimes = new WatchTimes();
  const builder = buildServices(server, options, limits, watchTimes);
  const handling = options.metrics === "extensive" ? new HandlingTimes() : undefined;
  const table = options.traced?.(builder.table) ?? builder.table;
  const routes = routesOf(handling?.measure(table) ?? table);
  const grpcServer = new GrpcServer(routes, {
    limits,
    keepalive: options.keepalive ?? { minTimeMs: 5000, intervalMs: 7_200_000, timeoutMs: 20_000 },
    onConnectionError: (error, peer) =>
      log.debug("client connection failed", { error: error.message, "remote-addr": peer }),
    ...headerTrace(process.env),
  });
  const sources: MetricSources = { server, routes, builder, handling, watchTimes, health: [], scrapes: new Scrapes() };
  const common = {
    visitors: options.visitors,
    onDefect: (error: unknown, path: string) =>
      log.warn("HTTP request failed", { path, error: error instanceof Error ? error.message : String(error) }),
  };
  const http = new Http1Server({
    ...common,
    cors: options.cors ?? ["*"],
    hostWhitelist: options.hostWhitelist ?? ["*"],
    refusesCommonNames: () => (options.enableGateway ?? true) && server.gate.enabled,
    onRebinding: (host) => log.warn("rejecting HTTP request to prevent DNS rebinding attacks", { host }),
  });
  addPages(http, sources, limits, options, log);
  // etcd serves these ports without its access controller, so they send no CORS headers
  const metricsHttp = new Http1Server({ ...common, hostWhitelist: ["*"] });
  addMetrics(metricsHttp, sources);
  sources.health.push(addHealth(metricsHttp, server, log));

  const listeners: ClientListener[] = [...(options.bound ?? [])];
  const close = async (): Promise<void> => {
    builder.close();
    await Promise.all(listeners.map((listener) => listener.close()));
    http.close();
    metricsHttp.close();
    await grpcServer.close(new EtcdError("Stopped"));
  };
  try {
    if (options.bound === undefined) listeners.push(...(await bindClients(options)));
    listeners.push(...(await bindMetrics(options.listenMetricsUrls ?? [], options)));
  } catch (error) {
    await close();
    throw error;
  }
  const refuse = (socket: Socket): void => void socket.destroy();
  const bridgeFor =
    (socket: Socket) =>
    (bridged: Duplex): void => {
      passCommonName(socket, bridged);
      http.accept(bridged);
    };
  const serve = (listener: ClientListener): void => {
    const { traffic } = listener;
    listener.serve({
      http2: traffic.startsWith("grpc")
        ? (socket) =>
            grpcServer.accept(
              socket,
              traffic === "grpc+http" && socket instanceof TLSSocket ? bridgeFor(socket) : undefined,
            )
        : refuse,
      http1:
        traffic === "metrics"
          ? (socket) => metricsHttp.accept(socket)
          : traffic === "grpc"
            ? refuse
            : (socket) => http.accept(socket),
    });
  };
  const ofClients = listeners.filter(({ traffic }) => traffic !== "metrics");
  for (const listener of listeners) if (options.held !== true || listener.traffic === "metrics") serve(listener);
  const release = (): void => ofClients.forEach(serve);
  const drain = async (): Promise<void> => {
    await Promise.all([...ofClients.map((listener) => listener.close()), grpcServer.drain(), http.drain()]);
  };
  const served = listeners.flatMap(({ traffic, plain, secure, address }) =>
    [plain, secure].flatMap((on, at): ServedTraffic[] => (on ? [{ traffic, secure: at === 1, address }] : [])),
  );
  return { addresses: listeners.map(({ address }) => address), served, release, drain, close };
}

function buildServices(
  server: EtcdServer,
  options: ServeOptions,
  limits: GrpcLimits,
  watchTimes: WatchTimes,
): ServiceBuilder {
  const log = options.log ?? silentLog;
  const builder = new ServiceBuilder(
    server,
    options.electionTimeoutMs ?? 1000,
    new RequestStats(log, options.warningUnaryMs ?? 300),
  );
  addKv(builder, options.maxTxnOps ?? 128);
  addRangeStream(builder, options.maxRequestBytes ?? MAX_REQUEST_BYTES);
  addWatch(
    builder,
    { fragmentBytesMax: limits.receiveBytesMax, progressIntervalMs: options.watchProgressNotifyIntervalMs ?? 600_000 },
    watchTimes,
    log,
  );
  addLease(builder);
  addCluster(builder);
  addAuth(builder);
  addMaintenance(builder, addGrpcHealth(builder, options.stopGrpcServiceOnDefrag ?? false, log));
  addElection(builder);
  addLock(builder);
  return builder;
}

function addPages(
  http: Http1Server,
  sources: MetricSources,
  limits: GrpcLimits,
  options: ServeOptions,
  log: Log,
): void {
  const { server, routes } = sources;
  sources.health.push(addHealth(http, server, log));
  addVersion(http, server);
  addDebugVars(http, server);
  addMetrics(http, sources);
  if (options.enableGateway ?? true) addGateway(http, newGateway(routes, limits));
  if (options.enablePprof ?? false) addPprof(http);
  if (options.enableV2 ?? false) addV2(http, server, limits.receiveBytesMax);
}
