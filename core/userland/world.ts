/**
 * What a shell needs of the lab around it: hosts with files, services and a journal, programs, faults. The lab implements
 * it; tests make small ones.
 */
import type { DiskFaultKind, FileFaultKind } from "../contract/host-faults/index.ts";
import type { LinkFaultKind } from "../contract/link-faults/index.ts";
import type { Program, ProgramIo } from "../programs/program.ts";
import type { HostAddressBook } from "../base/platform/address-book.ts";
import type { ContainerDesk } from "./containers.ts";

export interface ShellWorld {
  /** m1, m2, ... */
  hostNames(): readonly string[];
  /** by name, alias (host1, etcd-m1) or address; undefined when there is none */
  host(name: string): ShellHost | undefined;
  /** etcdctl, etcdutl, and what else the lab brings: programs that run inside the shell's own process */
  readonly programs: Readonly<Record<string, Program>>;
  /** told of every whole command line that was given to a shell of the lab, after it ended; not of those that commands run */
  readonly onCommand?: (host: string, line: string, status: number, tookMs: number) => void;
  readonly faults: FaultDesk;
  readonly steps: StepDesk;
  readonly keys: KeyLookup;
  /** shared by all shells of the lab */
  readonly memory: LabMemory;
}

/** What the remarks must know from one line to the next. */
export interface LabMemory {
  /** keys that were last written with a v2 command */
  readonly v2Keys: Set<string>;
  /** a restored cluster that waits for the restart of etcd */
  stagedRestore: StagedRestore | undefined;
}

export interface StagedRestore {
  /** where it was typed */
  readonly by: string;
  /** the snapshot's name as it was typed */
  readonly file: string;
  /** per host: the folder that `snapshot restore` made, as that host sees it */
  readonly folders: Readonly<Record<string, string>>;
}

export interface KeyLookup {
  /** some keys that start with `prefix`, for completion; empty when nobody answers in time */
  under(prefix: string, limit: number): Promise<readonly string[]>;
}

export interface ShellHost {
  /** by which the lab knows it: m1 */
  readonly name: string;
  /** what it calls itself: its name, until somebody gives it another */
  hostname: string;
  readonly address: string;
  /** it is switched off: nothing runs there and nobody answers */
  readonly off?: boolean;
  /** its lab closes, or has let it go: nothing will start there again */
  readonly closed?: boolean;
  /** wall ms: when the lab was opened, or the host was switched on again */
  readonly bootedAt: number;
  /** while it reboots: resolves when it is back */
  readonly rebooting?: Promise<void> | undefined;
  /** as a user outside the lab would type it */
  readonly clientUrl: string;
  readonly files: HostFiles;
  readonly addressBook: HostAddressBook;
  /** absent: the true time */
  readonly clock?: { readonly skewMs: number } | undefined;
  readonly services: ServiceDesk;
  readonly journal: JournalDesk;
  /** The release of etcd that `etcd`, `etcdctl` or `etcdutl` is here, by name or path: what its file says, else what the lab has. */
  versionOf(program: string): string;
  /** `etcd` typed as a command: its own process, until it ends or `io.signal` aborts */
  runEtcd(io: ProgramIo): Promise<number>;
  /** the same for `kube-apiserver` */
  runApiserver(io: ProgramIo): Promise<number>;
  /** the same for the other programs of Kubernetes that can be downloaded */
  runPart?(program: string, io: ProgramIo): Promise<number>;
  /** sd_notify(3): the unit in which this program runs is ready. @param ports on which it listens */
  notifyReady?(io: ProgramIo, ports?: readonly number[]): void;
  processes(): readonly ProcessRow[];
  /** false when this host has no such process */
  signal(pid: number, signal: NodeJS.Signals): boolean;
  /** the one that runs here, or ran last; its id is "" until one has told it */
  readonly member?: { readonly id: string };
  /** where etcd keeps its data on this host, as its service is configured */
  dataDirectory(): string;
  /** of a host whose services are static pods of a kubelet; absent: it has no containers */
  readonly containers?: ContainerDesk | undefined;
  /** its member is a kubelet's to start, and no unit's */
  readonly memberIsPod?: boolean;
  /** files that etcdctl needs here and that no profile exports, as on kubeadm's hosts; absent: it needs none, or is told */
  readonly memberFiles?: { readonly ca: string; readonly cert: string; readonly key: string } | undefined;
  /** what an etcd shows here and trusts; absent: the lab does without TLS */
  readonly etcdFiles?: EtcdFiles | undefined;
  /** stops and starts the host's member as people do it there: by its unit, or by its manifest. @throws UnitError */
  stopMember?(): Promise<void>;
  startMember?(): Promise<void>;
}

/** Paths on a host. */
export interface EtcdFiles {
  readonly ca: string;
  readonly serverCert: string;
  readonly serverKey: string;
  readonly peerCert: string;
  readonly peerKey: string;
}

/** A host's file tree: a real folder that nothing leads out of. */
export interface HostFiles {
  /** the real folder */
  readonly root: string;
  /**
   * The real path of `name`, absolute or relative to `cwd` as the host sees them, with links followed inside the tree.
   * @throws HostPathError (EACCES) when a link leads out of the tree
   */
  real(name: string, cwd?: string): string;
  /** the host's path of a real one, where it lies inside; otherwise the path itself */
  shown(real: string): string;
  /** of a container: real folders that stand in its tree, which do not lie below `root` */
  readonly mounts?: readonly { readonly path: string; readonly real: string }[];
}

export interface ProcessRow {
  readonly pid: number;
  /** on which it listens, on its host's address; absent: on none */
  readonly ports?: readonly number[];
  readonly user: string;
  readonly state: string;
  readonly startedAt: number;
  readonly command: string;
  /** what it was started with, where that is known */
  readonly environment?: Readonly<Record<string, string>>;
}

export type UnitActivity = "active" | "inactive" | "failed" | "activating" | "deactivating";

export interface UnitStatus {
  /** with its suffix: etcd.service */
  readonly name: string;
  readonly description: string;
  /** as the host sees it */
  readonly file: string;
  readonly enabled: boolean;
  readonly activity: UnitActivity;
  readonly substate: string;
  /** wall ms of the last change of activity */
  readonly since: number;
  readonly pid: number | null;
  readonly command: string;
  /** what a service says about itself (systemd's Status:); "" when it says nothing */
  readonly statusText: string;
  /** exit code or signal of the last run, "" while none has ended */
  readonly result: string;
  /** systemd's word for it: success, exit-code, signal, timeout, resources */
  readonly outcome?: string;
  /** by its policy, since somebody started it */
  readonly restarts?: number;
  /** of the main process that ended */
  readonly lastPid?: number;
  /** its files cannot be used: it runs on as it was, and is not started again */
  readonly flaw?: { readonly state: "bad-setting" | "error"; readonly reason: string };
  /** the unit file has changed on disk since it was loaded */
  readonly stale: boolean;
  /** files of its drop-ins */
  readonly dropIns?: readonly string[];
  /** static: nothing can want it; absent: as `enabled` says */
  readonly fileState?: "enabled" | "disabled" | "static" | "masked";
  /** timers that start it */
  readonly triggeredBy?: readonly string[];
  readonly user?: string;
  /** "NAME=value" for each that the unit sets, and the files that it reads more from */
  readonly environment?: readonly string[];
  readonly environmentFiles?: readonly { readonly path: string; readonly optional: boolean }[];
  /** of a timer: what it starts, and wall ms of its next and its last moment */
  readonly timer?: { readonly triggers: string; readonly next: number | null; readonly last: number | null };
}

export interface UnitVerdict {
  readonly complaints: readonly string[];
  /** it could be started */
  readonly sound: boolean;
  /** that it starts */
  readonly programs: readonly string[];
}

/** Operations take a unit's name with or without `.service`. @throws UnitError */
export interface ServiceDesk {
  list(): readonly UnitStatus[];
  status(name: string): UnitStatus;
  start(name: string): Promise<void>;
  stop(name: string): Promise<void>;
  restart(name: string): Promise<void>;
  kill(name: string, signal: NodeJS.Signals): void;
  /** @returns the links that were made or removed, as the host sees them */
  setEnabled(name: string, enabled: boolean): readonly string[];
  /** @returns whether that changed anything */
  setMasked(name: string, masked: boolean): boolean;
  /** What loading a unit's file would say. @param file as the host sees it @throws UnitError where there is none */
  verify(file: string): UnitVerdict;
  /** reads the unit files again */
  reload(): void;
  resetFailed(name?: string): void;
  /** the unit's text */
  text(name: string): string;
  /** its file and its drop-ins, as the host sees them, with what they say now */
  files(name: string): readonly { readonly file: string; readonly text: string }[];
}

export class UnitError extends Error {
  /** as systemctl exits: 1 failed to do it, 4 or 5 no such unit */
  constructor(
    readonly code: number,
    message: string,
  ) {
    super(message);
    this.name = "UnitError";
  }
}

export interface JournalLine {
  /** wall ms */
  readonly at: number;
  readonly unit: string;
  readonly pid: number;
  readonly text: string;
  /** who writes, where it is not the unit: a program's name, logger's tag */
  readonly tag?: string;
  /** syslog's, from 0 for an emergency, where who wrote it has said one */
  readonly level?: number;
}

export interface JournalDesk {
  add(unit: string, pid: number, text: string, tag?: string, level?: number): void;
  /** oldest first */
  read(unit?: string): Promise<readonly JournalLine[]>;
  /** returns the way to stop */
  follow(listener: (line: JournalLine) => void): () => void;
}

/** Where in a file: its guarded beginning, its middle, its end, or the byte that is named. */
export interface BitPlace {
  /** below the data-dir */
  readonly file: string;
  readonly region: "start" | "middle" | "end" | "offset";
  readonly offset: number;
  readonly bit: number;
}

export interface FaultRow {
  readonly id: string;
  readonly text: string;
  readonly since: number;
  /** in its own measure: ms, a share of 1, bytes a second; 0 where it has none */
  readonly amount: number;
}

/** Step mode. @throws Error with a plain sentence */
export interface StepDesk {
  set(on: boolean): void;
  letters(): readonly { readonly id: string; readonly text: string }[];
  settle(ids: readonly string[], fate: "delivered" | "dropped"): void;
  /** @param host "" for all. @param count 0: until the host's own timer fires */
  ticks(host: string, count: number): void;
}

/** @throws Error with a plain sentence */
export interface FaultDesk {
  link(from: string, to: string, kind: LinkFaultKind, amount: number): FaultRow;
  disk(host: string, kind: DiskFaultKind, amount: number): FaultRow;
  /** raft so many times slower on all members; 1 is real time */
  pace(slowdown: number): void;
  isolate(host: string): void;
  /** these on one side, all others on the other */
  partition(side: readonly string[]): void;
  /** what a member believes the time of day to be: ms ahead of true time, below 0 behind, 0 true */
  skew(host: string, skewMs: number): void;
  flip(host: string, place: BitPlace): Promise<FaultRow>;
  damage(host: string, kind: FileFaultKind): Promise<FaultRow>;
  /** the whole machine; undone by undo() and heal(), which switch it on */
  powerOff(host: string): Promise<void>;
  /** the same in good order, as its own `poweroff` does it, or its `reboot`. It is off for all others at once. */
  shutDown(host: string, reboots: boolean): void;
  kill(host: string): void;
  pause(host: string): void;
  resume(host: string): void;
  list(): readonly FaultRow[];
  /** @returns "" or a remark. A fault that cannot be undone stays in the list */
  undo(id: string): string;
  /** takes a file fault off the list, and leaves the files as they are */
  forget(id: string): void;
  heal(): void;
}
