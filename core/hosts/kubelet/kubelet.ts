/**
 * A host's kubelet. It reads the manifest directory, runs those static pods, and reports them to an API server when one
 * is reachable. Pods from the API server are simulated. The kubelet runs inside the lab process; its containers keep
 * running when it stops.
 */
import { createServer, type Server } from "node:http";
import { hasChange } from "../../base/platform/kubernetes-changes/index.ts";
import { textAt } from "../../kubernetes/server/objects/kube-object.ts";
import { userAgentOf } from "../../base/platform/kubernetes-versions.ts";
import { Suspension } from "../../base/platform/suspension.ts";
import type { ComponentChannel } from "../../base/probe/component-channel.ts";
import { KubeClient } from "../../kubernetes/client/kube-client.ts";
import type { Access } from "../../kubernetes/client/kubeconfig.ts";
import { Cluster } from "../../kubernetes/controllers/cluster.ts";
import { RemoteApiAccess } from "../../kubernetes/controllers/remote-access.ts";
import { type PodHost, SimulatedPods } from "../../kubernetes/controllers/simulated/pods.ts";
import { rejectionOf } from "../../kubernetes/controllers/simulated/admission.ts";
import { concernsKubelet } from "../../kubernetes/controllers/stepping/relevance.ts";
import { KUBELET_CLIENT } from "../../programs/kubeadm/files/kubelet.ts";
import { StartupError } from "../control-plane/flags.ts";
import { type CertificateRequestOptions, type KeyPair, requestCertificate } from "./certificate-request.ts";
import { loadPair, storePair } from "./certificate-store.ts";
import { type Credentials, credentialsOf, finishBootstrap } from "./credentials.ts";
import { allocatable } from "./node-status.ts";
import { configuredPair, KUBELET_SERVER, refuseHandshakes, selfSignedPair } from "./serving-certificate.ts";
import { podNetwork } from "./pod-network.ts";
import { RuntimeHealth } from "./runtime-health.ts";
import { driverNotice, isDriverRefused, sandboxProblem, type SandboxSettings } from "./sandbox-problem.ts";
import { noticeText } from "../../kubernetes/settings/notices.ts";
import { type KubeletSettings, kubeletSettings } from "./settings.ts";
import type { HostAddressBook } from "../../base/platform/address-book.ts";
import type { Clock } from "../../base/platform/clock.ts";
import { isUnwritable } from "../../base/platform/node/path-conflicts.ts";
import { openToLab } from "../../base/platform/confinement/sockets.ts";
import { criProblem } from "../../userland/containerd-config.ts";
import { containerdVersion, type ContainerControl } from "../../userland/containers.ts";
import type { ShellWorld } from "../../userland/world.ts";
import type { FileTree } from "../files/host-tree.ts";
import type { RunningService, ServiceExit } from "../units/service-runner.ts";
import type { ApplicationPods } from "./application-pods.ts";
import { applicationSandboxes } from "./application-sandboxes.ts";
import { BackOff } from "./back-off.ts";
import type { ContainerRuntime } from "./container-runtime.ts";
import { Klog } from "./klog.ts";
import { KUBELET_PORT, KubeletServer } from "./kubelet-server.ts";
import { ManifestDirectory, type WatchDirectory } from "./manifest-directory.ts";
import { MirrorPods } from "./mirror-pods.ts";
import { PodStatuses } from "./pod-status.ts";
import { PodTokens } from "./pod-tokens.ts";
import { PodWorker } from "./pod-worker.ts";
import type { ProbeCall } from "./prober.ts";
import { fullName, type StaticPod } from "./static-pod.ts";

export interface KubeletOptions {
  readonly host: string;
  readonly address: string;
  readonly args: readonly string[];
  readonly version: string;
  /** the release with which the host was set up, which decides the version of containerd */
  readonly hostRelease: string;
  /** It runs only static pods and never connects to an API server, even if it has a kubeconfig. */
  readonly standalone?: boolean;
  readonly tree: FileTree;
  readonly book: HostAddressBook;
  readonly channel: ComponentChannel;
  readonly clock: Clock;
  /** the host's wall clock, for certificates */
  readonly hostTime: () => number;
  readonly runtime: ContainerRuntime;
  readonly watch: WatchDirectory;
  readonly probe: ProbeCall;
  /** Writes a line to the journal. */
  readonly write: (line: string) => void;
  readonly pid: number;
  readonly containers: ContainerControl;
  readonly applicationPods: ApplicationPods;
  readonly world: () => ShellWorld;
}

const HEALTH_PORT = 10_248;

export class Kubelet implements RunningService {
  readonly pid: number;
  readonly ready = Promise.resolve();
  readonly ended: Promise<ServiceExit>;
  private finish!: (end: ServiceExit) => void;
  private readonly log: Klog;
  private readonly backOff = new BackOff();
  private readonly workers = new Map<string, PodWorker>();
  private allocatable: unknown;
  private wanted: readonly StaticPod[] = [];
  private directory: ManifestDirectory | undefined;
  private mirrors: MirrorPods | undefined;
  /**
   * UIDs of static pods that were not admitted. They stay rejected until the manifest changes or the kubelet restarts.
   */
  private readonly rejected = new Set<string>();
  private server: { close(): void } | undefined;
  private readonly statuses: PodStatuses;
  private node = "";
  private sandboxSettings!: () => SandboxSettings;
  private runtimeHealth: RuntimeHealth | undefined;
  /** undefined until it has an API server, because static pods need no pod network */
  private network: PodHost | undefined;
  private health: Server | undefined;
  private client: KubeClient | undefined;
  private cluster: Cluster | undefined;
  private readonly tokens = new PodTokens();
  private over = false;
  private readonly suspension = new Suspension();
  private readonly options: KubeletOptions;

  constructor(options: KubeletOptions) {
    this.options = { ...options, clock: this.suspension.clock(options.clock) };
    const { clock, runtime, address, pid, write } = options;
    this.ended = new Promise((resolve) => (this.finish = resolve));
    this.pid = pid;
    this.log = new Klog(write, clock, pid);
    this.statuses = new PodStatuses(runtime, address, () => clock.now());
    try {
      this.begin(kubeletSettings(options.args, options.tree, (endpoint) => this.dialRuntime(endpoint)));
    } catch (error) {
      this.failWith(error);
    }
  }

  private failWith(error: unknown): void {
    if (error instanceof StartupError) this.fail(error.message);
    else if (isUnwritable(error)) this.fail(`failed to run Kubelet: ${this.options.tree.shownText(error.message)}`);
    else throw error;
  }

  private begin(settings: KubeletSettings): void {
    const { options, log } = this;
    const { tree, book, clock, version, address } = options;
    const { directory } = settings;
    const now = options.hostTime();
    const node = (this.node = settings.node || options.host);
    log.info("server.go:520", "Kubelet version", { kubeletVersion: version });
    for (const notice of settings.notices(version)) options.write(notice);
    if (!["", "0.0.0.0", address].includes(settings.nodeIp))
      options.write(noticeText("kubelet", "--node-ip", "a node always reports its host's address"));
    this.connectRuntime(settings);
    const credentials =
      settings.kubeconfig === "" || options.standalone === true ? undefined : credentialsOf(settings, tree, now, log);
    log.info(
      "kubelet.go:446",
      credentials === undefined
        ? "Kubelet is running in standalone mode, will skip API server sync"
        : "Attempting to sync node with API server",
    );
    const pair = settings.serverTlsBootstrap
      ? loadPair(tree, KUBELET_SERVER, now)
      : settings.tlsCertFile === "" && settings.tlsKeyFile === ""
        ? selfSignedPair(tree, node, address, new Date(now))
        : configuredPair(tree, settings.tlsCertFile, settings.tlsKeyFile);
    this.serve(pair, settings);
    if (credentials !== undefined)
      this.register(credentials, node, settings, settings.serverTlsBootstrap && pair === undefined).catch(
        (error: unknown) => this.failWith(error),
      );
    this.health = createServer((_, response) =>
      this.suspension.run(() => response.setHeader("connection", "close").end("ok")),
    ).unref();
    openToLab(this.health, book)
      .on("error", (error) => log.error("server.go:950", "Failed to start healthz server", error.message))
      .listen(book.listenAt({ host: "127.0.0.1", port: HEALTH_PORT }));
    if (directory === "") return this.step();
    log.info("kubelet.go:352", "Adding static pod path", { path: directory });
    this.allocatable = allocatable(settings.maxPods);
    this.directory = new ManifestDirectory({
      directory,
      tree,
      node,
      clock,
      log,
      watch: options.watch,
      onPods: (pods) => this.take(pods),
    });
    this.directory.start();
  }

  /** @returns why the runtime cannot be used; "" if it can */
  private dialRuntime(endpoint: string): string {
    const problem = criProblem(endpoint, this.options.containers.daemon());
    const [, failure] = problem.split("Unavailable desc = ");
    const target = `{Addr: "${endpoint.replace("unix://", "")}", ServerName: "localhost", }`;
    if (failure !== undefined)
      this.log.plain(
        "W",
        "logging.go:55",
        `[core] [Channel #1 SubChannel #2] grpc: addrConn.createTransport failed to connect to ${target}. Err: ${failure}`,
      );
    return problem;
  }

  private connectRuntime(settings: KubeletSettings): void {
    const { containers, hostRelease: release, clock, runtime, write } = this.options;
    const first = containers.daemon()!;
    this.sandboxSettings = () => ({ ...settings, release, runtime: containers.daemon() ?? first });
    if (hasChange(release, "containerd2"))
      this.log.info("server.go:1448", "Using cgroup driver setting received from the CRI runtime", {
        cgroupDriver: first.cgroupDriver,
      });
    const notice = driverNotice(this.sandboxSettings());
    if (notice !== undefined) write(notice);
    // With another driver, the kubelet finds no cgroup of a running pod, and replaces the pod's sandbox.
    if (isDriverRefused(this.sandboxSettings()))
      for (const sandbox of runtime.sandboxes) {
        sandbox.ready = false;
        void runtime.stopSandbox(sandbox, sandbox.pod.graceS * 1000);
      }
    this.runtimeHealth = new RuntimeHealth({
      clock,
      log: this.log,
      criProblem: () => criProblem(settings.runtimeEndpoint, containers.daemon()),
      networkProblem: () => this.network?.networkProblem() ?? "",
      onChange: () => {
        this.step();
        for (const worker of this.workers.values()) worker.sync();
      },
    });
  }

  private connect(access: Access): KubeClient {
    this.client?.close();
    return (this.client = new KubeClient(access, this.options.book, userAgentOf("kubelet", this.options.version), {
      now: this.options.hostTime,
      suspension: this.suspension,
    }));
  }

  /** @param pair undefined if there is no serving certificate yet */
  private serve(pair: KeyPair | undefined, { clientCa, config }: KubeletSettings): void {
    const { options, log } = this;
    this.server?.close();
    this.server =
      pair === undefined
        ? refuseHandshakes(options.book.listenAt({ host: options.address, port: KUBELET_PORT }), options.book, log)
        : new KubeletServer({
            ...options,
            pair,
            clientCa,
            config,
            log,
            suspension: this.suspension,
            tokens: this.tokens,
          });
  }

  /** Requests the certificates that it lacks, and joins the cluster as soon as it has a client certificate. */
  private async register(
    credentials: Credentials,
    node: string,
    settings: KubeletSettings,
    needsServingCertificate: boolean,
  ): Promise<void> {
    const { tree, clock, address, hostTime } = this.options;
    const request = { node, clock, log: this.log, isStopped: () => this.over };
    let { access } = credentials;
    if (credentials.isBootstrap) {
      const issued = await requestCertificate({ ...request, client: this.connect(access) });
      if (issued === undefined || this.over) return;
      access = finishBootstrap(tree, settings.kubeconfig, access, issued, hostTime());
    }
    const client = this.connect(access);
    this.join(client, node, settings);
    if (credentials.mustRotate) this.rotate({ ...request, client }).catch((error: unknown) => this.failWith(error));
    const serving = needsServingCertificate
      ? await requestCertificate({ ...request, client, hosts: [node, address] })
      : undefined;
    if (serving === undefined || this.over) return;
    storePair(tree, KUBELET_SERVER, serving, hostTime());
    this.serve(serving, settings);
  }

  /** The node works while its request is pending. The kubelet presents the new certificate after its next start. */
  private async rotate(request: CertificateRequestOptions): Promise<void> {
    const issued = await requestCertificate(request);
    if (issued !== undefined && !this.over)
      storePair(this.options.tree, KUBELET_CLIENT, issued, this.options.hostTime());
  }

  private join(client: KubeClient, node: string, settings: KubeletSettings): void {
    const { options, log, statuses } = this;
    const { tree, clock, address, version } = options;
    const network = (this.network = podNetwork(tree, () => this.mirrors?.changed(), options.write));
    this.mirrors = new MirrorPods({
      ...settings,
      node,
      address,
      version,
      runtimeVersion: containerdVersion(options.hostRelease),
      problem: () => this.runtimeHealth!.problem(),
      onRegistered: () => this.step(),
      client,
      clock,
      log,
      statuses,
      workers: () => [...this.workers.values()],
    });
    const mirrored = { pods: { "spec.nodeName": node }, nodes: { "metadata.name": node } };
    this.cluster = new Cluster({
      api: new RemoteApiAccess(client),
      release: version,
      mirrored,
      clock,
      draw: Math.random,
      channel: options.channel,
      concerns: concernsKubelet(node),
      log: (text) => log.error("reflector.go:166", "Unhandled Error", text),
    });
    const pods = new SimulatedPods(
      this.cluster,
      { name: node, address },
      {
        ...network,
        sandboxes: applicationSandboxes(options.applicationPods, log, clock, (uid) =>
          sandboxProblem(this.sandboxSettings(), tree, uid),
        ),
      },
    );
    this.cluster.observe({ kind: "identity", identity: node });
    this.cluster.start();
    this.cluster.repeat(() => pods.sync());
    this.cluster.repeat(() => pods.report());
    this.cluster.repeat(() => this.tokens.sync(client, this.cluster!.all("pods"), clock.monotonic()));
  }

  status(): string {
    return "";
  }

  get paused(): boolean {
    return this.suspension.isPaused;
  }

  stop(): void {
    this.end({ code: 0, signal: null, failure: "" });
  }

  signal(signal: NodeJS.Signals): boolean {
    if (this.over) return false;
    const end = (): void => this.end({ code: null, signal, failure: "" });
    if (signal === "SIGKILL") end();
    else if (signal === "SIGTERM" || signal === "SIGINT") this.suspension.run(end);
    else if (signal === "SIGSTOP" || signal === "SIGCONT") this.suspension.set(signal === "SIGSTOP");
    return true;
  }

  private fail(why: string): void {
    this.log.error("run.go:72", "command failed", why);
    this.end({ code: 1, signal: null, failure: "" });
  }

  private end(end: ServiceExit): void {
    if (this.over) return;
    this.over = true;
    this.directory?.stop();
    this.mirrors?.stop();
    this.runtimeHealth?.stop();
    this.server?.close();
    this.health?.close();
    void this.cluster?.close();
    this.client?.close();
    for (const worker of this.workers.values()) worker.leave();
    this.workers.clear();
    this.suspension.set(false);
    this.finish(end);
  }

  /** Takes the current pods of the manifest directory. */
  private take(pods: readonly StaticPod[]): void {
    this.wanted = pods;
    this.suspension.run(() => this.step());
  }

  /** Stops unwanted pods and starts wanted ones. A pod waits for its predecessor of the same name to stop. */
  private step(): void {
    if (this.over) return;
    if (this.runtimeHealth!.isDown()) return this.mirrors?.changed();
    const uids = new Set(this.wanted.map((pod) => pod.uid));
    for (const [uid, worker] of this.workers) {
      if (uids.has(uid) || worker.terminating) continue;
      this.terminate(worker);
    }
    this.endOrphans(uids);
    for (const uid of this.rejected) if (!uids.has(uid)) this.rejected.delete(uid);
    // Pods that were running before a kubelet restart keep their resources.
    const running = new Set(this.options.runtime.sandboxes.flatMap(({ pod, ready }) => (ready ? [pod.uid] : [])));
    for (const pod of this.wanted.toSorted((a, b) => Number(running.has(b.uid)) - Number(running.has(a.uid)))) {
      if (this.workers.has(pod.uid) || this.rejected.has(pod.uid)) continue;
      if ([...this.workers.values()].some((one) => fullName(one.pod) === fullName(pod))) continue;
      if (!running.has(pod.uid) && !this.admit(pod)) continue;
      const worker = this.makeWorker(pod);
      this.workers.set(pod.uid, worker);
      worker.sync();
    }
    this.mirrors?.changed();
  }

  private admit(pod: StaticPod): boolean {
    const admitted = [...this.workers.values()].flatMap((one) => (one.terminating ? [] : [one.pod.object]));
    const rejection = rejectionOf(pod.object, admitted, this.allocatable);
    if (rejection === undefined) return true;
    const { reason, message, cause } = rejection;
    this.rejected.add(pod.uid);
    if (cause !== undefined)
      this.log.info(
        "predicate.go:212",
        "Failed to admit pod, unexpected error while attempting to recover from admission failure",
        {
          pod: fullName(pod),
          err: cause,
        },
      );
    this.log.info("kubelet.go:2357", "Pod admission denied", { podUID: pod.uid, pod: fullName(pod), reason, message });
    this.mirrors?.report(pod, { type: "Warning", reason, message, container: "" });
    return false;
  }

  private makeWorker(pod: StaticPod): PodWorker {
    const { runtime, tree, clock, probe } = this.options;
    return new PodWorker(pod, {
      runtime,
      tree,
      clock,
      log: this.log,
      backOff: this.backOff,
      suspension: this.suspension,
      probe,
      isRuntimeDown: () => this.runtimeHealth!.isDown(),
      sandboxProblem: () => sandboxProblem(this.sandboxSettings(), tree, pod.uid),
      onChange: () => this.mirrors?.changed(),
      onEvent: (event) => this.mirrors?.report(pod, event),
    });
  }

  private terminate(worker: PodWorker): void {
    void worker.terminate().then(() => {
      if (this.workers.get(worker.pod.uid) === worker) this.workers.delete(worker.pod.uid);
      this.backOff.forget(`${worker.pod.uid}/`);
      this.statuses.forget(worker.pod.uid);
      this.step();
    });
  }

  /** Stops running pods that no longer have a manifest. */
  private endOrphans(uids: ReadonlySet<string>): void {
    for (const { pod, ready } of this.options.runtime.sandboxes) {
      if (!ready || uids.has(pod.uid) || this.workers.has(pod.uid)) continue;
      // A kubelet cleans up only after it has found its Node, so a renamed host keeps its former pods.
      if (
        textAt(pod.object, "spec.nodeName") !== this.node &&
        this.options.standalone !== true &&
        !this.mirrors?.isRegistered
      )
        continue;
      const worker = this.makeWorker(pod);
      this.workers.set(pod.uid, worker);
      this.terminate(worker);
    }
  }
}
