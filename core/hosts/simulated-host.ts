/**
 * One simulated host of a lab. Connects its file system, journal and service manager with the programs that run on it.
 */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { UnitFileError } from "../base/systemd/unit-file.ts";
import type { Daemon, ProgramIo } from "../programs/program.ts";
import { hostAddressBook } from "../programs/host-address-book.ts";
import type { Address, HostAddressBook } from "../base/platform/address-book.ts";
import { type EtcdFiles, type ProcessRow, type Serving, type ShellHost, UnitError } from "../userland/world.ts";
import { emulatedVersion } from "./member/emulated-version.ts";
import type { MemberView } from "../contract/members/state.ts";
import { dataDirectoryOf, settingsOf } from "./member/etcd-command.ts";
import { healthy, pageOf } from "./member/health-probe.ts";
import { HostMember } from "./member/host-member.ts";
import { accessOf, type ClientAccess, dialerOf } from "./host-access.ts";
import { HostScripts } from "./units/host-scripts.ts";
import { HostTree } from "./files/host-tree.ts";
import { emptyVolatileDirectories } from "./files/standard-directories.ts";
import { ApplicationPods } from "./kubelet/application-pods.ts";
import { KubeadmHost } from "./kubelet/kubeadm-host.ts";
import { probeFrom } from "./kubelet/probe-call.ts";
import { Journal } from "./units/journal.ts";
import { type MemberPlan, peerUrlOf } from "./member/member-files.ts";
import { DEFAULT_NAMES, readServiceNames, type ServiceNames } from "./member/service-names.ts";
import { HostApiservers } from "./apiserver/host-apiservers.ts";
import { ServiceManager } from "./units/service-manager.ts";
import type { UnitState } from "./units/unit-state.ts";
import { TlsError } from "../base/tls/tls-info.ts";
import { asUser, currentUser, ROOT } from "../base/platform/permissions/user.ts";
import type { Owners } from "../base/platform/permissions/owners.ts";
import { ETCD_RELEASES, VERSION_VARIABLE } from "../base/platform/etcd-versions.ts";
import { isPathConflict } from "../base/platform/node/path-conflicts.ts";
import { mapUrl } from "./native-addresses.ts";
import { BANNER, KERNEL, logKernelMessage } from "../userland/kernel/log.ts";
import { staticHostname } from "../userland/kernel/hostname.ts";
import type { ProcDirectory } from "../userland/kernel/proc-directory.ts";
import { setUpKernel } from "../userland/kernel/settings.ts";
import { procDirectoryOf } from "../userland/process-list.ts";
import { endOrphans } from "../userland/shell/processes.ts";
import { ComponentLinks } from "./control-plane/component-links.ts";
import { ProgramStarter } from "./program-starter.ts";
import { HostComponents } from "./control-plane/host-components.ts";
import type { ComponentName } from "../contract/control-plane/components.ts";
import { HostClock } from "./host-clock.ts";
import { HostNotices } from "./host-notices.ts";
import { HostPower } from "./host-power.ts";
import { setUpHostFiles, type SimulatedHostOptions } from "./host-setup.ts";
import { EtcdLauncher } from "./member/etcd-launcher.ts";
import { HostKeepalived } from "./keepalived/host-keepalived.ts";
import { NetworkInterface } from "./network/network-interface.ts";
import { HostProcessTable } from "./process-table.ts";
import { runQuorumLab } from "./quorum-lab-command.ts";
import { runRealTool } from "./real-etcd/run-tool.ts";

export type { HostPki } from "./host-setup.ts";

/** The grace period of each program when a host shuts down. etcd keeps serving its watches for up to 7 s. */
export const SHUTDOWN_GRACE_MS = 10_000;

export class SimulatedHost implements ShellHost {
  readonly name: string;
  hostname: string;
  bootedAt: number;
  readonly address: string;
  readonly addressBook: HostAddressBook;
  readonly network: NetworkInterface;
  readonly links: ComponentLinks;
  readonly clock: HostClock;
  readonly files: HostTree;
  readonly journal: Journal;
  readonly services: ServiceManager;
  private readonly proc: ProcDirectory;
  private readonly scripts: HostScripts;
  readonly apiservers: HostApiservers;
  private readonly starter: ProgramStarter;
  private readonly keepalived: HostKeepalived;
  /** The member's output: the journal, or its container's log. */
  readonly memberLog: Journal;
  /** undefined on systemd hosts */
  readonly kubeadm: KubeadmHost | undefined;
  readonly applicationPods: ApplicationPods;
  readonly parts: HostComponents;
  readonly notices = new HostNotices();
  readonly member: HostMember;
  readonly runRealTool: ShellHost["runRealTool"];
  private readonly owners: Owners;
  private clientAccess: ClientAccess;
  private names: ServiceNames;
  /** etcd was not set up on this host when the lab was opened. */
  private readonly wasBare: boolean;
  private readonly launcher: EtcdLauncher;
  private readonly processTable: HostProcessTable;
  private readonly power = new HostPower({
    shutDown: (graceMs) => this.shutDown(graceMs),
    startUp: () => this.startUp(),
  });

  constructor(private readonly options: SimulatedHostOptions) {
    const { own, directory, clock, realEtcd } = options;
    this.name = own.host;
    this.address = own.address;
    const root = join(directory, "hosts", own.host);
    mkdirSync(root, { recursive: true });
    this.bootedAt = clock.now();
    this.clock = new HostClock(clock);
    const spawnMember = this.clock.spawner(options.spawnMember);
    this.files = new HostTree(root, (names) => this.proc.refresh(names));
    this.proc = procDirectoryOf(this.files.root, () => this);
    this.applicationPods = new ApplicationPods(clock, options.onPodsChange);
    this.apiservers = new HostApiservers(clock, () => options.onChange());
    this.links = new ComponentLinks(hostAddressBook(options.addresses), this.apiservers, options);
    this.addressBook = { ...this.links.book, observer: this.links.sockets.observerFor("client") };
    this.network = new NetworkInterface(own.host, own.address, this.addressBook, options.subnet, options.onChange);
    this.owners = setUpHostFiles(this.files, options);
    this.names = this.readNames();
    this.hostname = staticHostname(this.files) ?? own.host;
    this.journal = new Journal(join(directory, "journal", `${own.host}.jsonl`), clock);
    this.member = new HostMember({
      ...options,
      files: this.files,
      lastLine: () => this.memberLog.last("etcd.service")?.text ?? "",
    });
    this.runRealTool = realEtcd && ((tool, io) => runRealTool(tool, io, realEtcd, this.files));
    this.scripts = new HostScripts({
      host: this,
      tree: this.files,
      clock,
      world: options.world,
      onChange: options.onChange,
    });
    this.processTable = new HostProcessTable(this.member, this.apiservers, this.scripts);
    this.launcher = new EtcdLauncher(this, options, {
      scripts: this.scripts,
      spawnMember,
      onMemberStart: (settings) => (this.clientAccess = accessOf(own, settings, this.files)),
    });
    this.keepalived = new HostKeepalived({ host: this, scripts: this.scripts, clock, world: options.world });
    this.starter = new ProgramStarter(this, {
      ...options,
      keepalived: this.keepalived,
      spawnMember,
      scripts: this.scripts,
      startEtcd: (...start) => this.launcher.start(...start),
    });
    this.services = new ServiceManager({
      tree: this.files,
      journal: this.journal,
      clock,
      startProgram: (...start) => this.starter.forUnit(...start),
      hostName: () => this.hostname,
      onChange: () => options.onChange(),
    });
    this.memberLog =
      options.plan.flavour === "kubeadm" || options.plan.rehearsal
        ? new Journal(join(directory, "journal", `${own.host}.etcd.jsonl`), clock)
        : this.journal;
    this.kubeadm = options.plan.flavour === "kubeadm" ? this.makeKubeadm() : undefined;
    this.parts = new HostComponents(own.host, this.services, this.kubeadm, this.network.routers);
    this.journal.follow((line) => {
      // A user may also run etcd as a unit on a kubeadm host.
      if (line.unit === this.etcdUnit && this.memberLog !== this.journal)
        this.memberLog.add("etcd.service", line.pid, line.text);
      this.notices.hear(line.text);
      if (this.parts.hearUnit(line)) options.onChange();
    });
    this.clientAccess = accessOf(own, this.unitSettings(), this.files);
    this.wasBare = options.plan.spare && !this.services.has(this.etcdUnit);
  }

  /** How clients connect to the running member or, if none is running, to the one that its unit would start. */
  get access(): ClientAccess {
    return this.clientAccess;
  }
  get clientUrl(): string {
    return this.clientAccess.url;
  }
  /**
   * The client URL for programs outside the lab. It differs from `clientUrl` if addresses are folded, and also works on
   * the hosts.
   */
  get outsideUrl(): string {
    const { host, port } = this.addressBook.resolve({ host: this.address, port: this.options.own.clientPort });
    // Every report of the member leads here, and `clientAccess.tls` would look at the certificate files.
    return `${this.clientAccess.url.startsWith("https:") ? "https" : "http"}://${host}:${port}`;
  }

  /** Where the member's next start will serve programs outside the lab; undefined if the host has no such member. */
  get configuredUrl(): string | undefined {
    if (!this.services.has(this.etcdUnit) && this.kubeadm?.manifests.find("etcd") === undefined) return undefined;
    const urls = this.unitSettings().get("listen-client-urls")?.split(",");
    const real = urls?.flatMap((url) => mapUrl(url, (address) => this.addressBook.resolve(address)) ?? []);
    return real === undefined || real.includes(this.outsideUrl) ? this.outsideUrl : real[0];
  }

  /** Whether the member has a leader and serves linearizable reads to the lab. */
  async isHealthy(timeoutMs: number): Promise<boolean> {
    try {
      return await healthy(
        this.clientAccess.url,
        this.addressBook,
        timeoutMs,
        dialerOf(this.clientAccess, this.files, [], this.clock.now),
      );
    } catch (error) {
      // Its certificates are missing or invalid, so no client can connect.
      if (error instanceof TlsError) return false;
      throw error;
    }
  }

  /** The member's /metrics page; undefined if it does not respond. */
  async metrics(timeoutMs: number): Promise<string | undefined> {
    try {
      const tls = dialerOf(this.clientAccess, this.files, [], this.clock.now);
      return await pageOf(this.clientAccess.url, "/metrics", this.addressBook, timeoutMs, tls);
    } catch (error) {
      if (error instanceof TlsError || isPathConflict(error)) return undefined;
      throw error;
    }
  }

  /**
   * Whether the API server has created the default objects, such as the `default` namespace; it starts listening before
   * that. A Secret that it cannot decrypt is ignored.
   * @param at a load balancer to ask instead
   */
  async isApiserverReady(
    timeoutMs: number,
    at: Address = { host: this.address, port: this.options.own.apiserverPort },
  ): Promise<boolean> {
    const target = {
      way: "http",
      scheme: "HTTPS",
      ...at,
      path: "/readyz?exclude=informer-sync&exclude=poststarthook/storage-readiness",
    } as const;
    return (await probeFrom(this.addressBook, this.kubernetesRelease)(target, timeoutMs)).ok;
  }

  /** Call after etcd's configuration was changed in the host's files while nothing was running. */
  reload(): void {
    this.names = this.readNames();
    this.services.reload();
    this.clientAccess = accessOf(this.options.own, this.unitSettings(), this.files);
  }

  view(): MemberView {
    return {
      host: this.name,
      ...(this.options.plan.zone !== "" && { zone: this.options.plan.zone }),
      ...(this.wasBare && !this.member.hasRun && { spare: true }),
      ...(this.network.addresses.length > 0 && { addresses: this.network.addresses.map(({ address }) => address) }),
      clientUrl: this.outsideUrl,
      peerUrl: peerUrlOf(this.options.own, this.options.plan.member.tls),
      ...this.member.view(),
    };
  }

  signal(pid: number, signal: NodeJS.Signals): boolean {
    this.services.signalled(pid, signal);
    const isSent = this.processTable.signal(pid, signal);
    if (signal === "SIGSTOP" || signal === "SIGTSTP" || signal === "SIGCONT") this.options.onChange();
    return isSent;
  }

  bookOf(component: ComponentName): HostAddressBook {
    return this.links.bookOf(component);
  }

  /** undefined if the component has no process of its own now */
  processOf(component: ComponentName): ProcessRow | undefined {
    return this.processes().find(({ command }) => command.split(" ")[0]!.split("/").at(-1) === component);
  }

  /** The API server's address on the local computer. */
  get apiserverAddress(): Address {
    return this.addressBook.resolve({ host: this.address, port: this.options.own.apiserverPort });
  }

  processes(): readonly ProcessRow[] {
    return this.processTable.rows();
  }

  dataDirectory(): string {
    if (this.pods !== undefined) return this.pods.dataDirectory();
    // etcd is not installed on this host yet.
    if (!this.services.has(this.etcdUnit)) return "/var/lib/etcd";
    const unit = this.services.nextStart(this.names.unit);
    return dataDirectoryOf(unit.command.slice(1), unit.environment, this.files, unit.workingDirectory);
  }

  /**
   * For background callers, which may run while a user is editing the unit.
   * @returns the real path, or undefined if the files cannot be read
   */
  findDataDirectory(): string | undefined {
    try {
      return this.files.real(this.dataDirectory());
    } catch (error) {
      if (error instanceof UnitFileError || isPathConflict(error)) return undefined;
      throw error;
    }
  }

  versionOf(program: string): string {
    const { real, etcd } = this.options.plan.member;
    return asUser(ROOT, () => emulatedVersion(program, this.files)) ?? real ?? ETCD_RELEASES[etcd];
  }

  get kubernetesRelease(): string {
    return this.options.plan.member.kubernetes;
  }

  runEtcd(io: ProgramIo): Promise<number> {
    const env: Record<string, string> = {};
    for (const [name, value] of Object.entries(io.env))
      if ((name.startsWith("ETCD_") || name === VERSION_VARIABLE) && value !== undefined) env[name] = value;
    const user = currentUser();
    return this.starter.inForeground("etcd", io, (onOutput) =>
      this.launcher.start(["etcd", ...io.argv], env, io.cwd, onOutput, this.files, user),
    );
  }

  runApiserver(io: ProgramIo): Promise<number> {
    return this.starter.inForeground("kube-apiserver", io, (onOutput) =>
      this.starter.apiserver(["kube-apiserver", ...io.argv], {}, io.cwd, onOutput),
    );
  }

  runPart(program: string, io: ProgramIo): Promise<number> {
    return this.starter.inForeground(program, io, (onOutput) =>
      this.starter.part([program, ...io.argv], {}, io.cwd, onOutput),
    );
  }

  async runKeepalived(io: ProgramIo): Promise<number> {
    return (
      (await asUser(ROOT, () => this.keepalived.asDaemon(io))) ??
      this.starter.inForeground("keepalived", io, (onOutput) =>
        this.keepalived.onConsole(["keepalived", ...io.argv], io.cwd, (text) => onOutput(Buffer.from(text), "err")),
      )
    );
  }

  runQuorumLab(io: ProgramIo): Promise<number> {
    return runQuorumLab(io, this.files, this.owners, this.options.etcdProgram);
  }

  notifyReady({ env }: ProgramIo, serving?: Serving): void {
    asUser(ROOT, () => this.scripts.notify(Number(env["SYSTEMD_EXEC_PID"]), serving));
  }

  adoptDaemon(daemon: Daemon): number {
    return this.scripts.adoptDaemon(daemon, currentUser().name);
  }

  /** Starts the enabled units without waiting for them. @param units units to restore to a different state */
  boot(units: readonly UnitState[] = []): void {
    this.proc.forget();
    logKernelMessage(this.journal, BANNER);
    this.bootedAt = this.journal.last(KERNEL)!.at;
    for (const started of this.services.startEnabled(units)) {
      // A unit that fails to start reports that in its status and in the journal.
      started.catch(() => undefined);
    }
  }

  /**
   * Stops every process and makes the host unreachable. @param graceMs the grace period for each; 0 for a power loss
   */
  switchOff(graceMs = 0): Promise<void> {
    return this.power.switchOff(graceMs);
  }

  /** @param switchOn called after the host has been off briefly, unless the lab closes first */
  reboot(switchOn: () => void): void {
    this.power.reboot(SHUTDOWN_GRACE_MS, switchOn);
  }

  /** Boots the host. Only its files survive a power cycle. */
  switchOn(): void {
    this.power.switchOn();
  }

  private async shutDown(graceMs: number): Promise<void> {
    this.options.onPowerOff();
    await Promise.all([endOrphans(this, graceMs), this.services.close(graceMs)]);
    await this.kubeadm?.stopContainers(graceMs);
    this.applicationPods.stopAll();
    await this.processTable.stopRemaining(graceMs);
    this.network.setDown(true);
  }

  private startUp(): void {
    this.network.setDown(false);
    this.proc.forget(true);
    asUser(ROOT, () => emptyVolatileDirectories(this.files));
    setUpKernel(this.files);
    this.hostname = staticHostname(this.files) ?? this.name;
    this.services.reset();
    this.boot();
    this.options.onChange();
  }

  get off(): boolean {
    return this.power.off;
  }
  /** Restores a stored power-off fault before the host's first boot. */
  set off(off: boolean) {
    this.power.off = off;
    this.network.setDown(off);
  }
  get rebooting(): Promise<void> | undefined {
    return this.power.rebooting;
  }
  get closed(): boolean {
    return this.power.closed;
  }

  /**
   * Stops everything except the member. Kubernetes components release their leases on exit, and would hang if etcd had
   * already stopped.
   */
  async closeClients(graceMs: number): Promise<void> {
    this.power.close();
    await this.services.close(graceMs, this.etcdUnit);
    await this.kubeadm?.close(graceMs, "etcd");
    await this.apiservers.close(graceMs);
  }

  /** @param graceMs the grace period for each process; 0 kills immediately */
  async close(graceMs: number): Promise<void> {
    this.power.close();
    this.member.send({ type: "hurry", allEnd: true });
    await Promise.all([endOrphans(this, graceMs), this.services.close(graceMs)]);
    await this.kubeadm?.close(graceMs);
    await this.processTable.stopRemaining(graceMs);
    this.proc.forget();
    this.journal.close();
    this.memberLog.close();
    this.owners.close();
  }

  /** On a kubeadm host the member is a pod, unless etcd has a unit and no manifest. */
  get memberIsPod(): boolean {
    return (
      this.kubeadm !== undefined &&
      (!this.services.has(this.etcdUnit) || this.kubeadm.manifests.find("etcd") !== undefined)
    );
  }

  /** The unit responsible for the member: its own, or the kubelet's. */
  get memberUnit(): string {
    return this.memberIsPod ? "kubelet" : this.names.unit;
  }

  /** The full name that etcd's unit has, or would have. */
  get etcdUnit(): string {
    return `${this.names.unit}.service`;
  }

  /** How the lab set up the member. */
  get memberPlan(): MemberPlan {
    return this.options.plan.member;
  }

  private readNames(): ServiceNames {
    return this.options.plan.rehearsal ? readServiceNames(this.files) : DEFAULT_NAMES;
  }

  /** undefined unless the member is a pod */
  private get pods(): KubeadmHost | undefined {
    return this.memberIsPod ? this.kubeadm : undefined;
  }

  stopMember(): Promise<void> {
    return this.pods?.stopMember() ?? this.services.stop(this.names.unit);
  }

  async startMember(): Promise<void> {
    if (this.off) throw new UnitError(1, `${this.name} is powered off`);
    return this.pods?.startMember() ?? this.services.start(this.names.unit);
  }

  async restartMember(): Promise<void> {
    if (this.off) throw new UnitError(1, `${this.name} is powered off`);
    return this.pods?.restartMember() ?? this.services.restart(this.names.unit);
  }

  /** @throws UnitError */
  async turnPart(part: ComponentName, on: boolean): Promise<void> {
    if (this.off) throw new UnitError(1, `${this.name} is powered off`);
    await this.parts.turn(part, on, this.options.clock.now());
    this.options.onChange();
  }

  get containers(): KubeadmHost["containers"] | undefined {
    return this.kubeadm?.containers;
  }

  /** The TLS files that etcdctl needs on a kubeadm host, where, as in production, no profile exports them. */
  get memberFiles(): ShellHost["memberFiles"] {
    return this.kubeadm === undefined || this.clientAccess.tls === undefined || this.clientAccess.tls.cert === ""
      ? undefined
      : this.clientAccess.tls;
  }

  get etcdFiles(): EtcdFiles | undefined {
    return this.options.pki.etcdFiles;
  }

  private makeKubeadm(): KubeadmHost {
    return new KubeadmHost({
      host: this,
      tree: this.files,
      addressBook: this.bookOf("kubelet"),
      channel: this.links.channels.kubelet,
      applicationPods: this.applicationPods,
      clock: this.options.clock,
      hostTime: this.clock.now,
      startProgram: (...start) => this.starter.inContainer(...start),
      onLine: (container, text, pid) => {
        if (this.member.neighbour(pid) !== undefined) return;
        this.notices.hear(text);
        if (container === "etcd") this.memberLog.add("etcd.service", this.member.pid ?? 0, text);
        else if (this.parts.hear(container, text)) this.options.onChange();
      },
      onChange: () => this.options.onChange(),
      memberRuns: () => this.member.runs,
      etcdManifest: () => this.names.manifest,
      standalone: this.options.plan.rehearsal,
      runs: (unit) =>
        this.services
          .loaded()
          .some(
            ({ name, activity }) =>
              name === `${unit}.service` &&
              (activity === "active" || (unit === "containerd" && activity === "activating")),
          ),
      world: this.options.world,
    });
  }

  /** The settings that the next start of the etcd service would use, according to the current files. */
  unitSettings(): ReadonlyMap<string, string> {
    try {
      if (this.pods !== undefined) return this.pods.memberSettings();
      if (!this.services.has(this.etcdUnit)) return new Map();
      const unit = this.services.nextStart(this.names.unit);
      return settingsOf(unit.command.slice(1), unit.environment, this.files, unit.workingDirectory);
    } catch (error) {
      // An unreadable unit is reported when it is started.
      if (error instanceof UnitFileError || isPathConflict(error)) return new Map();
      throw error;
    }
  }
}
