/**
 * A lab: hosts with a member each, faults, telemetry, keys and terminals, as one thing that a window or a script uses. It
 * owns a folder, which can be opened again later, and every process it starts ends with it.
 */
import { existsSync, mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { Program } from "../programs/program.ts";
import type { Clock, Timer } from "../ground/platform/clock.ts";
import type { LabMemory, ShellHost, ShellWorld } from "../hosts/shell/world.ts";
import { type AddressPlan, blockOf, type HostAddress, namesOf, planAddresses, planPorts } from "../hosts/addresses.ts";
import { type CommandedLab, executeCommand } from "./commands.ts";
import { type ChangesFrame, CommandError, type LabHost } from "./contract/host.ts";
import type { CommandName } from "./contract/protocol.ts";
import { KeyBook } from "./contract/key-book.ts";
import { RECORDING_MS_MAX } from "./contract/recording.ts";
import type { LabState, ProcessState, RaftView, TimelineEvent } from "./contract/state.ts";
import { DataDir } from "./disk/data-dir.ts";
import { renewCertificates } from "../hosts/certificate-renewal.ts";
import { HostChannel } from "../hosts/host-channel.ts";
import { Keys } from "./keys/keys.ts";
import { LabFaults, type Note } from "./faults/lab-faults.ts";
import { type LabFile, lockLab, readLabFile, shapeOf, writeLabFile } from "./library/lab-file.ts";
import type { LabHostMachine } from "../hosts/lab-host.ts";
import { AddressMove } from "./library/address-move.ts";
import { furnishHosts, type HostListener } from "./lab-hosts.ts";
import { LabTerminals } from "./lab-terminals.ts";
import { Founding } from "./library/founding.ts";
import type { SpawnMember } from "../hosts/member/member-process.ts";
import { type LabShape, LAB_USERS, PLAIN_SHAPE, settledShape, shapeProblem } from "./contract/labs.ts";
import type { LookTopic } from "./contract/watching.ts";
import { letterWords } from "./contract/letter-words.ts";
import { Lookouts } from "./observed/lookouts.ts";
import { Mail } from "./faults/mail.ts";
import { MemberLogs } from "./member-page/member-logs.ts";
import { Glances } from "./recording/glances.ts";
import { KeyFollower } from "./recording/key-follower.ts";
import { PastKeys } from "./recording/past-keys.ts";
import { type PublishedPort, PublishedPorts } from "./published-ports.ts";
import { ExpiredCertificates } from "./registry/certificate-map.ts";
import { Registry } from "./registry/registry.ts";
import { Observation } from "./observed/observation.ts";
import { refuseLaterSideFiles } from "./side-files.ts";
import { Snapshots } from "./snapshots/snapshots.ts";
import { Telemetry, type TelemetryEvents } from "./observed/telemetry.ts";
import { PartNotes, STEADY_MS } from "./observed/part-notes.ts";

export interface LabOptions {
  readonly folder: string;
  readonly name: string;
  /** the lab's id in the library; absent: it belongs to none */
  readonly id?: string;
  /** hosts of a new lab; a lab that exists has as many as it has */
  readonly members: number;
  /** of a new lab; absent: all hosts vote, in plaintext */
  readonly shape?: LabShape;
  /** of a new lab: how many of its hosts form the cluster, those that come first. The others are spare: etcd is there, but belongs to no cluster and is not enabled. Absent: all */
  readonly founders?: number;
  /** blocks of addresses (127.0.L.x) that other labs have, which may not run just now */
  readonly otherBlocks?: ReadonlySet<number>;
  /** its URLs have to work as they are written: they are for programs that ask no address book */
  readonly literalAddresses?: boolean;
  /** ports of this machine that are to lead to its hosts, while it is open */
  readonly published?: readonly PublishedPort[];
  /** told of every command line of every shell of the lab */
  readonly onCommand?: (host: string, line: string, status: number) => void;
  readonly version: string;
  readonly clock: Clock;
  readonly spawnMember: SpawnMember;
  /** dist/bin/etcd, or any etcd */
  readonly etcdProgram: string;
  /** absent: the one that lies beside etcdProgram */
  readonly kubeApiserverProgram?: string;
  /** etcdctl and etcdutl for the shell */
  readonly programs: Readonly<Record<string, Program>>;
}

const POLL_MS = 50;
/** Addresses that a lab remembers having had: those of nine hosts after a hundred moves. */
const PAST_MAX = 900;
const CLOSE_GRACE_MS = 3000;

/** @throws LabFolderError when the folder is in use or cannot be read */
export async function createLab(options: LabOptions): Promise<Lab> {
  const wanted = settledShape(options.shape ?? { ...PLAIN_SHAPE, voters: options.members });
  const problem = shapeProblem(wanted);
  if (problem !== "") throw new RangeError(problem);
  const unlock = lockLab(options.folder);
  try {
    const known = readLabFile(options.folder);
    refuseLaterSideFiles(options.folder);
    const opened = known !== undefined && known.addresses.length > 0 ? known : undefined;
    const shape = known === undefined ? wanted : shapeOf(known);
    const createdAt = known?.createdAt ?? options.clock.now();
    if (opened === undefined) beginAnew(options.folder, { name: options.name, founded: false, ...known, createdAt, original: [], addresses: [], shape });
    const count = shape.voters + shape.learners + shape.spare;
    const names = opened?.addresses.map((one) => one.host) ?? Array.from({ length: count }, (_, at) => `m${at + 1}`);
    const plan = await planFor(names, opened, options);
    const file: LabFile = {
      name: known?.name ?? options.name,
      createdAt,
      original: pastOf(opened, plan.hosts),
      addresses: plan.hosts,
      shape,
      usedAt: options.clock.now(),
      // a lab from before there were shapes is what it is
      // and to what an earlier release has stored in etcd nothing is added
      founded: (lacksParts(opened) && shape.learners === 0) || (known?.founded ?? (known !== undefined && known.shape === undefined)),
      ...(shape.flavour === "kubeadm" && { parts: true }),
    };
    let lab: Lab;
    try {
      if (opened !== undefined && !moveOf(opened, plan.hosts).isNone)
        writeLabFile(options.folder, { ...opened, moving: [...(opened.moving ?? []), ...plan.hosts] });
      lab = new Lab(options, file, plan, opened, unlock);
    } catch (error) {
      plan.release();
      throw error;
    }
    try {
      await lab.publish(options.published ?? []);
      return lab;
    } catch (error) {
      await lab.close();
      throw error;
    }
  } catch (error) {
    unlock();
    throw error;
  }
}

function planFor(names: readonly string[], opened: LabFile | undefined, options: LabOptions): Promise<AddressPlan> {
  const preferred = opened === undefined || opened.copied === true ? [] : opened.addresses;
  // members that have told each other ports of 127.0.0.1 are found by those alone, on every system
  if (opened !== undefined && blockOf(opened.original) === undefined && blockOf(opened.addresses) === undefined) return planPorts(names, preferred);
  return planAddresses(names, preferred, options.otherBlocks, options.literalAddresses !== true && options.kubeApiserverProgram === undefined);
}

const lacksParts = (file: LabFile | undefined): boolean => file?.shape?.flavour === "kubeadm" && file.parts !== true;

const moveOf = ({ addresses, moving = [] }: LabFile, now: readonly HostAddress[]): AddressMove => new AddressMove([...addresses, ...moving], now);

/** What a lab's first opening makes in its folder. */
const MADE = ["hosts", "pki", "journal", "owners"];

/** A first opening that was cut off has left half a lab, with addresses that others may have by now. What was there before it stays. */
function beginAnew(folder: string, file: LabFile): void {
  const parts = MADE.map((part) => join(folder, part));
  if (file.begun === true) for (const part of parts) rmSync(part, { recursive: true, force: true });
  else if (!parts.some((part) => existsSync(part))) writeLabFile(folder, { ...file, begun: true });
}

/** Each address once, in the order in which the lab had them. */
function pastOf(known: LabFile | undefined, now: readonly HostAddress[]): HostAddress[] {
  const all = [...(known?.original ?? []), ...(known?.addresses ?? []), ...now];
  const nameOf = (one: HostAddress): string => JSON.stringify([one.host, one.address, one.clientPort, one.peerPort]);
  return [...new Map(all.map((one) => [nameOf(one), one])).values()].slice(-PAST_MAX);
}

export class Lab implements LabHost, CommandedLab {
  readonly folder: string;
  readonly hosts: readonly LabHostMachine[] = [];
  readonly world: ShellWorld;
  readonly keys: Keys;
  readonly terminals: LabTerminals;
  readonly seen: Observation;
  readonly faults: LabFaults;
  readonly mail: Mail;
  readonly snapshots: Snapshots;
  readonly registry: Registry;
  readonly disk = new DataDir();
  readonly logs: MemberLogs;
  readonly lookouts = new Lookouts((topic, host, on) => this.turnLook(topic, host, on));
  private readonly memory: LabMemory = { v2Keys: new Set(), stagedRestore: undefined };
  readonly pastKeys: PastKeys;
  private readonly follower: KeyFollower;
  private readonly glances: Glances;
  private readonly expired: ReadonlyMap<LabHostMachine, ExpiredCertificates>;
  private servicesTimer: Timer | undefined;
  private readonly partNotes = new PartNotes();
  private steadyTimer: Timer | undefined;
  private closing: Promise<void> | undefined;
  private readonly founding: Founding | undefined;
  private readonly ports = new PublishedPorts();
  /** where hosts can be reached from outside, and which port of which host is there */
  readonly published: { readonly at: string; readonly leadsTo: string }[] = [];

  constructor(
    private readonly options: LabOptions,
    private file: LabFile,
    private readonly plan: AddressPlan,
    previous: LabFile | undefined,
    private readonly unlock: () => void,
  ) {
    const { clock, folder } = options;
    this.folder = folder;
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const shape = shapeOf(file);
    // what is seen, and what may be broken
    this.seen = new Observation(clock, emptyState(options, file.name), {
      hostOf: (id) => this.hosts.find((host) => host.member.id === id)?.name,
      shownOn: (host, text) => this.machine(host).files.shownText(text),
    });
    const { feed } = this.seen;
    this.mail = new Mail({
      hosts: plan.hosts.map((one) => one.host),
      send: (host, word) => this.machine(host).member.send(word),
      onChange: (mail) => feed.setMail(mail),
    });
    this.faults = new LabFaults({
      folder,
      names: plan.hosts.map((one) => one.host),
      now: () => clock.now(),
      hosts: () => this.hosts,
      machine: (host) => this.machine(host),
      mail: this.mail,
      feed,
      note: (what) => this.note(what),
      filesChanged: () => {
        this.disk.forget();
        this.countExpired();
      },
    });
    // the hosts, who tell of themselves when all are there
    const telemetry = new Telemetry(feed, this.seen.timeline, this.seen.ways, this.mail, clock, this.telemetryEvents());
    this.hosts = furnishHosts(
      {
        ...options,
        shape,
        plan: plan.hosts,
        folded: plan.folded,
        original: file.original,
        move: previous === undefined ? undefined : moveOf(previous, plan.hosts),
        lacksParts: lacksParts(previous),
        world: () => this.world,
      },
      this.hostListener(telemetry),
    );
    if (previous !== undefined) this.renewCertificates();
    writeLabFile(folder, file);
    // what talks to their cluster
    this.keys = new Keys(
      this.hosts.map((host) => (options) => new HostChannel(host, options)),
      () => this.follower.restart(),
    );
    const book = new KeyBook(RECORDING_MS_MAX);
    this.follower = new KeyFollower({
      client: () => this.keys.connection,
      clock,
      book,
      onKeys: (revision, keys) => {
        this.seen.ways.watched(revision, keys, clock.now());
        feed.keysChanged(revision, keys);
      },
    });
    this.pastKeys = new PastKeys(book, this.keys);
    if (shape.auth) this.keys.assume({ name: "root", password: LAB_USERS.root });
    if (file.founded !== true && (shape.learners > 0 || shape.auth || (shape.flavour === "kubeadm" && shape.voters > 0)))
      this.founding = this.makeFounding(shape);
    this.registry = new Registry({
      clock,
      client: () => this.keys.connection,
      answer: (call) => this.keys.answer(call),
      wayOfRevision: (revision, key) => this.seen.ways.ofRevision(revision, key),
      onNote: (note) => this.note(note),
      onChange: (apiservers, requests) => feed.pass({ type: "kubernetes", apiservers, requests }),
    });
    this.logs = new MemberLogs((host, lines, missed) => feed.pass({ type: "journal", host, lines, missed }));
    this.snapshots = new Snapshots({
      hosts: () => this.hosts,
      client: () => this.keys.connection,
      user: () => this.keys.user,
      etcdctl: options.programs["etcdctl"],
      clock,
      onChange: (snapshots, searched) => feed.pass({ type: "snapshots", snapshots, searched }),
      onSaved: (host, path) => this.note({ host, kind: "snapshot", text: `snapshot saved at ${path}`, tone: "good" }),
    });
    this.expired = new Map(this.hosts.map((host) => [host, new ExpiredCertificates(host.files)]));
    this.glances = new Glances(clock, {
      watching: () => {
        if (!this.lookouts.isLooking("watching")) for (const host of this.hosts) this.askForWatching(host);
      },
      certificates: () => this.countExpired(),
      snapshots: () => void this.snapshots.list(),
    });
    // what shells and windows use
    this.world = this.makeWorld();
    this.terminals = new LabTerminals(this.world, feed);
    for (const host of this.hosts) feed.member(host.view());
    this.tellServices();
  }

  /** Starts what is enabled on every host, without waiting for it. */
  start(): void {
    for (const host of this.hosts) host.boot();
    this.founding?.begin();
  }

  /** Resolves when learners have joined, auth is on and kubeadm has done its part, where the lab is to have them; with false when that does not come about in time. */
  async whenFounded(timeoutMs: number): Promise<boolean> {
    return this.founding === undefined || this.founding.within(timeoutMs);
  }

  /** @throws CommandError "unknown-host"; the system's error where it cannot listen */
  async publish(ports: readonly PublishedPort[]): Promise<void> {
    for (const port of ports) {
      const target = this.machine(port.host).addressBook.resolve({ host: port.host, port: port.hostPort });
      this.published.push({ at: await this.ports.open(port, target), leadsTo: `${port.host}:${port.hostPort}` });
    }
  }

  get name(): string {
    return this.file.name;
  }

  rename(name: string): void {
    this.remember({ name });
    this.seen.feed.setLab({ ...this.seen.feed.state.lab, name });
  }

  /** Resolves with true when a member answers linearizable reads, with false when none does in time. */
  async waitForLeader(timeoutMs: number, signal?: AbortSignal): Promise<boolean> {
    const deadline = this.options.clock.monotonic() + timeoutMs;
    while (this.options.clock.monotonic() < deadline && signal?.aborted !== true) {
      const answers = await Promise.all(this.hosts.filter((host) => host.member.runs).map((host) => host.isHealthy(1000)));
      if (answers.some(Boolean)) return true;
      await new Promise<void>((resolve) => this.options.clock.after(POLL_MS, resolve));
    }
    return false;
  }

  snapshot(): { seq: number; state: LabState } {
    return this.seen.feed.snapshot();
  }

  subscribe(listener: (frame: ChangesFrame) => void): () => void {
    const stop = this.seen.feed.subscribe(listener);
    this.look();
    return () => {
      stop();
      if (!this.seen.feed.watched) this.lookouts.clear();
      this.look();
    };
  }

  execute(name: CommandName, args: unknown): Promise<unknown> {
    return executeCommand(this, name, args);
  }

  /** @throws CommandError "unknown-host" */
  machine(name: string): LabHostMachine {
    const host = this.hosts.find((one) => one.name === name);
    if (host === undefined) throw new CommandError("unknown-host", `no host is called ${name}`);
    return host;
  }

  /**
   * Ends every process. Members are asked first, so that the folder can be opened again as it was left; `discard` kills
   * them, for a lab that nobody will open again.
   */
  close(how: "keep" | "discard" = "keep"): Promise<void> {
    this.closing ??= this.closeAll(how === "keep" ? CLOSE_GRACE_MS : 0);
    return this.closing;
  }

  private async closeAll(graceMs: number): Promise<void> {
    this.founding?.end();
    this.ports.close();
    this.glances.set(false);
    await this.terminals.closeAll();
    await this.snapshots.close();
    this.logs.close();
    this.registry.close();
    this.follower.end();
    this.keys.close();
    if (graceMs > 0) await Promise.all(this.hosts.map((host) => host.closeClients(graceMs)));
    await Promise.all(this.hosts.map((host) => host.close(graceMs)));
    this.servicesTimer?.cancel();
    this.steadyTimer?.cancel();
    this.seen.close();
    this.plan.release();
    try {
      if (graceMs > 0) this.remember({ usedAt: this.options.clock.now() });
    } catch (error) {
      // a full disk, or one that is gone: the lab is closed all the same
      if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    } finally {
      this.unlock();
    }
  }

  /** So that a lab opens after years as it did on its first day. A fault that somebody has made stays: there they are to have ended. */
  private renewCertificates(): void {
    const expired = new Set(this.faults.list().flatMap(({ kind, host }) => (kind === "certificate-expired" || kind === "apiserver-expired" ? [host] : [])));
    const hosts = this.hosts.filter(({ name }) => !expired.has(name));
    renewCertificates(this.folder, hosts, this.options.clock.now());
  }

  /** What comes of the words of members, beside what everybody is told. */
  private telemetryEvents(): TelemetryEvents {
    return {
      onHello: (host, id, clusterId) => {
        this.machine(host).member.hello(id, clusterId);
        this.machine(host).member.send({ type: "watching", on: this.lookouts.isLooking("watching") });
        this.faults.tell();
        this.mail.brief(host);
      },
      onRaft: (host, raft) => this.observed(host, raft),
      onProgress: (host, numbers) => {
        const { raft } = this.machine(host).view();
        if (raft !== null) this.observed(host, { ...raft, ...numbers });
      },
      onMeters: (host, record) => this.seen.measured(host, record),
      onWatching: (host, { kind: _, ...record }) => this.seen.feed.pass({ type: "watching", watching: { host, ...record } }),
    };
  }

  private hostListener(telemetry: Telemetry): HostListener {
    return {
      word: (host, word) => telemetry.accept(host, word),
      apiserverWord: (host, word) => this.registry.accept(host, word),
      changed: (host) => {
        this.seen.feed.member(host.view());
        this.registry.turned(host.name, host.apiservers.runs);
        this.tellServices();
      },
      processTurned: (host, state, failure) => this.processTurned(host, state, failure),
    };
  }

  private makeFounding(shape: LabShape): Founding {
    return new Founding({
      voters: this.hosts.slice(0, shape.voters),
      learners: this.hosts.slice(shape.voters, shape.voters + shape.learners),
      auth: shape.auth,
      world: () => this.world,
      client: () => this.keys.connection,
      clock: this.options.clock,
      note: (host, text, tone) => this.note({ host, kind: "membership", text, tone }),
      onFounded: () => this.remember({ founded: true }),
    });
  }

  private remember(what: Partial<LabFile>): void {
    this.file = { ...this.file, ...what };
    writeLabFile(this.folder, this.file);
  }

  private processTurned(host: string, state: ProcessState, failure: string): void {
    const text: Record<ProcessState, [string, TimelineEvent["tone"]]> = {
      starting: ["etcd was started", "plain"],
      running: ["etcd runs", "good"],
      paused: ["etcd was stopped with SIGSTOP", "warn"],
      stopped: ["etcd has ended", "plain"],
      killed: [`etcd was killed with SIGKILL${failure === "" ? "" : `: ${failure}`}`, "bad"],
      failed: [failure === "" ? "etcd has failed" : `etcd has failed: ${failure.slice(0, 200)}`, "bad"],
    };
    const [words, tone] = text[state];
    const down = state !== "starting" && state !== "running";
    if (down && state !== "paused") this.mail.lost(host);
    this.note({ host, kind: "process", text: words, tone, what: down ? "down" : "up" });
    this.faults.processTurned(host, state === "paused");
  }

  /** Members tell everything only while a window looks. */
  private look(): void {
    for (const host of this.hosts) host.member.send({ type: "watch", level: this.seen.feed.watched ? "on" : "off" });
    if (this.seen.feed.watched) this.follower.begin();
    else this.follower.end();
    this.glances.set(this.seen.feed.watched);
  }

  /** For the recording: a member that begins to tell of watchers and leases tells at once, and once is enough. */
  private askForWatching(host: LabHostMachine): void {
    host.member.send({ type: "watching", on: true });
    host.member.send({ type: "watching", on: false });
  }

  private countExpired(): void {
    for (const [host, expired] of this.expired) host.member.observedExpired(expired.count(this.options.clock.now()));
  }

  private observed(host: string, raft: RaftView): void {
    const machine = this.machine(host);
    machine.member.observed(raft);
    this.seen.feed.observed(machine.view());
  }

  /** The first window begins to look at something, or the last one ends. */
  private turnLook(topic: LookTopic, host: string, on: boolean): void {
    if (topic === "watching") for (const one of this.hosts) one.member.send({ type: "watching", on });
    else if (topic === "snapshots") this.snapshots.look(on);
    else if (topic === "kubernetes") this.registry.look(on);
    else this.logs.follow(this.machine(host), on);
  }

  note(event: Note): void {
    const known = event.host === "" ? undefined : this.hosts.find((host) => host.name === event.host);
    this.seen.timeline.add({ at: this.options.clock.now(), term: known?.view().raft?.term ?? 0, what: "", peer: "", ...event });
  }

  private tellServices(): void {
    this.servicesTimer ??= this.options.clock.after(0, () => {
      this.servicesTimer = undefined;
      if (this.closing !== undefined) return;
      const services = this.hosts.flatMap((host) => host.parts.views());
      for (const note of this.partNotes.of(services, this.options.clock.monotonic())) this.note(note);
      this.steadyTimer?.cancel();
      if (this.partNotes.waits) this.steadyTimer = this.options.clock.after(STEADY_MS, () => this.tellServices());
      this.seen.feed.setServices(services);
    });
  }

  private makeWorld(): ShellWorld {
    return {
      hostNames: () => this.hosts.map((host) => host.name),
      host: (name): ShellHost | undefined => this.hosts.find((host) => namesOf(host.name).includes(name) || host.address === name),
      programs: this.options.programs,
      ...(this.options.onCommand !== undefined && { onCommand: this.options.onCommand }),
      faults: this.faults,
      steps: {
        set: (on) => this.faults.step(on),
        letters: () =>
          this.mail.view().letters.map((letter) => {
            const to = this.hosts.find((host) => host.member.id === letter.to)?.name ?? letter.to;
            return { id: letter.id, text: `${letter.from} to ${to}: ${letterWords(letter)}` };
          }),
        settle: (ids, fate) => this.mail.settle(ids, fate),
        ticks: (host, count) => this.faults.ticks(host, count),
      },
      keys: this.keys,
      memory: this.memory,
    };
  }
}

function emptyState(options: LabOptions, name: string): LabState {
  return {
    lab: { ...(options.id !== undefined && { id: options.id }), name, folder: options.folder, version: options.version, startedAt: options.clock.now() },
    members: [],
    faults: [],
    mail: { stepping: false, letters: [] },
    logs: [],
    timeline: [],
    services: [],
    terminals: [],
  };
}
