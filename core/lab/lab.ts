/**
 * A lab: hosts with one member each, faults, telemetry, keys and terminals, behind one object for the UI and for
 * scripts. It owns a directory, which can be reopened later, and closing it stops every process that it started.
 * `startup/` assembles it.
 */
import type { Clock } from "../base/platform/clock.ts";
import type { SimulatedHost } from "../hosts/simulated-host.ts";
import type { ShellWorld } from "../userland/world.ts";
import { executeCommand } from "./commands.ts";
import { type ChangesFrame, CommandError, type LabBackend } from "../contract/backend.ts";
import { type CommandName, entryOf } from "../contract/commands.ts";
import type { LabState } from "../contract/state.ts";
import type { LabFaults } from "./faults/lab-faults.ts";
import { tryWriting } from "./history/files.ts";
import { LabHistory } from "./history/lab-history.ts";
import type { Keys } from "./keys/keys.ts";
import type { Observation } from "./observation/observation.ts";
import { LabDirectory } from "./startup/lab-directory.ts";
import type { LabOptions } from "./startup/lab-options.ts";
import { assemble, type LabParts } from "./startup/lab-parts.ts";
import { type PublishedPort, PublishedPorts } from "./published-ports.ts";
import type { Snapshots } from "./snapshots/snapshots.ts";
import { confine } from "../base/platform/confinement/roots.ts";
import { destination } from "../base/platform/confinement/sockets.ts";

const POLL_MS = 50;
const CLOSE_GRACE_MS = 3000;
const CLOSED = "this lab is stopped. If it is being saved or cloned, it starts again afterward";

/** @throws LabDirectoryError if the directory is in use or cannot be read */
export async function createLab(options: LabOptions): Promise<Lab> {
  const directory = await LabDirectory.take(options);
  const endConfinement = confine();
  let lab: Lab | undefined;
  let history: LabHistory | undefined;
  try {
    history = options.keepsHistory === true ? await LabHistory.open(directory, options.clock) : undefined;
    lab = new Lab(directory, assemble(options, directory, history), options.clock, endConfinement);
    await lab.publish(options.published ?? []);
    return lab;
  } catch (error) {
    try {
      if (lab !== undefined) await lab.close();
      else {
        await history?.close("discard");
        directory.release();
      }
    } finally {
      // The disk that failed the lab can fail its release too.
      endConfinement();
    }
    throw error;
  }
}

export class Lab implements LabBackend {
  readonly directory: string;
  readonly hosts: readonly SimulatedHost[];
  readonly world: ShellWorld;
  readonly seen: Observation;
  readonly faults: LabFaults;
  readonly keys: Keys;
  readonly snapshots: Snapshots;
  /** each published address, and the host and port that it forwards to */
  readonly published: { readonly at: string; readonly leadsTo: string }[] = [];
  /** called with the name of each command that a window sends */
  onExecute: ((name: CommandName) => void) | undefined;
  private readonly ports = new PublishedPorts();
  private closing: Promise<void> | undefined;

  constructor(
    private readonly home: LabDirectory,
    private readonly parts: LabParts,
    private readonly clock: Clock,
    private readonly endConfinement: () => void,
  ) {
    this.directory = home.path;
    this.hosts = parts.hosts.all;
    this.world = parts.world;
    this.seen = parts.seen;
    this.faults = parts.faults;
    this.keys = parts.keys;
    this.snapshots = parts.snapshots;
  }

  /** Starts what ran when the lab was closed (in a new lab, what is enabled), without waiting for it. */
  start(): void {
    this.parts.keeper.boot();
    this.parts.computerDisk.start();
    this.parts.bootstrap?.begin();
    for (const poller of this.parts.realMembers) poller.start();
  }

  /** Resolves when the faults that need a running program, such as a paused member, are active again. */
  async whenRestored(signal?: AbortSignal): Promise<void> {
    while (this.parts.keeper.isRestoring && signal?.aborted !== true)
      await new Promise<void>((resolve) => this.clock.after(POLL_MS, resolve));
  }

  /**
   * Resolves to true when the bootstrap (learners, auth, kubeadm's last phases) is complete, or to false on
   * timeout or when the signal aborts.
   */
  async whenFounded(timeoutMs: number, signal?: AbortSignal): Promise<boolean> {
    return this.parts.bootstrap?.within(timeoutMs, signal) ?? true;
  }

  /** @throws CommandError "unknown-host"; a system error if it cannot listen */
  async publish(ports: readonly PublishedPort[]): Promise<void> {
    for (const port of ports) {
      const target = destination(this.machine(port.host).addressBook, { host: port.host, port: port.hostPort });
      this.published.push({ at: await this.ports.open(port, target), leadsTo: `${port.host}:${port.hostPort}` });
    }
  }

  /** Warnings about the etcd that this lab runs, which are also in its timeline. */
  get notices(): readonly string[] {
    return this.parts.notices;
  }

  get terminals(): LabParts["terminals"] {
    return this.parts.terminals;
  }

  get name(): string {
    return this.home.file.name;
  }

  rename(name: string): void {
    const { feed } = this.seen;
    this.home.remember({ name });
    feed.setLab({ ...feed.state.lab, name });
  }

  /** Resolves to true when a member serves linearizable reads, or to false on timeout. */
  async waitForLeader(timeoutMs: number, signal?: AbortSignal): Promise<boolean> {
    const deadline = this.clock.monotonic() + timeoutMs;
    while (this.clock.monotonic() < deadline && signal?.aborted !== true) {
      const answers = await Promise.all(
        this.hosts.filter((host) => host.member.serves).map((host) => host.isHealthy(1000)),
      );
      if (answers.some(Boolean)) return true;
      await new Promise<void>((resolve) => this.clock.after(POLL_MS, resolve));
    }
    return false;
  }

  snapshot(): { seq: number; state: LabState } {
    return this.seen.feed.snapshot();
  }

  subscribe(listener: (frame: ChangesFrame) => void, isHidden = false): () => void {
    const { feed } = this.seen;
    const stop = feed.subscribe(listener, isHidden);
    this.look();
    return () => {
      stop();
      if (!feed.watched) this.parts.subscriptions.clear();
      if (this.closing === undefined && this.parts.history !== undefined)
        tryWriting(() => this.home.remember({ usedAt: this.clock.now() }));
      this.look();
    };
  }

  execute(name: CommandName, args: unknown): Promise<unknown> {
    const entry = entryOf(name);
    // A window still shows a lab that is closed for a copy. A started member would change the files of that copy.
    if (this.closing !== undefined && entry.servedBy === "lab" && (entry.changesLab || name === "terminal.open"))
      return Promise.reject(new CommandError("failed", CLOSED));
    this.onExecute?.(name);
    return executeCommand(this.parts, name, args);
  }

  /** @throws CommandError "unknown-host" */
  machine(name: string): SimulatedHost {
    return this.parts.hosts.machine(name);
  }

  /**
   * Stops every process. Members are stopped gracefully, so that the lab can be reopened as it was left. `discard`
   * kills them, for a lab that will not be opened again.
   */
  close(how: "keep" | "discard" = "keep"): Promise<void> {
    this.closing ??= this.closeAll(how === "keep" ? CLOSE_GRACE_MS : 0).finally(this.endConfinement);
    return this.closing;
  }

  private async closeAll(graceMs: number): Promise<void> {
    const { bootstrap, services, poller, terminals, snapshots, logs, registry, follower, keys, seen, keeper } =
      this.parts;
    this.parts.computerDisk.close();
    keeper.close();
    seen.feed.flush();
    // It is awaited when the processes have stopped, and must not keep them running if it fails.
    const historyKept = Promise.allSettled([this.parts.history?.close(graceMs > 0 ? "keep" : "discard")]);
    for (const real of this.parts.realMembers) real.close();
    bootstrap?.end();
    services.end();
    this.ports.close();
    poller.set(false);
    await terminals.closeAll();
    await snapshots.close();
    logs.close();
    registry.close();
    this.parts.controlPlane.close();
    this.parts.survival.close();
    follower.end();
    keys.close();
    if (graceMs > 0) await Promise.all(this.hosts.map((host) => host.closeClients(graceMs)));
    await Promise.all(this.hosts.map((host) => host.close(graceMs)));
    const [kept] = await historyKept;
    seen.close();
    try {
      // the lab may be closed before a member has started
      for (const id of this.faults.deletedData.inUse()) this.faults.deletedData.deleteAgain(id);
      if (graceMs > 0) this.home.remember({ usedAt: this.clock.now() });
    } catch (error) {
      // close the lab even if the disk is full or gone
      if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    } finally {
      this.home.release();
    }
    if (kept.status === "rejected") throw kept.reason;
  }

  /** Members send detailed telemetry only while a window shows the lab. */
  private look(): void {
    const { seen, follower, poller } = this.parts;
    const { watched } = seen.feed;
    for (const host of this.hosts) host.member.send({ type: "watch", level: watched ? "on" : "off" });
    if (this.closing === undefined) this.parts.controlPlane.look(watched);
    if (watched) follower.begin();
    else follower.end();
    poller.set(watched);
  }
}
