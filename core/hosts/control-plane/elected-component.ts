/**
 * The leader-elected components, kube-scheduler and kube-controller-manager, as containers or units. Each reads its
 * flags and kubeconfig, serves its health probes, waits for its lease, and calls the API server with its own identity.
 * They run inside the lab process, because six more processes would take 400 MB.
 */
import { randomUUID } from "node:crypto";
import { createServer, type Server } from "node:https";
import type { HostAddressBook } from "../../base/platform/address-book.ts";
import type { Clock } from "../../base/platform/clock.ts";
import { userAgentOf } from "../../base/platform/kubernetes-versions.ts";
import { Suspension } from "../../base/platform/suspension.ts";
import type { ComponentChannel } from "../../base/probe/component-channel.ts";
import { selfSigned } from "../../base/tls/self-signed.ts";
import { KubeClient } from "../../kubernetes/client/kube-client.ts";
import { KubeconfigError, readAccess } from "../../kubernetes/client/kubeconfig.ts";
import { Cluster, CACHED_RESOURCES } from "../../kubernetes/controllers/cluster.ts";
import { type ElectionTiming, Leader, leaseRequestMs } from "../../kubernetes/controllers/leader.ts";
import { manage, type ManagerOptions } from "../../kubernetes/controllers/manager.ts";
import { RemoteApiAccess } from "../../kubernetes/controllers/remote-access.ts";
import { SCHEDULED, Scheduler } from "../../kubernetes/controllers/scheduling/scheduler.ts";
import { concernsManager, concernsScheduler } from "../../kubernetes/controllers/stepping/relevance.ts";
import { flagNotices } from "../../kubernetes/settings/notices.ts";
import { refusedValue } from "../../kubernetes/settings/refused-values.ts";
import { listenFailure } from "../../programs/go/listen-failure.ts";
import type { FileTree } from "../files/host-tree.ts";
import { Klog } from "../kubelet/klog.ts";
import type { RunningService, ServiceExit } from "../units/service-runner.ts";
import { electionTiming, timingProblem } from "./election-timing.ts";
import { awaitFirstList, logFailedList, lookUpAuthentication } from "./first-list.ts";
import { componentFlags, StartupError, UsageError } from "./flags.ts";
import { controllerNotices, fileText, managerOptions } from "./manager-options.ts";
import { withConfiguration } from "./scheduler-configuration.ts";
import { decodeYaml } from "../../base/platform/decode-yaml.ts";
import { readFileSync } from "../../base/platform/confinement/fs.ts";
import { openToLab } from "../../base/platform/confinement/sockets.ts";

export const ELECTED_PORTS = { "kube-scheduler": 10_259, "kube-controller-manager": 10_257 } as const;
export type ElectedName = keyof typeof ELECTED_PORTS;

export interface ElectedOptions {
  readonly name: ElectedName;
  readonly args: readonly string[];
  readonly version: string;
  readonly host: string;
  /** the host's file system, or its container's */
  readonly tree: FileTree;
  readonly cwd: string;
  readonly book: HostAddressBook;
  readonly channel: ComponentChannel;
  readonly clock: Clock;
  /** the host's wall clock, for certificates and tokens */
  readonly hostTime: () => number;
  /** it serves its health probes, but never connects to an API server */
  readonly idle: boolean;
  readonly pid: number;
  readonly write: (line: string) => void;
}

export const idleNotice = (name: string): string =>
  `lab: ${name} does nothing here, because this lab holds a copy of a backup, whose objects must not change`;

/** Longer than the period of the probes, so that a probe needs no new handshake. */
const IDLE_CONNECTION_MS = 90_000;
/** Limits the wait for releasing the lease, so that an unresponsive API server does not block shutdown. */
const RELEASE_TIMEOUT_MS = 1000;
const FAILURE: ServiceExit = { code: 1, signal: null, failure: "" };

export class ElectedComponent implements RunningService {
  readonly pid: number;
  readonly ready = Promise.resolve();
  readonly ended: Promise<ServiceExit>;
  private finish!: (end: ServiceExit) => void;
  private readonly log: Klog;
  private readonly clients: KubeClient[] = [];
  private server: Server | undefined;
  private leader: Leader | undefined;
  private cluster: Cluster | undefined;
  private over = false;
  private isStopping = false;
  /** false while a scheduler has not yet listed the nodes */
  private isSynced = true;
  private readonly suspension = new Suspension();
  private readonly options: ElectedOptions;
  private readonly read = (path: string): string =>
    decodeYaml(readFileSync(this.options.tree.real(path, this.options.cwd)));

  constructor(options: ElectedOptions) {
    this.options = { ...options, clock: this.suspension.clock(options.clock) };
    this.pid = options.pid;
    this.ended = new Promise((resolve) => (this.finish = resolve));
    this.log = new Klog((line) => void (this.over || options.write(line)), options.clock, 1);
    try {
      const flags = componentFlags(options.name, options.args);
      for (const notice of flagNotices(options.name, flags, options.version)) options.write(notice);
      const refused = refusedValue(options.name, flags);
      if (refused !== undefined) throw new StartupError(refused);
      this.begin(withConfiguration(flags, this.read, options.write));
    } catch (error) {
      if (!(error instanceof StartupError || error instanceof KubeconfigError)) throw error;
      if (!(error instanceof UsageError)) this.fail(error.message);
      else {
        options.write(`Error: ${error.message}`);
        this.end(FAILURE);
      }
    }
  }

  status(): string {
    return "";
  }

  get paused(): boolean {
    return this.suspension.isPaused;
  }

  stop(graceMs: number): void {
    this.signal(graceMs === 0 ? "SIGKILL" : "SIGTERM");
    this.suspension.set(false);
  }

  signal(signal: NodeJS.Signals): boolean {
    if (signal === "SIGKILL") this.end({ code: null, signal, failure: "" });
    if (signal === "SIGSTOP" || signal === "SIGCONT") this.suspension.set(signal === "SIGSTOP");
    if (signal === "SIGTERM" || signal === "SIGINT") this.suspension.run(() => this.terminate());
    return true;
  }

  private terminate(): void {
    this.isStopping = true;
    const end = (): void => this.end({ code: 0, signal: null, failure: "" });
    const timer = this.options.clock.after(RELEASE_TIMEOUT_MS, end);
    void this.cluster?.close();
    void Promise.resolve(this.leader?.close()).then(() => {
      timer.cancel();
      end();
    });
  }

  private begin(flags: ReadonlyMap<string, string>): void {
    const { name, version, book, clock, hostTime: now } = this.options;
    const { read } = this;
    const listen = (): void =>
      this.listen(flags.get("bind-address") ?? "0.0.0.0", Number(flags.get("secure-port") ?? ELECTED_PORTS[name]));
    if (this.options.idle) {
      this.options.write(idleNotice(name));
      return listen();
    }
    const timing = electionTiming(flags);
    const kubeconfig = flags.get("kubeconfig");
    if (kubeconfig === undefined)
      throw new StartupError(
        "invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable",
      );
    for (const flag of ["tls-cert-file", "tls-private-key-file"]) fileText(read, flags.get(flag));
    fileText(read, flags.get("client-ca-file"), "unable to load client CA provider: ");
    fileText(
      read,
      flags.get("requestheader-client-ca-file"),
      "unable to create request header authentication config: ",
    );
    for (const other of ["authentication-kubeconfig", "authorization-kubeconfig"])
      readAccess(flags.get(other) ?? kubeconfig, read);
    const [access, agent] = [readAccess(kubeconfig, read), userAgentOf(name, version)];
    const connect = (userAgent: string, timeoutMs?: number): KubeClient => {
      const client = new KubeClient(access, book, userAgent, { now, timeoutMs, suspension: this.suspension });
      this.clients.push(client);
      return client;
    };
    if (name === "kube-controller-manager") for (const notice of controllerNotices(flags)) this.options.write(notice);
    const client = connect(agent);
    const work = (): void => this.work(flags, client);
    const isElected = flags.get("leader-elect") !== "false";
    const problem = isElected ? timingProblem(timing) : undefined;
    const lead = (): void =>
      isElected
        ? this.elect(new RemoteApiAccess(connect(`${agent}/leader-election`, leaseRequestMs(timing))), timing, work)
        : work();
    this.log.info("server.go:166", `Starting ${name}`, { version });
    listen();
    if (problem !== undefined) return this.refuseTiming(problem);
    if (name === "kube-controller-manager") return lead();
    this.isSynced = false;
    if (flags.has("authentication-kubeconfig")) void lookUpAuthentication(client, this.log);
    void awaitFirstList(client, clock, this.log, () => this.over || this.isStopping).then((isListed) => {
      this.isSynced = isListed;
      if (isListed) lead();
    });
  }

  /** Starts the scheduler or the controllers. */
  private work(flags: ReadonlyMap<string, string>, client: KubeClient): void {
    const { name, version, clock, channel, hostTime } = this.options;
    let settings: ManagerOptions | undefined;
    try {
      if (name !== "kube-scheduler") settings = managerOptions(flags, this.read, client.access.ca ?? "", hostTime);
    } catch (error) {
      if (!(error instanceof StartupError)) throw error;
      this.log.error("controllermanager.go:278", "Error building controllers", error.message);
      return this.end(FAILURE);
    }
    const cluster = (this.cluster = new Cluster({
      api: new RemoteApiAccess(client, flags.get("use-service-account-credentials") === "true"),
      release: version,
      mirrored: settings === undefined ? SCHEDULED : CACHED_RESOURCES,
      clock,
      draw: Math.random,
      log: (text) => this.log.error("reflector.go:166", "Unhandled Error", text),
      onFailedList: (kind, why) => logFailedList(this.log, kind, why),
      channel,
      concerns: settings === undefined ? concernsScheduler : concernsManager,
    }));
    const scheduler = new Scheduler(cluster);
    cluster.start();
    if (settings === undefined) cluster.repeat(() => scheduler.sync());
    else manage(cluster, settings);
  }

  private refuseTiming(problem: string): void {
    if (this.options.name === "kube-scheduler") return this.fail(`couldn't create leader elector: ${problem}`);
    this.options.write(`panic: ${problem} [recovered, repanicked]`);
    this.end({ code: 2, signal: null, failure: "" });
  }

  /** @param work starts the controllers */
  private elect(api: RemoteApiAccess, timing: ElectionTiming, work: () => void): void {
    const { name, host, clock, channel } = this.options;
    const lock = `kube-system/${name}`;
    this.log.info("leaderelection.go:258", "Attempting to acquire leader lease...", { lock });
    const identity = `${host}_${randomUUID()}`;
    channel.report({ kind: "identity", identity });
    this.leader = new Leader({
      api,
      clock,
      name,
      identity,
      timing,
      onFailure: (failed, why) =>
        failed === "read"
          ? this.log.error("leaderelection.go:461", "Error retrieving lease lock", why, { lock })
          : this.log.error("leaderelection.go:497", "Failed to update lease", why, { lock }),
      onChange: (leads) => {
        if (leads) {
          this.log.info("leaderelection.go:272", "Successfully acquired lease", { lock });
          return work();
        }
        // After losing the lease its state may be stale, so it exits and the kubelet or systemd restarts it.
        this.log.info("leaderelection.go:304", "Failed to renew lease", { lock, err: "context deadline exceeded" });
        if (name === "kube-scheduler") this.log.error("server.go:337", "Leaderelection lost", "");
        else this.log.error("controllermanager.go:413", "leaderelection lost/stopped", "");
        this.end(FAILURE);
      },
    });
    this.leader.start();
  }

  private listen(host: string, port: number): void {
    const failed = (error: unknown): void => this.fail(listenFailure(`${host}:${port}`, error));
    const { certificate: cert, key } = selfSigned(["localhost", "127.0.0.1"], 1, new Date(this.options.clock.now()));
    this.server = createServer({ cert, key, keepAliveTimeout: IDLE_CONNECTION_MS }, ({ url = "" }, response) => {
      const [status, text] = !/^\/(healthz|livez|readyz)/.test(url)
        ? [403, `forbidden: User "system:anonymous" cannot get path "${url}"`]
        : url.startsWith("/readyz") && !this.isSynced
          ? [500, "[-]sched-handler-sync failed: reason withheld\nreadyz check failed\n"]
          : [200, "ok"];
      this.suspension.run(() => response.writeHead(status).end(text));
    });
    this.server.on("error", failed).unref();
    try {
      openToLab(this.server, this.options.book).listen(this.options.book.listenAt({ host, port }), () =>
        this.log.plain("I", "secure_serving.go:213", `Serving securely on ${host}:${port}`),
      );
    } catch (error) {
      throw new StartupError(listenFailure(`${host}:${port}`, error), { cause: error });
    }
  }

  private fail(why: string): void {
    this.log.error("run.go:72", "command failed", why);
    this.end(FAILURE);
  }

  private end(end: ServiceExit): void {
    this.over = true;
    this.leader?.abandon();
    void this.cluster?.close();
    for (const client of this.clients) client.close();
    this.server?.close().closeAllConnections();
    this.suspension.set(false);
    this.finish(end);
  }
}
