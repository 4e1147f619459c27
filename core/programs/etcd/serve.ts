/**
 * Starts a member and its listeners (etcd server/embed): first the peer ports, then the member and its metrics, then
 * client traffic once the member is ready.
 */
import { isIP } from "node:net";
import { type ClientListenOptions, type ClientListener, bindClients } from "../../etcd/rpc/client-listeners.ts";
import { Tracing } from "../../etcd/rpc/tracing.ts";
import { type ClientService, type ServeOptions, serveClients } from "../../etcd/rpc/serve-clients.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { programDisk } from "../../base/platform/node/disk.ts";
import { weakLocks } from "../../base/platform/node/file-lock.ts";
import type { HostAddressBook } from "../../base/platform/address-book.ts";
import type { LabChannel } from "../../base/probe/channel.ts";
import { printInitialCluster } from "../../etcd/membership/initial-cluster.ts";
import { MemberFailure } from "../../etcd/server/runtime-status.ts";
import { electionTicks, requestTimeoutMs } from "../../etcd/server/options.ts";
import { PeerPort } from "../../etcd/server/peers/peer-port.ts";
import { type RunningMember, startMember } from "../../etcd/server/start-member.ts";
import { TlsDialer } from "../../base/tls/tls-dial.ts";
import { warnOfLimits } from "./limit-warnings.ts";
import type { ZapLog } from "./log.ts";
import { discoverWith, resolveInitialMembers, initialMembersIfNew } from "./initial-members.ts";
import { notifySystemd } from "./notify-systemd.ts";
import type { Settings } from "./settings.ts";
import { systemResolver } from "./srv-discovery.ts";
import { prepareClientTls, preparePeerTls, logClientTls } from "./tls-settings.ts";
import { TraceExporter } from "./trace-exporter.ts";
import { addressOf, printDuration } from "./values.ts";
import { loggingRefusals, registerOwnUrls } from "./stored-peers.ts";

export interface ServeEnvironment {
  readonly log: ZapLog;
  readonly addressBook: HostAddressBook;
  readonly channel: LabChannel | undefined;
  /** aborted to stop the member gracefully */
  readonly stop: AbortSignal;
}

/** Runs the member until it is stopped or removed. @throws the startup error; MemberFailure for a later failure */
export async function serve(settings: Settings, environment: ServeEnvironment): Promise<void> {
  const { log, addressBook, channel, stop } = environment;
  const peerPort = new PeerPort();
  let options = settings.member;
  let running: RunningMember | undefined;
  let bound: readonly ClientListener[] = [];
  let clients: ClientService | undefined;
  const { reusePort } = settings.service;
  const traces = tracesOf(settings, environment);
  try {
    log.info("configuring peer listeners", { "listen-peer-urls": options.listenPeerUrls });
    const peerTls = preparePeerTls(settings.tls, options.listenPeerUrls, options.dataDir, log);
    await peerPort.listen(options.listenPeerUrls, addressBook, { tls: peerTls, log, reusePort });
    const peerDialer = new TlsDialer(peerTls, []);
    log.info("configuring client listeners", { "listen-client-urls": options.listenClientUrls });
    const clientTls = prepareClientTls(
      settings.tls,
      [...options.listenClientUrls, ...settings.service.listenClientHttpUrls],
      options.dataDir,
      log,
    );
    const listening = {
      listenUrls: options.listenClientUrls,
      listenHttpUrls: settings.service.listenClientHttpUrls,
      tls: clientTls,
      addressBook,
      log,
      reusePort,
    };
    bound = await bindClients(listening);
    if (settings.failure !== undefined) throw settings.failure;
    registerOwnUrls(options, addressBook);
    options = { ...options, initialCluster: await initialMembersIfNew(settings, systemResolver(addressBook), log) };
    reportSettings({ ...settings, member: options }, log);
    warnOfLimits(options, log);
    const random = { float: Math.random, below: (bound: number) => Math.floor(Math.random() * bound) };
    const naming = {
      discover: discoverWith(settings, addressBook, log, stop),
      nameMembers: () => resolveInitialMembers(settings, systemResolver(addressBook), log),
    };
    running = await startMember(options, {
      disk: programDisk,
      clock: nodeClock,
      random,
      addressBook: loggingRefusals(addressBook, log),
      log,
      channel,
      peerDialer,
      ...localAddress(settings, log),
      ...naming,
      stop,
    });
    const weak = weakLocks();
    if (weak !== undefined)
      log.warn(
        "the data directory is locked only against other Quorum Lab members on this computer, not against upstream etcd or another container",
        {
          "data-dir": options.dataDir,
          reason: weak,
        },
      );
    const { member, server, status, handlePeer } = running;
    // only after the member listens to its lab, because queued IPC messages go to the first listener
    let allEnd = false;
    const hurried = new Promise<void>((resolve) =>
      channel?.onWord((word) => {
        if (word.type !== "hurry") return;
        allEnd = word.allEnd === true;
        resolve();
      }),
    );
    peerPort.serve(handlePeer);
    clients = await serveClients(server, {
      ...listening,
      ...serviceOptions(settings),
      ...(traces === undefined ? {} : { traced: (table) => traces.tracing.trace(table) }),
      ...visitorsOf(settings, addressBook),
      bound,
      held: true,
    });
    for (const { traffic, address } of clients.served)
      if (traffic === "metrics") log.info("serving metrics", { address });
    log.info("now serving peer/client/metrics", {
      "local-member-id": server.memberId.toString(16),
      "initial-advertise-peer-urls": options.advertisePeerUrls,
      "listen-peer-urls": options.listenPeerUrls,
      "advertise-client-urls": options.advertiseClientUrls,
      "listen-client-urls": options.listenClientUrls,
      "listen-metrics-urls": settings.service.listenMetricsUrls,
    });
    for (const url of options.listenPeerUrls)
      log.info("serving peer traffic", { address: url.replace(/^https?:\/\//, "") });
    const stopped = stop.aborted
      ? Promise.resolve()
      : new Promise<void>((resolve) => stop.addEventListener("abort", () => resolve(), { once: true }));
    const first = await Promise.race([
      member.published.then(() => "ready" as const),
      stopped.then(() => "stopped" as const),
      status.end,
    ]);
    if (first === "ready") {
      logClientTls(clientTls, settings.tls.cipherSuites, log);
      clients.release();
      log.info("ready to serve client requests");
      await notifySystemd(process.env, log);
      for (const { traffic, secure, address } of clients.served) {
        if (traffic !== "metrics")
          log.info(
            secure
              ? "serving client traffic securely"
              : "serving client traffic insecurely; this is strongly discouraged!",
            { traffic, address },
          );
      }
    }
    let end = typeof first === "object" ? first : await Promise.race([stopped.then(() => undefined), status.end]);
    log.info("closing etcd server", {
      name: options.name,
      "data-dir": options.dataDir,
      "advertise-peer-urls": options.advertisePeerUrls,
      "advertise-client-urls": options.advertiseClientUrls,
    });
    if (end === undefined) {
      // requests in progress, including watches, are served for up to the request timeout (embed/etcd.go, Close)
      const patience = status.pause(requestTimeoutMs(options));
      end = await Promise.race([Promise.race([clients.drain(), hurried, patience]).then(() => undefined), status.end]);
    }
    if (end?.kind === "failed") throw end.error;
    await member.shutDown(end === undefined && !allEnd);
    log.info("closed etcd server", {
      name: options.name,
      "data-dir": options.dataDir,
      "advertise-peer-urls": options.advertisePeerUrls,
      "advertise-client-urls": options.advertiseClientUrls,
    });
  } finally {
    await clients?.close();
    await Promise.all(bound.map((listener) => listener.close()));
    peerPort.close();
    await traces?.exporter.close();
  }
}

/** The tracer for client requests and its exporter; undefined if tracing is off. */
function tracesOf(
  { member, service }: Settings,
  { log, addressBook }: ServeEnvironment,
): { readonly tracing: Tracing; readonly exporter: TraceExporter } | undefined {
  const plan = service.tracing;
  if (plan === undefined) return undefined;
  const fields = {
    address: plan.address,
    "service-name": plan.serviceName,
    "service-instance-id": plan.instanceId,
    "sampling-rate": plan.samplingPerMillion,
  };
  log.debug("distributed tracing enabled", fields);
  const exporter = new TraceExporter(plan, member.version, addressBook, nodeClock, log);
  log.info("distributed tracing setup enabled");
  return { exporter, tracing: new Tracing(plan.samplingPerMillion, (span) => exporter.add(span)) };
}

/**
 * The gate SetMemberLocalAddr: connections to peers use this member's first advertised non-loopback address as their
 * source.
 */
function localAddress({ member, gates }: Settings, log: ZapLog): { readonly localAddress?: string } {
  if (gates.SetMemberLocalAddr !== true) return {};
  const urls = { "advertise-peer-urls": member.advertisePeerUrls };
  log.info("searching for a suitable member local address in AdvertisePeerURLs", urls);
  const address = member.advertisePeerUrls
    .map((url) => addressOf(url).host)
    .find((host) => isIP(host) !== 0 && !/^(127\.|::1$|0\.0\.0\.0$|::$)/.test(host));
  if (address === undefined) {
    log.warn("unable to set a member local address due to lack of suitable local addresses", urls);
    return {};
  }
  log.info("setting member local address", { LocalAddr: address });
  return { localAddress: address };
}

/** A lab's member allows cross-origin requests only if its flags say so; etcd's defaults allow all origins. */
function visitorsOf({ service }: Settings, { names }: HostAddressBook): Pick<ServeOptions, "visitors"> {
  if (names === undefined) return {};
  return {
    visitors: {
      ...(service.said.hostWhitelist ? {} : { names }),
      origins: service.said.cors ? (service.cors.length === 0 ? ["*"] : service.cors) : [],
    },
  };
}

function serviceOptions({
  member,
  service,
  gates,
}: Settings): Omit<ServeOptions, keyof ClientListenOptions | "bound" | "visitors"> {
  return {
    listenMetricsUrls: service.listenMetricsUrls,
    maxRequestBytes: member.maxRequestBytes,
    maxTxnOps: member.maxTxnOps,
    maxConcurrentStreams: member.maxConcurrentStreams,
    keepalive: {
      minTimeMs: service.keepaliveMinMs,
      intervalMs: service.keepaliveIntervalMs,
      timeoutMs: service.keepaliveTimeoutMs,
    },
    watchProgressNotifyIntervalMs: service.watchProgressNotifyMs,
    electionTimeoutMs: member.electionMs,
    warningUnaryMs: service.warningUnaryMs,
    stopGrpcServiceOnDefrag: gates.StopGRPCServiceOnDefrag === true,
    enableGateway: service.gateway,
    metrics: service.metrics,
    enableV2: service.enableV2,
    enablePprof: service.pprof,
    cors: service.cors,
    hostWhitelist: service.hostWhitelist,
  };
}

/** Logs etcd's startup line with its settings. Tools read some of its fields. */
function reportSettings({ member, service, gates }: Settings, log: ZapLog): void {
  log.info("starting an etcd server", {
    "etcd-version": member.version,
    "git-sha": "quorum-lab",
    "go-version": `node${process.version}`,
    "go-os": process.platform,
    "go-arch": process.arch,
    name: member.name,
    "data-dir": member.dataDir,
    "wal-dir": member.walDir ?? "",
    "force-new-cluster": member.forceNewCluster,
    "heartbeat-interval": printDuration(member.heartbeatMs),
    "election-timeout": printDuration(electionTicks(member) * member.heartbeatMs),
    "initial-election-tick-advance": member.initialElectionTickAdvance,
    "snapshot-count": member.snapshotCount,
    "max-wals": member.maxWals,
    "max-snapshots": member.maxSnapshots,
    "snapshot-catchup-entries": member.snapshotCatchupEntries,
    "initial-advertise-peer-urls": member.advertisePeerUrls,
    "listen-peer-urls": member.listenPeerUrls,
    "advertise-client-urls": member.advertiseClientUrls,
    "listen-client-urls": member.listenClientUrls,
    "listen-metrics-urls": service.listenMetricsUrls,
    "initial-cluster": printInitialCluster(member.initialCluster),
    "initial-cluster-state": member.newCluster ? "new" : "existing",
    "initial-cluster-token": member.initialClusterToken,
    "quota-backend-bytes": member.quotaBackendBytes,
    "max-request-bytes": member.maxRequestBytes,
    "max-concurrent-streams": member.maxConcurrentStreams,
    "pre-vote": member.preVote,
    "feature-gates": Object.entries(gates)
      .filter(([, on]) => on)
      .map(([name]) => `${name}=true`)
      .join(","),
    "initial-corrupt-check": member.initialCorruptCheck,
    "corrupt-check-time-interval": printDuration(member.corruptCheckMs),
    "auto-compaction-mode": member.autoCompaction?.mode ?? "periodic",
    "v2-deprecation": "write-only",
    "max-learners": member.maxLearners,
  });
}

export { MemberFailure };
