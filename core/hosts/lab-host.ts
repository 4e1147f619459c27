/** One host of a lab: its files, services and journal, the etcd process on it, and what is known of that member. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { ProgramIo } from "../programs/program.ts";
import { hostAddressBook } from "../programs/host-address-book.ts";
import type { HostAddressBook } from "../ground/platform/address-book.ts";
import type { Clock } from "../ground/platform/clock.ts";
import type { ApiserverWord } from "../ground/probe/apiserver-channel.ts";
import type { HostAddresses, LabWord, MemberWord } from "../ground/probe/channel.ts";
import { type EtcdFiles, type HostFiles, type ProcessRow, type ShellHost, type ShellWorld, UnitError } from "./shell/world.ts";
import { actedVersion } from "./member/acted-version.ts";
import type { HostAddress } from "./addresses.ts";
import { type CertificateFiles, certificateFiles } from "./files/certificate-files.ts";
import type { ImpossibleFaults, MemberView, ProcessState, RaftView } from "../lab/contract/state.ts";
import { dataDirectoryOf, settingsOf, settingsSeenFrom } from "./member/etcd-launch.ts";
import { EtcdProxy, isProxy, proxyPort } from "./member/etcd-proxy.ts";
import { EtcdService } from "./member/etcd-service.ts";
import { healthy } from "./member/health-probe.ts";
import { accessOf, type ClientAccess, dialerOf } from "./host-access.ts";
import { furnishHost, type HostPlan } from "./host-files.ts";
import { HostScripts } from "./units/host-scripts.ts";
import { HostTree } from "./files/host-tree.ts";
import { impossibleFaults } from "./impossible-faults.ts";
import { KubeadmHost } from "./kubelet/kubeadm-host.ts";
import { probeFrom } from "./kubelet/probe-call.ts";
import { Journal } from "./units/journal.ts";
import { peerUrlOf } from "./member/member-files.ts";
import { HostApiservers } from "./apiserver/host-apiservers.ts";
import { retireWatcherUnit } from "./apiserver/apiserver-unit.ts";
import { reasonIn } from "./log-lines.ts";
import type { SpawnMember } from "./member/member-process.ts";
import { ServiceManager } from "./units/service-manager.ts";
import type { RunningService, ServiceEnd } from "./units/service-runner.ts";
import { UnitFileError } from "./units/unit-file.ts";
import { TlsError } from "../ground/tls/tls-info.ts";
import { asUser, currentUser, ROOT } from "../ground/platform/rights/user.ts";
import type { Owners } from "../ground/platform/rights/owners.ts";
import { openOwners } from "./files/host-owners.ts";
import { ETCD_RELEASES, VERSION_VARIABLE } from "../ground/platform/etcd-versions.ts";
import { pause } from "../ground/platform/pause.ts";
import { isInTheWay, unlessInTheWay } from "../ground/platform/node/in-the-way.ts";
import { BANNER, KERNEL, kernelSays } from "./shell/kernel/log.ts";
import { staticHostname } from "./shell/kernel/hostname.ts";
import type { ProcFolder } from "./shell/kernel/proc-folder.ts";
import { setUpKernel } from "./shell/kernel/settings.ts";
import { procFolderOf } from "./shell/process-list.ts";
import { CutLinks } from "./cut-links.ts";
import { ProgramStarter } from "./program-starter.ts";
import { HostParts } from "./control-plane/host-parts.ts";
import type { PartName } from "../lab/contract/parts.ts";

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
  private etcd: EtcdService | undefined;
  private state: ProcessState = "stopped";
  private stateSince: number;
  private startedAt = 0;
  private failure = "";
  private id = "";
  private clusterId = "";
  private raft: RaftView | null = null;
  private expired = 0;
  private command = "";
  private environment: Readonly<Record<string, string>> = {};
  private user = ROOT;
  private readonly owners: Owners;
  private settings: ReadonlyMap<string, string> = new Map();
  private way: ClientAccess;
  /** the member has told something on its channel */
  private told = false;
  /** etcd is still to be set up here */
  private bare: boolean;
  /** until the last process has ended */
  private goingDown: Promise<void> | undefined;
  private readonly closing = new AbortController();
  private noCertificate = "";
  private impossible: { readonly key: string; readonly faults: ImpossibleFaults } | undefined;

  constructor(private readonly options: LabHostOptions) {
    const { own, folder, clock } = options;
    this.name = own.host;
    this.address = own.address;
    const root = join(folder, "hosts", own.host);
    mkdirSync(root, { recursive: true });
    this.bootedAt = clock.now();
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
    this.stateSince = clock.now();
    this.noCertificate = typeof this.certificates === "string" ? this.certificates : "";
    this.scripts = new HostScripts({ host: this, tree: this.files, clock, world: options.world });
    this.apiservers = new HostApiservers(clock, () => options.onChange());
    this.starter = new ProgramStarter(this, { ...options, scripts: this.scripts, startEtcd: (...start) => this.startEtcd(...start) });
    this.services = new ServiceManager({
      tree: this.files,
      journal: this.journal,
      clock,
      startProgram: (...start) => this.starter.forUnit(...start),
      hostName: () => this.hostname,
      onChange: () => options.onChange(),
    });
    this.memberLog = options.plan.flavour === "kubeadm" ? new Journal(join(folder, "journal", `${own.host}.etcd.jsonl`), clock) : this.journal;
    this.kubeadm = options.plan.flavour === "kubeadm" ? this.makeKubeadm() : undefined;
    this.parts = new HostParts(own.host, this.services, this.kubeadm);
    this.journal.follow((line) => {
      // somebody may give etcd a unit on a host with a kubelet, too
      if (line.unit === "etcd.service" && this.memberLog !== this.journal) this.memberLog.add(line.unit, line.pid, line.text);
      if (this.parts.hearUnit(line)) options.onChange();
    });
    this.way = accessOf(own, this.unitSettings(), this.files);
    this.bare = options.plan.spare && !this.services.has("etcd.service");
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

  get isLearner(): boolean {
    return this.raft?.role === "learner";
  }

  /** Answers linearizable reads: it has a leader, and lets the lab in. */
  async isHealthy(timeoutMs: number): Promise<boolean> {
    try {
      return await healthy(this.way.url, this.addressBook, timeoutMs, dialerOf(this.way, this.files, []));
    } catch (error) {
      // its certificates are gone or no such: nobody gets in
      if (error instanceof TlsError) return false;
      throw error;
    }
  }

  /** Its API server has made what every cluster has, such as the namespace default. It listens before that. */
  async isApiserverReady(timeoutMs: number): Promise<boolean> {
    const target = { way: "http", scheme: "HTTPS", host: this.address, port: this.options.own.apiserverPort, path: "/readyz" } as const;
    return (await probeFrom(this.addressBook)(target, timeoutMs)).ok;
  }

  /** After files that tell etcd its addresses were changed while nothing ran. */
  reload(): void {
    this.services.reload();
    this.way = accessOf(this.options.own, this.unitSettings(), this.files);
  }

  /** "" until the member has told it */
  get memberId(): string {
    return this.id;
  }
  get memberRuns(): boolean {
    return this.etcd !== undefined;
  }
  /** the member runs and listens to the lab's words */
  get hears(): boolean {
    return this.etcd !== undefined && this.told;
  }

  /** The same object as long as nothing about it is new. */
  get impossibleFaults(): ImpossibleFaults {
    const deaf = this.state === "running" && !this.told;
    const runs = this.memberRuns;
    const key = `${deaf} ${runs} ${this.noCertificate}`;
    if (this.impossible?.key !== key)
      this.impossible = { key, faults: impossibleFaults({ platform: process.platform, runs, deaf, noCertificate: this.noCertificate }) };
    return this.impossible.faults;
  }

  /** Certificates of the etcd that was started last, or why there are none to speak of. */
  get certificates(): CertificateFiles | string {
    return certificateFiles(this.settings, this.files);
  }

  view(): MemberView {
    return {
      host: this.name,
      ...(this.bare && { spare: true }),
      id: this.id,
      clusterId: this.clusterId,
      clientUrl: this.outsideUrl,
      peerUrl: peerUrlOf(this.options.own, this.options.plan.member.tls),
      process: this.state,
      processSince: this.stateSince,
      pid: this.etcd?.pid ?? null,
      failure: this.failure,
      raft: this.raft,
      impossible: this.impossibleFaults,
      ...(this.expired > 0 && { expired: this.expired }),
    };
  }

  hello(id: string, clusterId: string): void {
    this.id = id;
    this.clusterId = clusterId;
    this.told = true;
    this.options.onChange();
  }

  observed(raft: RaftView): void {
    this.raft = raft;
  }

  observedExpired(certificates: number): void {
    if (certificates === this.expired) return;
    this.expired = certificates;
    this.options.onChange();
  }

  send(word: LabWord): void {
    this.etcd?.send(word);
  }

  /** @returns false when no etcd runs here */
  signalMember(signal: NodeJS.Signals): boolean {
    if (this.etcd?.signal(signal) !== true) return false;
    if (signal === "SIGSTOP") this.turn("paused");
    if (signal === "SIGCONT" && this.state === "paused") this.turn("running");
    return true;
  }

  signal(pid: number, signal: NodeJS.Signals): boolean {
    if (pid === this.etcd?.pid) return this.signalMember(signal);
    return this.apiservers.signal(pid, signal) ?? this.scripts.signal(pid, signal) ?? false;
  }

  processes(): readonly ProcessRow[] {
    const others = [...this.apiservers.processes(), ...this.scripts.processes()];
    if (this.etcd?.pid === undefined) return others;
    const state = this.state === "paused" ? "T" : "Sl";
    const { clientPort, peerPort } = this.options.own;
    const { command, environment } = this;
    return [{ pid: this.etcd.pid, ports: [clientPort, peerPort], user: this.user.name, state, startedAt: this.startedAt, command, environment }, ...others];
  }

  dataDirectory(): string {
    if (this.pods !== undefined) return this.pods.dataDirectory();
    // a host on which etcd is still to be installed
    if (!this.services.has("etcd.service")) return "/var/lib/etcd";
    const unit = this.services.onDisk("etcd");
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

  /** Flags of the etcd that runs here, as command line, environment and file said when it was started; undefined when none runs. */
  get runningSettings(): ReadonlyMap<string, string> | undefined {
    return this.etcd === undefined ? undefined : this.settings;
  }

  versionOf(program: string): string {
    return asUser(ROOT, () => actedVersion(program, this.files)) ?? ETCD_RELEASES[this.options.plan.member.etcd];
  }

  runEtcd(io: ProgramIo): Promise<number> {
    const env: Record<string, string> = {};
    for (const [name, value] of Object.entries(io.env)) if ((name.startsWith("ETCD_") || name === VERSION_VARIABLE) && value !== undefined) env[name] = value;
    const user = currentUser();
    return this.starter.inForeground("etcd", io, (onOutput) => this.startEtcd(["etcd", ...io.argv], env, io.cwd, onOutput, this.files, user));
  }

  runApiserver(io: ProgramIo): Promise<number> {
    return this.starter.inForeground("kube-apiserver", io, (onOutput) => this.starter.apiserver(["kube-apiserver", ...io.argv], {}, io.cwd, onOutput));
  }

  runPart(program: string, io: ProgramIo): Promise<number> {
    return this.starter.inForeground(program, io, (onOutput) => this.starter.part([program, ...io.argv], {}, io.cwd, onOutput));
  }

  notifyReady({ env }: ProgramIo, ports?: readonly number[]): void {
    asUser(ROOT, () => this.scripts.notify(Number(env["SYSTEMD_EXEC_PID"]), ports));
  }

  /** Starts what is enabled, without waiting for it. */
  boot(): void {
    this.proc.forget();
    kernelSays(this.journal, BANNER);
    this.bootedAt = this.journal.last(KERNEL)!.at;
    for (const started of this.services.startEnabled()) {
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

  /** @param graceMs how long each process may take to end; 0 kills at once */
  async close(graceMs: number): Promise<void> {
    this.closing.abort();
    this.send({ type: "hurry" });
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
    const { etcd } = this;
    if (etcd !== undefined) {
      etcd.stop(graceMs);
      await etcd.ended;
    }
    await this.apiservers.close(graceMs);
  }

  /** On a host with a kubelet it is one, unless it has a unit and no manifest. */
  get memberIsPod(): boolean {
    return this.kubeadm !== undefined && (!this.services.has("etcd.service") || this.kubeadm.manifests.find("etcd") !== undefined);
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
    if (!this.memberIsPod && !this.off) return this.services.restart("etcd");
    await this.pods?.stopMember();
    await this.startMember();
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
  private settingsFor(command: readonly string[], environment: Readonly<Record<string, string>>, cwd: string, tree: HostFiles): ReadonlyMap<string, string> {
    const settings = settingsOf(command.slice(1), environment, tree, cwd);
    return tree === this.files ? settings : settingsSeenFrom(settings, tree, this.files);
  }

  /** No profile of a kubeadm host exports them, as at work. */
  get memberFiles(): ShellHost["memberFiles"] {
    return this.kubeadm === undefined || this.way.tls === undefined || this.way.tls.cert === "" ? undefined : this.way.tls;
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
      startProgram: (...start) => this.starter.inContainer(...start),
      onLine: (container, text) => {
        if (container === "etcd") this.memberLog.add("etcd.service", this.etcd?.pid ?? 0, text);
        else if (this.parts.hear(container, text)) this.options.onChange();
      },
      onChange: () => this.options.onChange(),
      memberRuns: () => this.memberRuns,
      runs: (unit) =>
        this.services
          .loaded()
          .some(({ name, activity }) => name === `${unit}.service` && (activity === "active" || (unit === "containerd" && activity === "activating"))),
      world: this.options.world,
    });
  }

  private unitSettings(): ReadonlyMap<string, string> {
    try {
      if (this.pods !== undefined) return this.pods.memberSettings();
      if (!this.services.has("etcd.service")) return new Map();
      const unit = this.services.onDisk("etcd");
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
    // a second etcd on a host fails by itself, on its port; the first stays the one that the lab shows
    const first = this.etcd === undefined;
    if (first) {
      this.failure = "";
      this.told = false;
      this.user = user;
      this.settings = this.settingsFor(command, environment, cwd, tree);
      this.way = accessOf(options.own, this.settings, this.files);
    }
    const service = new EtcdService({
      name: command[0] ?? "etcd",
      program: options.etcdProgram,
      args,
      environment: { [VERSION_VARIABLE]: this.versionOf(command[0] ?? "etcd"), ...environment },
      cwd,
      tree,
      user,
      addresses: options.addresses,
      isHealthy: (timeoutMs) => this.isHealthy(timeoutMs),
      configCopy: join(options.folder, "run", `${this.name}.etcd.conf.yml`),
      clock: options.clock,
      spawnMember: options.spawnMember,
      onWord: (word) => {
        this.told = true;
        options.onWord(word);
      },
      onOutput,
    });
    if (first) {
      this.noCertificate = typeof this.certificates === "string" ? this.certificates : "";
      this.environment = environment;
      this.adopt(service, command);
    }
    return service;
  }

  private adopt(service: EtcdService, command: readonly string[]): void {
    this.etcd = service;
    this.bare = false;
    this.command = command.join(" ");
    this.startedAt = this.options.clock.now();
    this.turn("starting");
    void service.ready.then(() => {
      if (this.etcd === service && this.state === "starting") this.turn("running");
    });
    void service.ended.then((end) => {
      if (this.etcd !== service) return;
      this.etcd = undefined;
      this.sawEnd(end);
    });
  }

  private sawEnd(end: ServiceEnd): void {
    if (end.signal === "SIGKILL") {
      this.failure = end.overdue === true ? "it had not ended in time when it was asked to" : "";
      this.turn("killed");
    } else if (end.failure === "" && (end.code === 0 || end.signal === "SIGTERM" || end.signal === "SIGINT")) this.turn("stopped");
    else {
      const last = this.memberLog.last("etcd.service")?.text ?? "";
      this.failure = end.failure !== "" ? end.failure : reasonIn(last);
      this.turn("failed");
    }
  }

  private turn(state: ProcessState): void {
    if (state === this.state) return;
    this.state = state;
    this.stateSince = this.options.clock.now();
    this.options.onProcess(state, this.failure);
    this.options.onChange();
  }
}
