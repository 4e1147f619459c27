/**
 * A simulated host with one member: the product's `startMember` on a simulated disk, network and clock. A process that
 * has died does nothing more, and the next process starts with what the disk kept.
 */
import { type IncomingMessage, type Server, type ServerResponse, createServer } from "node:http";
import { plainAddressBook } from "../../../core/base/platform/address-book.ts";
import type { Clock } from "../../../core/base/platform/clock.ts";
import { SimulatedDisk } from "../../../core/base/platform/simulated-disk.ts";
import type { LabChannel, LabMessage, MemberMessage } from "../../../core/base/probe/channel.ts";
import { type MemberFaults, noMemberFaults } from "../../../core/base/probe/faults.ts";
import type { MemberServer } from "../../../core/etcd/server/requests/member-server.ts";
import type { Log } from "../../../core/etcd/server/log.ts";
import type { MemberOptions } from "../../../core/etcd/server/options.ts";
import { type RunningMember, startMember } from "../../../core/etcd/server/start-member.ts";
import type { MemberState } from "../../../core/etcd/server/storage/member-state.ts";
import { memberOptions, nameAt } from "./member-options.ts";
import { processDisk } from "./process-disk.ts";
import type { Destination } from "../../../core/base/tls/plain-agent.ts";
import type { World } from "./world.ts";

export type Death = "kill" | "crash";

/** The point at which a process dies: its n-th disk call of one kind. */
export interface DeathPoint {
  /** such as "fdatasync", "rename", "write" */
  readonly operation: string;
  /** part of the path; "" matches any */
  readonly path: string;
  /** 1: the next */
  readonly count: number;
  readonly when: "before" | "after";
  readonly how: Death;
}

const noPasswords = { hash: async () => Buffer.alloc(0), matches: async () => false, close: async () => undefined };
/** a WAL segment is full after a few hundred entries */
const SEGMENT_BYTES = 16 * 1024;
/** wall time at which a simulation begins */
export const BEGINNING = 1_767_000_000_000;

export class Host {
  /** changes whenever a process starts or stops */
  life = 0;
  up = false;
  /** the faults that a lab would inject; kept across restarts */
  faults: MemberFaults = noMemberFaults;
  /** offset of the wall clock, ms */
  clockOffset = 0;
  /** maximum duration of an fdatasync, ms */
  syncMs = 2;
  /** duration of other disk calls, by name, ms */
  latency: Readonly<Record<string, number>> = {};
  /** options of this member in addition to the common ones; kept across restarts */
  settings: Partial<MemberOptions> = {};
  /** the process is allowed to exit by itself, because the scenario made its disk fail or removed the member */
  mayEnd = false;
  /**
   * false if the disk may be corrupt without the member knowing: clients then avoid it, and its writes are not checked
   */
  trusted = true;
  /** why the last process exited by itself */
  ended: string | undefined;
  readonly disk: SimulatedDisk;
  private running: RunningMember | undefined;
  private deathPoint: DeathPoint | undefined;
  private report: ((word: LabMessage) => void) | undefined;

  constructor(
    readonly name: string,
    private readonly world: World,
  ) {
    const { timeline, random } = world;
    this.disk = new SimulatedDisk(random, {
      clock: timeline.clock(),
      latencyMs: (operation) =>
        operation === "fdatasync" || operation === "fsync"
          ? (this.syncMs + random.below(this.syncMs)) / 2
          : (this.latency[operation] ?? 0),
    });
  }

  /** the member, once it runs */
  get member(): MemberServer | undefined {
    return this.up ? this.running?.server : undefined;
  }

  /** the member's state */
  get state(): MemberState | undefined {
    return this.up ? this.running?.state : undefined;
  }

  get raft(): RunningMember["raft"] | undefined {
    return this.up ? this.running?.raft : undefined;
  }

  get leads(): boolean {
    return this.up && this.running?.status.role === "StateLeader";
  }

  /** Starts a process. The member becomes available later. */
  start(): void {
    if (this.up) return;
    const life = ++this.life;
    this.up = true;
    this.running = undefined;
    this.ended = undefined;
    this.world.begins(this);
    const { timeline, random, network } = this.world;
    const alive = (): boolean => this.life === life;
    const clock: Clock = {
      now: () => BEGINNING + timeline.now + this.clockOffset,
      monotonic: () => timeline.now,
      after: (ms, fire) => {
        let waits = true;
        timeline.after(Math.max(0, ms), () => {
          if (waits && alive()) fire();
        });
        return { cancel: () => (waits = false) };
      },
    };
    const disk = processDisk(this.disk, {
      get alive() {
        return alive();
      },
      before: (operation, path) => !this.diesAt(operation, path, "before"),
      after: (operation, path) => void this.diesAt(operation, path, "after"),
    });
    const http = createServer({ keepAliveTimeout: 0, requestTimeout: 0, headersTimeout: 0 });
    http.on("clientError", (_error, socket) => socket.destroy());
    network.listen(this.name, { accept: (socket) => http.emit("connection", socket) });
    const soon = (run: () => void): void => timeline.after(0, () => void (alive() && run()));
    const environment = {
      disk,
      clock,
      random,
      addressBook: plainAddressBook,
      log: this.logOf(alive),
      channel: this.channelOf(alive),
      passwords: noPasswords,
      soon,
      segmentBytes: SEGMENT_BYTES,
      connect: ({ host, keepAlive }: Destination) => network.connect(this.name, nameAt(host), keepAlive),
    };
    startMember(
      { ...memberOptions(this.name, this.world.founders), ...this.world.settings, ...this.settings },
      environment,
    ).then(
      (running) => {
        if (!alive()) return;
        this.running = running;
        serve(http, running.handlePeer);
        this.world.started(this, running.state);
        void running.status.end.then((end) => {
          if (alive()) this.end(end.kind === "removed" ? "removed" : end.error.message);
        });
      },
      (error: Error) => {
        if (alive()) this.end(`cannot start: ${error.message}`);
      },
    );
    // until the member serves, peers get a 503
    serve(http, (_request, response) =>
      response.writeHead(503, { connection: "close" }).end("the member is starting\n"),
    );
  }

  /** @param how kill: only the process dies; crash: the host loses power, and unsynced data may be lost */
  stop(how: Death): void {
    if (!this.up) return;
    this.world.note(this, how === "kill" ? "was killed" : "lost power");
    this.life++;
    this.up = false;
    this.deathPoint = undefined;
    this.report = undefined;
    if (how === "kill") this.disk.kill();
    else this.disk.crash();
    this.world.network.hangUp(this.name, how === "crash");
  }

  restart(): void {
    this.stop("kill");
    this.start();
  }

  /** SIGTERM: transfers leadership and closes files. */
  async shutDown(): Promise<void> {
    const { life } = this;
    this.world.note(this, "SIGTERM");
    if (this.up) await this.running?.member.shutDown(true);
    if (this.life === life) this.stop("kill");
  }

  dieAt(point: DeathPoint): void {
    this.deathPoint = point;
  }

  /** Injects these faults in addition to the active ones. */
  suffer(faults: Partial<MemberFaults>): void {
    this.faults = { ...this.faults, ...faults };
    this.report?.({ type: "faults", faults: this.faults });
  }

  /** Removes all injected faults. */
  recover(): void {
    this.suffer(noMemberFaults);
    this.syncMs = 2;
    this.latency = {};
    this.disk.full = false;
    this.disk.fsyncFails = false;
    this.disk.syncLies = false;
    this.deathPoint = undefined;
  }

  private end(why: string): void {
    this.ended = why;
    this.world.note(this, `exited: ${why}`);
    this.world.endedByItself(this, why);
    this.stop("kill");
  }

  /** @returns whether the process died here */
  private diesAt(operation: string, path: string, when: DeathPoint["when"]): boolean {
    const point = this.deathPoint;
    if (point === undefined || point.when !== when || point.operation !== operation || !path.includes(point.path))
      return false;
    if (point.count > 1) {
      this.deathPoint = { ...point, count: point.count - 1 };
      return false;
    }
    this.world.note(this, `dies ${when} ${operation} ${path}`);
    this.stop(point.how);
    return true;
  }

  private channelOf(alive: () => boolean): LabChannel {
    return {
      send: (word: MemberMessage) => {
        if (alive()) this.world.reported(this, word);
      },
      onWord: (listener) => {
        this.report = listener;
        listener({ type: "faults", faults: this.faults });
        if (this.world.watched) listener({ type: "watch", level: "on" });
      },
    };
  }

  private logOf(alive: () => boolean): Log {
    const say =
      (level: "info" | "warn" | "error") =>
      (message: string, fields?: Readonly<Record<string, unknown>>): void => {
        if (alive()) this.world.logged(this, level, message, fields);
      };
    return {
      debug: () => undefined,
      info: say("info"),
      warn: say("warn"),
      error: say("error"),
      enabled: (level) => level !== "debug",
    };
  }
}

function serve(http: Server, handler: (request: IncomingMessage, response: ServerResponse) => void): void {
  http.removeAllListeners("request");
  http.on("request", handler);
}
