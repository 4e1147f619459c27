/**
 * A lab: hosts with a member each, faults, telemetry, keys and terminals, as one thing that a window or a script uses. It
 * owns a folder, which can be opened again later, and every process it starts ends with it. `opening` puts it together.
 */
import type { Clock } from "../base/platform/clock.ts";
import type { LabHostMachine } from "../hosts/lab-host.ts";
import type { ShellWorld } from "../userland/world.ts";
import { executeCommand } from "./commands.ts";
import type { ChangesFrame, LabHost } from "../contract/host.ts";
import type { CommandName } from "../contract/protocol.ts";
import type { LabState } from "../contract/state.ts";
import type { LabFaults } from "./faults/lab-faults.ts";
import type { Keys } from "./keys/keys.ts";
import type { Observation } from "./observation/observation.ts";
import { LabFolder } from "./startup/lab-folder.ts";
import type { LabOptions } from "./startup/lab-options.ts";
import { assemble, type LabParts } from "./startup/lab-parts.ts";
import { type PublishedPort, PublishedPorts } from "./published-ports.ts";
import type { Snapshots } from "./snapshots/snapshots.ts";

const POLL_MS = 50;
const CLOSE_GRACE_MS = 3000;

/** @throws LabFolderError when the folder is in use or cannot be read */
export async function createLab(options: LabOptions): Promise<Lab> {
  const folder = await LabFolder.take(options);
  let lab: Lab | undefined;
  try {
    lab = new Lab(folder, assemble(options, folder), options.clock);
    await lab.publish(options.published ?? []);
    return lab;
  } catch (error) {
    if (lab === undefined) folder.release();
    else await lab.close();
    throw error;
  }
}

export class Lab implements LabHost {
  readonly folder: string;
  readonly hosts: readonly LabHostMachine[];
  readonly world: ShellWorld;
  readonly seen: Observation;
  readonly faults: LabFaults;
  readonly keys: Keys;
  readonly snapshots: Snapshots;
  /** where hosts can be reached from outside, and which port of which host is there */
  readonly published: { readonly at: string; readonly leadsTo: string }[] = [];
  private readonly ports = new PublishedPorts();
  private closing: Promise<void> | undefined;

  constructor(
    private readonly home: LabFolder,
    private readonly parts: LabParts,
    private readonly clock: Clock,
  ) {
    this.folder = home.path;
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
    this.parts.founding?.begin();
  }

  /** Resolves when the faults that need a running program, such as a paused member, are in force again. */
  async whenRestored(signal?: AbortSignal): Promise<void> {
    while (this.parts.keeper.isRestoring && signal?.aborted !== true)
      await new Promise<void>((resolve) => this.clock.after(POLL_MS, resolve));
  }

  /**
   * Resolves when learners have joined, auth is on and kubeadm has done its part, where the lab is to have them; with false when that does not come
   * about in time.
   */
  async whenFounded(timeoutMs: number): Promise<boolean> {
    return this.parts.founding?.within(timeoutMs) ?? true;
  }

  /** @throws CommandError "unknown-host"; the system's error where it cannot listen */
  async publish(ports: readonly PublishedPort[]): Promise<void> {
    for (const port of ports) {
      const target = this.machine(port.host).addressBook.resolve({ host: port.host, port: port.hostPort });
      this.published.push({ at: await this.ports.open(port, target), leadsTo: `${port.host}:${port.hostPort}` });
    }
  }

  get name(): string {
    return this.home.file.name;
  }

  rename(name: string): void {
    const { feed } = this.seen;
    this.home.remember({ name });
    feed.setLab({ ...feed.state.lab, name });
  }

  /** Resolves with true when a member answers linearizable reads, with false when none does in time. */
  async waitForLeader(timeoutMs: number, signal?: AbortSignal): Promise<boolean> {
    const deadline = this.clock.monotonic() + timeoutMs;
    while (this.clock.monotonic() < deadline && signal?.aborted !== true) {
      const answers = await Promise.all(
        this.hosts.filter((host) => host.member.runs).map((host) => host.isHealthy(1000)),
      );
      if (answers.some(Boolean)) return true;
      await new Promise<void>((resolve) => this.clock.after(POLL_MS, resolve));
    }
    return false;
  }

  snapshot(): { seq: number; state: LabState } {
    return this.seen.feed.snapshot();
  }

  subscribe(listener: (frame: ChangesFrame) => void): () => void {
    const { feed } = this.seen;
    const stop = feed.subscribe(listener);
    this.look();
    return () => {
      stop();
      if (!feed.watched) this.parts.lookouts.clear();
      this.look();
    };
  }

  execute(name: CommandName, args: unknown): Promise<unknown> {
    return executeCommand(this.parts, name, args);
  }

  /** @throws CommandError "unknown-host" */
  machine(name: string): LabHostMachine {
    return this.parts.hosts.machine(name);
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
    const { founding, services, glances, terminals, snapshots, logs, registry, follower, keys, seen, keeper } =
      this.parts;
    keeper.close();
    founding?.end();
    services.end();
    this.ports.close();
    glances.set(false);
    await terminals.closeAll();
    await snapshots.close();
    logs.close();
    registry.close();
    follower.end();
    keys.close();
    if (graceMs > 0) await Promise.all(this.hosts.map((host) => host.closeClients(graceMs)));
    await Promise.all(this.hosts.map((host) => host.close(graceMs)));
    seen.close();
    try {
      // the lab may be closed before a member has started
      for (const id of this.faults.deletedInUse()) this.faults.deleteAgain(id);
      if (graceMs > 0) this.home.remember({ usedAt: this.clock.now() });
    } catch (error) {
      // a full disk, or one that is gone: the lab is closed all the same
      if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    } finally {
      this.home.release();
    }
  }

  /** Members tell everything only while a window looks. */
  private look(): void {
    const { seen, follower, glances } = this.parts;
    const { watched } = seen.feed;
    for (const host of this.hosts) host.member.send({ type: "watch", level: watched ? "on" : "off" });
    if (watched) follower.begin();
    else follower.end();
    glances.set(watched);
  }
}
