/**
 * The leader-elected components, kube-scheduler and kube-controller-manager, as containers or units. Each reads its
 * flags and kubeconfig, serves its health probes, waits for its lease, and calls the API server with its own identity.
 * They run inside the lab process, because six more processes would take 400 MB.
 */
import { createPrivateKey, randomUUID } from "node:crypto";
import { createServer, type Server } from "node:https";
import type { HostAddressBook } from "../../base/platform/address-book.ts";
import type { Clock } from "../../base/platform/clock.ts";
import { userAgentOf } from "../../base/platform/kubernetes-versions.ts";
import { Suspension } from "../../base/platform/suspension.ts";
import type { ComponentChannel } from "../../base/probe/component-channel.ts";
import { CertificateAuthority } from "../../base/tls/certificate-authority.ts";
import { selfSigned } from "../../base/tls/self-signed.ts";
import { KubeClient } from "../../kubernetes/client/kube-client.ts";
import { KubeconfigError, readAccess } from "../../kubernetes/client/kubeconfig.ts";
import { Cluster, CACHED_RESOURCES } from "../../kubernetes/controllers/cluster.ts";
import { type ElectionTiming, Leader, leaseRequestMs } from "../../kubernetes/controllers/leader.ts";
import { CONTROLLER_NAMES, manage, type ManagerOptions } from "../../kubernetes/controllers/manager.ts";
import { RemoteApiAccess } from "../../kubernetes/controllers/remote-access.ts";
import { SCHEDULED, Scheduler } from "../../kubernetes/controllers/scheduling/scheduler.ts";
import { concernsManager, concernsScheduler } from "../../kubernetes/controllers/stepping/relevance.ts";
import { flagNotices, noticeText } from "../../kubernetes/settings/notices.ts";
import type { FileTree } from "../files/host-tree.ts";
import { Klog } from "../kubelet/klog.ts";
import type { RunningService, ServiceExit } from "../units/service-runner.ts";
import { electionTiming, timingProblem } from "./election-timing.ts";
import { componentFlags, durationFlag, parsedFlag, StartupError } from "./flags.ts";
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

/** Limits the wait for releasing the lease, so that an unresponsive API server does not block shutdown. */
const RELEASE_TIMEOUT_MS = 1000;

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
      this.begin(withConfiguration(flags, this.read, options.write));
    } catch (error) {
      if (!(error instanceof StartupError || error instanceof KubeconfigError)) throw error;
      this.fail(error.message);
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
    const end = (): void => this.end({ code: 0, signal: null, failure: "" });
    const timer = this.options.clock.after(RELEASE_TIMEOUT_MS, end);
    void this.cluster?.close();
    void Promise.resolve(this.leader?.close()).then(() => {
      timer.cancel();
      end();
    });
  }

  private begin(flags: ReadonlyMap<string, string>): void {
    const { name, version, book, clock, channel, hostTime: now } = this.options;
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
    for (const other of ["authentication-kubeconfig", "authorization-kubeconfig"])
      readAccess(flags.get(other) ?? kubeconfig, read);
    const [access, agent] = [readAccess(kubeconfig, read), userAgentOf(name, version)];
    const connect = (userAgent: string, timeoutMs?: number): KubeClient => {
      const client = new KubeClient(access, book, userAgent, { now, timeoutMs, suspension: this.suspension });
      this.clients.push(client);
      return client;
    };
    const settings = name === "kube-scheduler" ? undefined : this.managerOptions(flags, access.ca ?? "");
    const api = new RemoteApiAccess(connect(agent), flags.get("use-service-account-credentials") === "true");
    const work = (): void => {
      const log = (text: string): void => this.log.error("reflector.go:166", "Unhandled Error", text);
      const cluster = (this.cluster = new Cluster({
        api,
        release: this.options.version,
        mirrored: settings === undefined ? SCHEDULED : CACHED_RESOURCES,
        clock,
        draw: Math.random,
        log,
        channel,
        concerns: settings === undefined ? concernsScheduler : concernsManager,
      }));
      const scheduler = new Scheduler(cluster);
      cluster.start();
      if (settings === undefined) cluster.repeat(() => scheduler.sync());
      else manage(cluster, settings);
    };
    this.log.info("server.go:166", `Starting ${name}`, { version });
    listen();
    if (flags.get("leader-elect") === "false") return work();
    this.elect(new RemoteApiAccess(connect(`${agent}/leader-election`, leaseRequestMs(timing))), timing, work);
  }

  /** @param work starts the controllers @throws StartupError */
  private elect(api: RemoteApiAccess, timing: ElectionTiming, work: () => void): void {
    const { name, host, clock, channel, write } = this.options;
    const problem = timingProblem(timing);
    if (problem !== undefined) {
      if (name === "kube-scheduler") throw new StartupError(`couldn't create leader elector: ${problem}`);
      write(`panic: ${problem} [recovered, repanicked]`);
      return this.end({ code: 2, signal: null, failure: "" });
    }
    const lease = `kube-system/${name}`;
    this.log.plain("I", "leaderelection.go:257", `attempting to acquire leader lease ${lease}...`);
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
          ? this.log.plain("E", "leaderelection.go:436", `error retrieving resource lock ${lease}: ${why}`)
          : this.log.error("leaderelection.go:497", "Failed to update lease", why, { lock: lease }),
      onChange: (leads) => {
        this.log.plain(
          "I",
          "leaderelection.go:271",
          leads ? `successfully acquired lease ${lease}` : `failed to renew lease ${lease}: context deadline exceeded`,
        );
        // After losing the lease its state may be stale, so it exits and the kubelet or systemd restarts it.
        if (leads) work();
        else this.fail("leaderelection lost");
      },
    });
    this.leader.start();
  }

  /** @param ownCa the CA in its kubeconfig, which it publishes if it has no `--root-ca-file` @throws StartupError */
  private managerOptions(flags: ReadonlyMap<string, string>, ownCa: string): ManagerOptions {
    const file = (flag: string): string => {
      const path = flags.get(flag);
      try {
        return path === undefined ? "" : this.read(path);
      } catch (error) {
        throw new StartupError(`error reading --${flag}: open ${path!}: no such file or directory`, { cause: error });
      }
    };
    for (const flag of ["client-ca-file", "requestheader-client-ca-file"]) file(flag);
    const accountKey = file("service-account-private-key-file");
    const [cert, key] = [file("cluster-signing-cert-file"), file("cluster-signing-key-file")];
    const named = (flags.get("controllers") ?? "*")
      .split(",")
      .map((one) => one.replace(/-controller$/, "").replace(/(?<=\w)-(signer|cleaner|collector|lifecycle)/, "$1"));
    for (const name of named)
      if (!["*", "", ...CONTROLLER_NAMES].includes(name.replace(/^-/, "")))
        this.options.write(
          noticeText(this.options.name, `${name} in --controllers`, "it has no separate controller of that name"),
        );
    const podRange = flags.get("allocate-node-cidrs") === "true" ? flags.get("cluster-cidr") : undefined;
    return {
      rootCa: file("root-ca-file") || ownCa,
      hostTime: this.options.hostTime,
      ...(cert !== "" && {
        signing: {
          authority: parsedFlag(flags, "cluster-signing-key-file", () => CertificateAuthority.of(cert, key)),
          durationMs: durationFlag(flags, "cluster-signing-duration", 8760 * 3_600_000),
        },
      }),
      ...(accountKey !== "" && {
        accountKey: parsedFlag(flags, "service-account-private-key-file", () => createPrivateKey(accountKey)),
      }),
      ...(podRange !== undefined && { podRange }),
      nodeGraceMs: durationFlag(flags, "node-monitor-grace-period", 40_000),
      isOn: (one) =>
        named.includes(one) ||
        (named.includes("*") && !named.includes(`-${one}`) && one !== "bootstrapsigner" && one !== "tokencleaner"),
    };
  }

  private listen(host: string, port: number): void {
    const failed = (why: string): void =>
      this.fail(
        `failed to create listener: failed to listen on ${host}:${port}: listen tcp ${host}:${port}: bind: ${why}`,
      );
    const { certificate: cert, key } = selfSigned(["localhost", "127.0.0.1"], 1, new Date(this.options.clock.now()));
    this.server = createServer({ cert, key }, ({ url = "" }, response) => {
      const isHealth = /^\/(healthz|livez|readyz)/.test(url);
      const text = isHealth ? "ok" : `forbidden: User "system:anonymous" cannot get path "${url}"`;
      this.suspension.run(() => response.writeHead(isHealth ? 200 : 403).end(text));
    });
    this.server.on("error", () => failed("address already in use")).unref();
    try {
      openToLab(this.server, this.options.book).listen(this.options.book.listenAt({ host, port }), () =>
        this.log.plain("I", "secure_serving.go:213", `Serving securely on ${host}:${port}`),
      );
    } catch {
      throw new StartupError(
        `failed to create listener: failed to listen on ${host}:${port}: listen tcp ${host}:${port}: bind: cannot assign requested address`,
      );
    }
  }

  private fail(why: string): void {
    this.log.error("run.go:72", "command failed", why);
    this.end({ code: 1, signal: null, failure: "" });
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
