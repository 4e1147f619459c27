/** One host of a lab: its files, services and journal, and the programs that run on it. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { ProgramIo } from "../programs/program.ts";
import { hostAddressBook } from "../programs/host-address-book.ts";
import type { HostAddressBook } from "../base/platform/address-book.ts";
import type { Clock } from "../base/platform/clock.ts";
import type { ApiserverWord } from "../base/probe/apiserver-channel.ts";
import type { HostAddresses, MemberWord } from "../base/probe/channel.ts";
import {
  type EtcdFiles,
  type HostFiles,
  type ProcessRow,
  type ShellHost,
  type ShellWorld,
  UnitError,
} from "../userland/world.ts";
import { actedVersion } from "./member/acted-version.ts";
import type { HostAddress } from "./addresses.ts";
import type { MemberView, ProcessState } from "../contract/state.ts";
import { dataDirectoryOf, settingsOf, settingsSeenFrom } from "./member/etcd-launch.ts";
import { EtcdProxy, isProxy, proxyPort } from "./member/etcd-proxy.ts";
import { EtcdService } from "./member/etcd-service.ts";
import { healthy } from "./member/health-probe.ts";
import { HostMember } from "./member/host-member.ts";
import { areMembers, listenedPorts } from "./member/listened-ports.ts";
import { accessOf, type ClientAccess, dialerOf } from "./host-access.ts";
import { furnishHost, type HostPlan } from "./host-files.ts";
import { HostScripts } from "./units/host-scripts.ts";
import { HostTree } from "./files/host-tree.ts";
import { KubeadmHost } from "./kubelet/kubeadm-host.ts";
import { probeFrom } from "./kubelet/probe-call.ts";
import { Journal } from "./units/journal.ts";
import { peerUrlOf } from "./member/member-files.ts";
import { HostApiservers } from "./apiserver/host-apiservers.ts";
import { retireWatcherUnit } from "./apiserver/apiserver-unit.ts";
import type { SpawnMember } from "./member/member-process.ts";
import { ServiceManager } from "./units/service-manager.ts";
import type { RunningService } from "./units/service-runner.ts";
import type { UnitState } from "./units/unit-state.ts";
import { UnitFileError } from "./units/unit-file.ts";
import { TlsError } from "../base/tls/tls-info.ts";
import { asUser, currentUser, ROOT } from "../base/platform/permissions/user.ts";
import type { Owners } from "../base/platform/permissions/owners.ts";
import { openOwners } from "./files/host-owners.ts";
import { ETCD_RELEASES, VERSION_VARIABLE } from "../base/platform/etcd-versions.ts";
import { pause } from "../base/platform/pause.ts";
import { isInTheWay, unlessInTheWay } from "../base/platform/node/in-the-way.ts";
import { BANNER, KERNEL, kernelSays } from "../userland/kernel/log.ts";
import { staticHostname } from "../userland/kernel/hostname.ts";
import type { ProcFolder } from "../userland/kernel/proc-folder.ts";
import { setUpKernel } from "../userland/kernel/settings.ts";
import { procFolderOf } from "../userland/process-list.ts";
import { CutLinks } from "./cut-links.ts";
import { ProgramStarter } from "./program-starter.ts";
import { HostParts } from "./control-plane/host-parts.ts";
import type { PartName } from "../contract/parts.ts";
import { HostClock } from "./host-clock.ts";

/** For each program of a host that is shut down: etcd serves its watches for up to 7 s. */
export const SHUTDOWN_GRACE_MS = 10_000;
/** Of a reboot: long enough for a script that waits for the host to see it gone. */
const DARK_MS = 3000;

export interface LabHostOptions {
  /** the lab's folder */
  readonly folder: string;
  readonly own: HostAddress;
  readonly plan: HostPlan;
  /** it has been made just now: it needs certificates */
  readonly isNew: boolean;
  readonly pki: HostPki;
  readonly addresses: HostAddresses;
  readonly clock: Clock;
  readonly etcdProgram: string;
  /** in place of ours, which lies beside etcd's */
  readonly kubeApiserverProgram: string | undefined;
  readonly spawnMember: SpawnMember;
  readonly onWord: (word: MemberWord) => void;
  /** what the host's kube-apiserver tells on its own channel */
  readonly onApiserverWord: (word: ApiserverWord) => void;
  /** the member's view or a service has changed */
  readonly onChange: () => void;
  readonly onProcess: (state: ProcessState, text: string) => void;
  /** the lab as its shells see it; made after its hosts */
  readonly world: () => ShellWorld;
}

/** Writes certificates on new hosts. */
export interface HostPki {
  /** where etcd's are; undefined: the lab does without TLS */
  readonly etcdFiles: EtcdFiles | undefined;
  etcd(tree: HostTree, host: HostAddress): void;
  kubernetes(tree: HostTree, host: HostAddress): void;
}

export class LabHostMachine implements ShellHost {
  readonly name: string;
  hostname: string;
  off = false;
  bootedAt: number;
  rebooting: Promise<void> | undefined;
  readonly address: string;
  readonly addressBook: HostAddressBook;
  readonly cuts: CutLinks;
  readonly clock: HostClock;
  private readonly spawnMember: SpawnMember;
  readonly files: HostTree;
  readonly journal: Journal;
  readonly services: ServiceManager;
  private readonly proc: ProcFolder;
  private readonly scripts: HostScripts;
  readonly apiservers: HostApiservers;
  private readonly starter: ProgramStarter;
  /** what the member writes: the journal, or its container's log */
  readonly memberLog: Journal;
  /** undefined on systemd's hosts */
  readonly kubeadm: KubeadmHost | undefined;
  readonly parts: HostParts;
  readonly member: HostMember;
  private readonly owners: Owners;
  private way: ClientAccess;
  /** etcd was still to be set up here when the lab was opened */
  private readonly wasBare: boolean;
  /** until the last process has ended */
  private goingDown: Promise<void> | undefined;
  private readonly closing = new AbortController();

  constructor(private readonly options: LabHostOptions) {
    const { own, folder, clock } = options;
    this.name = own.host;
    this.address = own.address;
    const root = join(folder, "hosts", own.host);
    mkdirSync(root, { recursive: true });
    this.bootedAt = clock.now();
    this.clock = new HostClock(clock);
    this.spawnMember = this.clock.spawner(options.spawnMember);
    this.files = new HostTree(root, (names) => this.proc.refresh(names));
    this.proc = procFolderOf(this.files.root, () => this);
    const book = hostAddressBook(options.addresses);
    this.cuts = new CutLinks(book);
    this.addressBook = { ...book, dialled: this.cuts.dialled };
    this.owners = openOwners(this.files, join(folder, "owners", `${own.host}.jsonl`));
    const isOld = unlessInTheWay(() => retireWatcherUnit(this.files)) ?? false;
    furnishHost(this.files, options.plan);
    this.hostname = staticHostname(this.files) ?? own.host;
    if (options.isNew) options.pki.etcd(this.files, own);
    if (options.isNew || isOld) options.pki.kubernetes(this.files, own);
    this.journal = new Journal(join(folder, "journal", `${own.host}.jsonl`), clock);
    this.member = new HostMember({
      ...options,
      files: this.files,
      lastLine: () => this.memberLog.last("etcd.service")?.text ?? "",
    });
    this.scripts = new HostScripts({ host: this, tree: this.files, clock, world: options.world });
    this.apiservers = new HostApiservers(clock, () => options.onChange());
    this.starter = new ProgramStarter(this, {
      ...options,
      spawnMember: this.spawnMember,
      scripts: this.scripts,
      startEtcd: (...start) => this.startEtcd(...start),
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
      options.plan.flavour === "kubeadm"
        ? new Journal(join(folder, "journal", `${own.host}.etcd.jsonl`), clock)
        : this.journal;
    this.kubeadm = options.plan.flavour === "kubeadm" ? this.makeKubeadm() : undefined;
    this.parts = new HostParts(own.host, this.services, this.kubeadm);
    this.journal.follow((line) => {
      // somebody may give etcd a unit on a host with a kubelet, too
      if (line.unit === "etcd.service" && this.memberLog !== this.journal)
        this.memberLog.add(line.unit, line.pid, line.text);
      if (this.parts.hearUnit(line)) options.onChange();
    });
    this.way = accessOf(own, this.unitSettings(), this.files);
    this.wasBare = options.plan.spare && !this.services.has("etcd.service");
  }

  /** How clients reach the member that runs here or, where none runs, the one that its unit would start. */
  get access(): ClientAccess {
    return this.way;
  }
  get clientUrl(): string {
    return this.way.url;
  }
  /** For programs of this machine that are not the lab's. It is another one where addresses are folded, and works on the hosts too. */
  get outsideUrl(): string {
    const { host, port } = this.addressBook.resolve({ host: this.address, port: this.options.own.clientPort });
    return `http${this.way.tls === undefined ? "" : "s"}://${host}:${port}`;
  }

  /** Answers linearizable reads: it has a leader, and lets the lab in. */
  async isHealthy(timeoutMs: number): Promise<boolean> {
    try {
      return await healthy(
        this.way.url,
        this.addressBook,
        timeoutMs,
        dialerOf(this.way, this.files, [], this.clock.now),
      );
    } catch (error) {
      // its certificates are gone or no such: nobody gets in
      if (error instanceof TlsError) return false;
      throw error;
    }
  }

  /** Its API server has made what every cluster has, such as the namespace default. It listens before that. A Secret that it cannot decrypt does not count. */
  async isApiserverReady(timeoutMs: number): Promise<boolean> {
    const target = {
      way: "http",
      scheme: "HTTPS",
      host: this.address,
      port: this.options.own.apiserverPort,
      path: "/readyz?exclude=informer-sync",
    } as const;
    return (await probeFrom(this.addressBook)(target, timeoutMs)).ok;
  }

  /** After files that tell etcd its addresses were changed while nothing ran. */
  reload(): void {
    this.services.reload();
    this.way = accessOf(this.options.own, this.unitSettings(), this.files);
  }

  view(): MemberView {
    return {
      host: this.name,
      ...(this.wasBare && !this.member.hasRun && { spare: true }),
      clientUrl: this.outsideUrl,
      peerUrl: peerUrlOf(this.options.own, this.options.plan.member.tls),
      ...this.member.view(),
    };
  }

  signal(pid: number, signal: NodeJS.Signals): boolean {
    this.services.signalled(pid, signal);
    if (pid === this.member.pid) return this.member.signal(signal);
    return (
      this.member.neighbour(pid)?.signal(signal) ??
      this.apiservers.signal(pid, signal) ??
      this.scripts.signal(pid, signal) ??
      false
    );
  }

  processes(): readonly ProcessRow[] {
    return [...this.member.processes(), ...this.apiservers.processes(), ...this.scripts.processes()];
  }

  dataDirectory(): string {
    if (this.pods !== undefined) return this.pods.dataDirectory();
    // a host on which etcd is still to be installed
    if (!this.services.has("etcd.service")) return "/var/lib/etcd";
    const unit = this.services.nextStart("etcd");
    return dataDirectoryOf(unit.command.slice(1), unit.environment, this.files, unit.workingDirectory);
  }

  /** For who looks unasked, perhaps while somebody edits the unit. @returns the real path; undefined where the files do not tell */
  findDataDirectory(): string | undefined {
    try {
      return this.files.real(this.dataDirectory());
    } catch (error) {
      if (error instanceof UnitFileError || isInTheWay(error)) return undefined;
      throw error;
    }
  }

  versionOf(program: string): string {
    return asUser(ROOT, () => actedVersion(program, this.files)) ?? ETCD_RELEASES[this.options.plan.member.etcd];
  }

  runEtcd(io: ProgramIo): Promise<number> {
    const env: Record<string, string> = {};
    for (const [name, value] of Object.entries(io.env))
      if ((name.startsWith("ETCD_") || name === VERSION_VARIABLE) && value !== undefined) env[name] = value;
    const user = currentUser();
    return this.starter.inForeground("etcd", io, (onOutput) =>
      this.startEtcd(["etcd", ...io.argv], env, io.cwd, onOutput, this.files, user),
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

  notifyReady({ env }: ProgramIo, ports?: readonly number[]): void {
    asUser(ROOT, () => this.scripts.notify(Number(env["SYSTEMD_EXEC_PID"]), ports));
  }

  /** Starts what is enabled, without waiting for it. @param units those that are to be in another state */
  boot(units: readonly UnitState[] = []): void {
    this.proc.forget();
    kernelSays(this.journal, BANNER);
    this.bootedAt = this.journal.last(KERNEL)!.at;
    for (const started of this.services.startEnabled(units)) {
      // a unit that fails to start says so in its status and in the journal
      started.catch(() => undefined);
    }
  }

  /** No process of it is left, and nobody answers there. @param graceMs how long each may take to end; 0: the power goes */
  async switchOff(graceMs = 0): Promise<void> {
    this.off = true;
    const down = async (): Promise<void> => {
      await this.services.close(graceMs);
      await this.kubeadm?.stopContainers(graceMs);
      await this.endPrograms(graceMs);
    };
    const goingDown = (this.goingDown = down());
    await goingDown;
    if (this.goingDown === goingDown) this.goingDown = undefined;
  }

  /** @param switchOn is called when it has been off for a moment, unless the lab is closed first */
  reboot(switchOn: () => void): void {
    const { signal } = this.closing;
    this.rebooting = (async () => {
      await this.switchOff(SHUTDOWN_GRACE_MS);
      await pause(DARK_MS, signal);
      this.rebooting = undefined;
      if (!signal.aborted) switchOn();
    })();
  }

  /** It remembers nothing but its files. */
  switchOn(): void {
    if (this.closing.signal.aborted || !this.off) return;
    if (this.goingDown !== undefined) return void this.goingDown.then(() => this.switchOn());
    this.off = false;
    this.proc.forget(true);
    setUpKernel(this.files);
    this.hostname = staticHostname(this.files) ?? this.name;
    this.services.beginAnew();
    this.boot();
    this.options.onChange();
  }

  get closed(): boolean {
    return this.closing.signal.aborted;
  }

  /** Ends all but its member. Kubernetes' programs give back their leases at the end, and would wait in vain for an etcd that is gone. */
  async closeClients(graceMs: number): Promise<void> {
    this.closing.abort();
    await this.services.close(graceMs, "etcd.service");
    await this.kubeadm?.close(graceMs, "etcd");
    await this.apiservers.close(graceMs);
  }

  /** @param graceMs how long each process may take to end; 0 kills at once */
  async close(graceMs: number): Promise<void> {
    this.closing.abort();
    this.member.send({ type: "hurry", allEnd: true });
    await this.services.close(graceMs);
    await this.kubeadm?.close(graceMs);
    await this.endPrograms(graceMs);
    this.proc.forget();
    this.journal.close();
    this.memberLog.close();
    this.owners.close();
  }

  /** Those that a shell started are no unit's. */
  private async endPrograms(graceMs: number): Promise<void> {
    await this.member.end(graceMs);
    await this.apiservers.close(graceMs);
  }

  /** On a host with a kubelet it is one, unless it has a unit and no manifest. */
  get memberIsPod(): boolean {
    return (
      this.kubeadm !== undefined &&
      (!this.services.has("etcd.service") || this.kubeadm.manifests.find("etcd") !== undefined)
    );
  }

  /** The unit behind the member: its own, or the kubelet's. */
  get memberUnit(): "etcd" | "kubelet" {
    return this.memberIsPod ? "kubelet" : "etcd";
  }

  /** undefined where they do not have the member */
  private get pods(): KubeadmHost | undefined {
    return this.memberIsPod ? this.kubeadm : undefined;
  }

  stopMember(): Promise<void> {
    return this.pods?.stopMember() ?? this.services.stop("etcd");
  }

  async startMember(): Promise<void> {
    if (this.off) throw new UnitError(1, `${this.name} is switched off`);
    return this.pods?.startMember() ?? this.services.start("etcd");
  }

  async restartMember(): Promise<void> {
    if (this.off) throw new UnitError(1, `${this.name} is switched off`);
    return this.pods?.restartMember() ?? this.services.restart("etcd");
  }

  /** @throws UnitError */
  async turnPart(part: PartName, on: boolean): Promise<void> {
    if (this.off) throw new UnitError(1, `${this.name} is switched off`);
    await this.parts.turn(part, on);
  }

  get containers(): KubeadmHost["desk"] | undefined {
    return this.kubeadm?.desk;
  }

  /** Flags of an etcd with paths as the host sees them. */
  private settingsFor(
    command: readonly string[],
    environment: Readonly<Record<string, string>>,
    cwd: string,
    tree: HostFiles,
  ): ReadonlyMap<string, string> {
    const settings = settingsOf(command.slice(1), environment, tree, cwd);
    return tree === this.files ? settings : settingsSeenFrom(settings, tree, this.files);
  }

  /** No profile of a kubeadm host exports them, as at work. */
  get memberFiles(): ShellHost["memberFiles"] {
    return this.kubeadm === undefined || this.way.tls === undefined || this.way.tls.cert === ""
      ? undefined
      : this.way.tls;
  }

  get etcdFiles(): EtcdFiles | undefined {
    return this.options.pki.etcdFiles;
  }

  private makeKubeadm(): KubeadmHost {
    return new KubeadmHost({
      host: this,
      tree: this.files,
      addressBook: this.addressBook,
      clock: this.options.clock,
      hostTime: this.clock.now,
      startProgram: (...start) => this.starter.inContainer(...start),
      onLine: (container, text, pid) => {
        if (this.member.neighbour(pid) !== undefined) return;
        if (container === "etcd") this.memberLog.add("etcd.service", this.member.pid ?? 0, text);
        else if (this.parts.hear(container, text)) this.options.onChange();
      },
      onChange: () => this.options.onChange(),
      memberRuns: () => this.member.runs,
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

  /** The flags that the next start of the etcd service would get, from the files as they are now. */
  unitSettings(): ReadonlyMap<string, string> {
    try {
      if (this.pods !== undefined) return this.pods.memberSettings();
      if (!this.services.has("etcd.service")) return new Map();
      const unit = this.services.nextStart("etcd");
      return settingsOf(unit.command.slice(1), unit.environment, this.files, unit.workingDirectory);
    } catch (error) {
      // what cannot be read: its start will say what is wrong with it
      if (error instanceof UnitFileError || isInTheWay(error)) return new Map();
      throw error;
    }
  }

  private startEtcd(
    command: readonly string[],
    environment: Readonly<Record<string, string>>,
    cwd: string,
    onOutput: (data: Buffer, stream: "out" | "err") => void,
    tree: HostFiles = this.files,
    user = ROOT,
  ): RunningService {
    const { options } = this;
    const args = command.slice(1);
    if (isProxy(args)) {
      const { etcdProgram: program, addresses, clock, spawnMember } = options;
      return this.scripts.run(
        command,
        [proxyPort(args)],
        () => new EtcdProxy({ program, args, environment, cwd, tree, addresses, clock, spawnMember, onOutput }),
      );
    }
    const settings = this.settingsFor(command, environment, cwd, tree);
    const ports = listenedPorts(settings, options.own);
    const isMember = this.wouldBeMember(ports, settings.has("listen-client-urls"));
    if (isMember) this.way = accessOf(options.own, settings, this.files);
    const service: EtcdService = new EtcdService({
      name: command[0] ?? "etcd",
      program: options.etcdProgram,
      args,
      environment: { [VERSION_VARIABLE]: this.versionOf(command[0] ?? "etcd"), ...environment },
      cwd,
      tree,
      user,
      addresses: options.addresses,
      isHealthy: (timeoutMs) => this.isHealthy(timeoutMs),
      configCopy: join(options.folder, "run", `${this.name}.etcd${isMember ? "" : `.${ports[0] ?? 0}`}.conf.yml`),
      clock: options.clock,
      spawnMember: this.spawnMember,
      onWord: (word) => {
        if (this.member.heard(service)) options.onWord(word);
      },
      onOutput,
    });
    this.member.add(service, {
      command: command.join(" "),
      environment,
      user: user.name,
      ports,
      settings,
      startedAt: options.clock.now(),
    });
    if (isMember) this.member.adopt(service);
    return service;
  }

  /**
   * The lab shows one etcd of a host: the first, until one comes on the host's own ports.
   * @param areNamed they are not only the defaults, which `etcd --version` has too
   */
  private wouldBeMember(ports: readonly number[], areNamed: boolean): boolean {
    const { own } = this.options;
    const taken = this.member.ports;
    // a second one on the same ports fails by itself
    return taken === undefined || (areNamed && areMembers(ports, own) && !areMembers(taken, own));
  }
}
