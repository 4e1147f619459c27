/**
 * Tracks a host's member: its current or last process, and what it reported on its control channel. Other etcd
 * processes on the host are tracked only as running processes.
 */
import type { Clock } from "../../base/platform/clock.ts";
import type { LabMessage } from "../../base/probe/channel.ts";
import type { ImpossibleFaults } from "../../contract/faults/state.ts";
import type { MemberView, ProcessState, RaftView } from "../../contract/members/state.ts";
import { type CertificateFiles, certificateFiles } from "../files/certificate-files.ts";
import type { HostTree } from "../files/host-tree.ts";
import { impossibleFaults } from "../impossible-faults.ts";
import { exitReasonIn } from "../log-lines.ts";
import type { ProcessRow } from "../../userland/world.ts";
import type { ServiceExit } from "../units/service-runner.ts";
import type { EtcdService } from "./etcd-service.ts";
import type { HostReleases } from "../real-etcd/releases.ts";

interface HostMemberOptions {
  readonly files: HostTree;
  readonly clock: Clock;
  readonly realEtcd?: HostReleases | undefined;
  /** The member's last log line. */
  readonly lastLine: () => string;
  readonly onChange: () => void;
  readonly onProcess: (state: ProcessState, text: string) => void;
}

interface Launch extends Pick<Required<ProcessRow>, "command" | "environment" | "user" | "ports" | "startedAt"> {
  /** Its settings from the command line, environment and config file, with host paths. */
  readonly settings: ReadonlyMap<string, string>;
}

export class HostMember {
  /** "" until the member reports it */
  id = "";
  /** The version of real etcd that runs or ran last; undefined for the built-in etcd. */
  real: string | undefined;
  private clusterId = "";
  private service: EtcdService | undefined;
  /** Like `service`, but kept after the process exits, because its last messages may arrive later. */
  private adopted: EtcdService | undefined;
  private launch: Launch | undefined;
  /** Every etcd running on this host, including the member. */
  private readonly running = new Map<EtcdService, Launch>();
  private state: ProcessState = "stopped";
  private stateSince: number;
  private failure = "";
  private raft: RaftView | null = null;
  private expired = 0;
  /** It has sent a message on its control channel. */
  private reported = false;
  private noCertificate: string;
  private impossible: { readonly key: string; readonly faults: ImpossibleFaults } | undefined;

  constructor(private readonly options: HostMemberOptions) {
    this.stateSince = options.clock.now();
    this.real = options.realEtcd?.installed.version;
    this.noCertificate = this.whyNoCertificate();
  }

  get runs(): boolean {
    return this.service !== undefined;
  }
  /** It is running, and has begun to serve clients. Until then a request only waits in the listener's backlog. */
  get serves(): boolean {
    return this.service?.isReady === true;
  }
  /** Resolves when the running process has exited. */
  get ended(): Promise<unknown> | undefined {
    return this.service?.ended;
  }
  /** since the lab was opened */
  get hasRun(): boolean {
    return this.launch !== undefined;
  }
  /** It is running and accepts the lab's control messages. */
  get hears(): boolean {
    return this.runs && this.reported && this.real === undefined;
  }
  get isLearner(): boolean {
    return this.raft?.role === "learner";
  }
  get pid(): number | undefined {
    return this.service?.pid;
  }

  /** undefined if it is not running */
  get ports(): readonly number[] | undefined {
    return this.runs ? this.launch?.ports : undefined;
  }

  /** Its settings at startup; undefined if it is not running. */
  get settings(): ReadonlyMap<string, string> | undefined {
    return this.runs ? this.launch?.settings : undefined;
  }

  /** The certificates of the etcd started last, or the reason why there are none. */
  get certificates(): CertificateFiles | string {
    return certificateFiles(this.launch?.settings ?? new Map(), this.options.files);
  }

  /** Returns the same object until something changes. */
  get impossibleFaults(): ImpossibleFaults {
    const { runs, noCertificate } = this;
    const deaf = this.state === "running" && !this.reported;
    const key = `${deaf} ${runs} ${noCertificate}`;
    if (this.impossible?.key !== key)
      this.impossible = {
        key,
        faults: impossibleFaults({
          platform: process.platform,
          runs,
          deaf,
          noCertificate,
          isReal: this.real !== undefined,
          relayed: this.options.realEtcd?.installed.relayedFaults,
        }),
      };
    return this.impossible.faults;
  }

  view(): Omit<MemberView, "host" | "spare" | "clientUrl" | "peerUrl"> {
    return {
      id: this.id,
      clusterId: this.clusterId,
      process: this.state,
      processSince: this.stateSince,
      pid: this.pid ?? null,
      failure: this.failure,
      raft: this.raft,
      impossible: this.impossibleFaults,
      ...(this.real !== undefined && { real: this.real }),
      ...(this.expired > 0 && { expired: this.expired }),
    };
  }

  processes(): readonly ProcessRow[] {
    return [...this.running].flatMap(([service, { settings: _, ...row }]) =>
      service.pid === undefined
        ? []
        : [{ pid: service.pid, state: service === this.service && this.state === "paused" ? "T" : "Sl", ...row }],
    );
  }

  /** The settings of any etcd that runs on this host; empty if none has this PID. */
  settingsOf(pid: number): ReadonlyMap<string, string> {
    return [...this.running].find(([service]) => service.pid === pid)?.[1].settings ?? new Map();
  }

  /** The etcd with this PID, unless it is the member. */
  neighbour(pid: number | undefined): EtcdService | undefined {
    return [...this.running.keys()].find((service) => service !== this.service && service.pid === pid);
  }

  /** Registers an etcd that was started on this host. */
  add(service: EtcdService, launch: Launch): void {
    this.running.set(service, launch);
    void service.ended.then(() => this.running.delete(service));
  }

  /** Makes this process the host's member. @param real its version, if it is real etcd */
  adopt(service: EtcdService, real = this.real): void {
    this.real = real;
    this.service = this.adopted = service;
    this.launch = this.running.get(service);
    this.failure = "";
    this.reported = false;
    this.noCertificate = this.whyNoCertificate();
    this.turn("starting");
    void service.ready.then(() => {
      if (this.service === service && this.state === "starting") this.turn("running");
    });
    void service.ended.then((end) => {
      if (this.service !== service) return;
      this.service = undefined;
      this.sawEnd(end);
    });
  }

  /** Records a message on this process's control channel. @returns whether the process is the member */
  heard(service: EtcdService): boolean {
    if (service !== this.adopted) return false;
    this.reported = true;
    return true;
  }

  hello(id: string, clusterId: string): void {
    this.id = id;
    this.clusterId = clusterId;
    this.reported = true;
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

  send(word: LabMessage): void {
    this.service?.send(word);
  }

  /** @returns false if it is not running */
  signal(signal: NodeJS.Signals): boolean {
    if (this.service?.signal(signal) !== true) return false;
    if (signal === "SIGSTOP") this.turn("paused");
    if (signal === "SIGCONT" && this.state === "paused") this.turn("running");
    return true;
  }

  /** Stops the member and any other etcd on the host. @param graceMs the grace period for each; 0 kills immediately */
  async end(graceMs: number): Promise<void> {
    const services = [...this.running.keys()];
    for (const service of services) service.stop(graceMs);
    await Promise.all(services.map(({ ended }) => ended));
  }

  private whyNoCertificate(): string {
    const { certificates } = this;
    return typeof certificates === "string" ? certificates : "";
  }

  private sawEnd(end: ServiceExit): void {
    if (end.signal === "SIGKILL") {
      this.failure = end.overdue === true ? "it did not exit within its grace period" : "";
      this.turn("killed");
    } else if (end.failure === "" && (end.code === 0 || end.signal === "SIGTERM" || end.signal === "SIGINT"))
      this.turn("stopped");
    else {
      this.failure = end.failure !== "" ? end.failure : exitReasonIn(this.options.lastLine());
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
