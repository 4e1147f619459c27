/**
 * One machine with one member: the product's own `startMember` on a simulated disk, network and clock. A process that has died does
 * nothing more, and what its disk kept is what its next life finds.
 */
import { type IncomingMessage, type Server, type ServerResponse, createServer } from "node:http";
import { plainAddressBook } from "../../../core/base/platform/address-book.ts";
import type { Clock } from "../../../core/base/platform/clock.ts";
import { SimulatedDisk } from "../../../core/base/platform/simulated-disk.ts";
import type { LabChannel, LabWord, MemberWord } from "../../../core/base/probe/channel.ts";
import { type MemberFaults, noMemberFaults } from "../../../core/base/probe/faults.ts";
import type { MemberServer } from "../../../core/etcd/server/etcd-server.ts";
import type { Log } from "../../../core/etcd/server/log.ts";
import type { MemberOptions } from "../../../core/etcd/server/options.ts";
import { type RunningMember, startMember } from "../../../core/etcd/server/start-member.ts";
import type { MemberState } from "../../../core/etcd/server/state.ts";
import { memberOptions, nameAt } from "./member-options.ts";
import { processDisk } from "./process-disk.ts";
import type { Destination } from "../../../core/base/tls/plain-agent.ts";
import type { World } from "./world.ts";

export type Death = "kill" | "crash";

/** Where a process is to die: at the n-th call of a kind that it makes of its disk. */
export interface DeathPoint {
  /** such as "fdatasync", "rename", "write" */
  readonly operation: string;
  /** part of the path; "" is any */
  readonly path: string;
  /** 1: the next */
  readonly count: number;
  readonly when: "before" | "after";
  readonly how: Death;
}

const noPasswords = { hash: async () => Buffer.alloc(0), matches: async () => false, close: async () => undefined };
/** a file of the log is full after some hundred entries */
const SEGMENT_BYTES = 16 * 1024;
/** wall time at which a simulation begins */
export const BEGINNING = 1_767_000_000_000;

export class Host {
  /** counts processes */
  life = 0;
  up = false;
  /** what the lab would ask for; kept over restarts */
  faults: MemberFaults = noMemberFaults;
  /** ms that the time of day is ahead */
  clockOffset = 0;
  /** what an fdatasync takes at most, ms */
  syncMs = 2;
  /** what any other call may take, by name */
  latency: Readonly<Record<string, number>> = {};
  /** what its member is started with, beside what all have: kept over restarts, as a unit file keeps it */
  settings: Partial<MemberOptions> = {};
  /** its present process may end by itself: the scene has made its disk fail, or has removed it */
  mayEnd = false;
  /** what its disk holds is what its member once wrote; else nobody asks it, and what it applies is not judged */
  trusted = true;
  /** why its last process ended by itself */
  ended: string | undefined;
  readonly disk: SimulatedDisk;
  private running: RunningMember | undefined;
  private deathPoint: DeathPoint | undefined;
  private tell: ((word: LabWord) => void) | undefined;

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

  /** what its member holds */
  get state(): MemberState | undefined {
    return this.up ? this.running?.state : undefined;
  }

  get raft(): RunningMember["raft"] | undefined {
    return this.up ? this.running?.raft : undefined;
  }

  get leads(): boolean {
    return this.up && this.running?.standing.role === "StateLeader";
  }

  /** Starts a process; the member takes its time. */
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
        void running.standing.end.then((end) => {
          if (alive()) this.end(end.kind === "removed" ? "removed" : end.error.message);
        });
      },
      (error: Error) => {
        if (alive()) this.end(`cannot start: ${error.message}`);
      },
    );
    // until it serves, peers are told that it is starting
    serve(http, (_request, response) =>
      response.writeHead(503, { connection: "close" }).end("the member is starting\n"),
    );
  }

  /** @param how kill: the process alone dies; crash: the host loses power, and what was not synced with it */
  stop(how: Death): void {
    if (!this.up) return;
    this.world.note(this, how === "kill" ? "was killed" : "lost power");
    this.life++;
    this.up = false;
    this.deathPoint = undefined;
    this.tell = undefined;
    if (how === "kill") this.disk.kill();
    else this.disk.crash();
    this.world.network.hangUp(this.name, how === "crash");
  }

  restart(): void {
    this.stop("kill");
    this.start();
  }

  /** SIGTERM: leadership is handed over, files are closed. */
  async shutDown(): Promise<void> {
    const { life } = this;
    this.world.note(this, "SIGTERM");
    if (this.up) await this.running?.member.shutDown(true);
    if (this.life === life) this.stop("kill");
  }

  dieAt(point: DeathPoint): void {
    this.deathPoint = point;
  }

  /** Puts these faults in force beside those that are. */
  suffer(faults: Partial<MemberFaults>): void {
    this.faults = { ...this.faults, ...faults };
    this.tell?.({ type: "faults", faults: this.faults });
  }

  /** Everything that was made to fail works again. */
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
    this.world.note(this, `ended: ${why}`);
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
      send: (word: MemberWord) => {
        if (alive()) this.world.told(this, word);
      },
      onWord: (listener) => {
        this.tell = listener;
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
