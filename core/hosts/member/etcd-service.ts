/** An etcd process on a host, started by the service manager, the kubelet or a user in a shell. */
import { type HostAddresses, type LabMessage, type MemberMessage } from "../../base/probe/channel.ts";
import type { Clock } from "../../base/platform/clock.ts";
import { realCommand } from "./etcd-command.ts";
import type { HostFiles } from "../../userland/world.ts";
import { LineSplitter } from "../units/lines.ts";
import type { MemberProcess, SpawnMember } from "./member-process.ts";
import { Termination } from "./termination.ts";
import { serverEnvironment } from "./server-environment.ts";
import type { RunningService, ServiceExit } from "../units/service-runner.ts";
import { asUser, type User } from "../../base/platform/permissions/user.ts";
import { Owners } from "../../base/platform/permissions/owners.ts";

export interface EtcdStart {
  /** as invoked, such as /usr/local/bin/etcd */
  readonly name: string;
  readonly program: string;
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** as the host sees it */
  readonly cwd: string;
  /** the host's file system, or a container's */
  readonly tree: HostFiles;
  readonly user: User;
  readonly addresses: HostAddresses;
  /** Whether the member serves clients, using whichever TLS settings it requires. */
  readonly isHealthy: (timeoutMs: number) => Promise<boolean>;
  /** the real path at which a translated config file may be written */
  readonly configCopy: string;
  readonly clock: Clock;
  readonly spawnMember: SpawnMember;
  readonly onWord: (word: MemberMessage) => void;
  readonly onOutput: (data: Buffer, stream: "out" | "err") => void;
}

export interface SpawnedEtcd {
  readonly process: MemberProcess;
  /** the real path of the program */
  readonly program: string;
  /** the config file path as given; undefined if there is none */
  readonly config: string | undefined;
}

function spawnBuiltIn(start: EtcdStart): SpawnedEtcd {
  const command = asUser(start.user, () =>
    realCommand(start.args, start.environment, start.tree, start.cwd, start.configCopy),
  );
  const process = start.spawnMember({
    program: start.program,
    args: command.args,
    env: {
      ...serverEnvironment(command.env, start, [start.configCopy]),
      ...Owners.around(start.tree.root)?.environment(start.user),
    },
    cwd: start.tree.real(start.cwd),
  });
  return { process, program: start.program, config: command.config };
}

const POLL_MS = 250;

export class EtcdService implements RunningService {
  readonly loaded: Promise<void> | undefined;
  readonly ready: Promise<void>;
  readonly ended: Promise<ServiceExit>;
  private readonly process: MemberProcess;
  private over = false;
  private wasReady = false;
  /** It uses the control channel, so it will report when it is ready. */
  private saidHello = false;
  private readonly termination: Termination;

  constructor(
    private readonly start: EtcdStart,
    spawn = spawnBuiltIn,
  ) {
    const { process, program, config } = spawn(start);
    this.process = process;
    // Its log must show the program and the config file as the user typed them.
    const written = [
      [program, start.name],
      ...(config === undefined ? [] : [[start.configCopy, config] as const]),
    ] as const;
    this.process.onOutput((data, stream) => {
      const text = data.toString("latin1");
      const shown = written.reduce((rest, [real, own]) => rest.replaceAll(real, own), text);
      start.onOutput(shown === text ? data : Buffer.from(shown, "latin1"), stream);
    });
    this.termination = new Termination(this.process, start.clock);
    this.ended = new Promise((resolve) => {
      this.process.onExit((code, signal, failure) => {
        this.over = true;
        this.termination.end();
        resolve({ code, signal, failure: failure ?? "", overdue: this.termination.isOverdue });
      });
    });
    let saidHello: (() => void) | undefined;
    // Real etcd has no control channel.
    this.loaded = spawn === spawnBuiltIn ? new Promise((resolve) => (saidHello = resolve)) : undefined;
    let saidReady: () => void;
    const output = new Promise<void>((resolve) => (saidReady = resolve));
    this.process.onWord((word) => {
      this.saidHello ||= word.type === "hello";
      if (word.type === "hello") saidHello?.();
      if (
        word.type === "records" &&
        word.records.some((record) => record.kind === "happening" && record.what === "ready")
      )
        saidReady();
      start.onWord(word);
    });
    this.ready = Promise.race([output, this.pollHealth()]).then(() => {
      this.wasReady = true;
    });
  }

  get pid(): number | undefined {
    return this.process.pid;
  }

  /** It has joined a quorum, and has begun to serve clients. */
  get isReady(): boolean {
    return this.wasReady;
  }

  status(): string {
    return this.isReady ? "" : "waiting for a quorum of members";
  }

  send(word: LabMessage): void {
    this.process.send(word);
  }

  stop(graceMs: number): void {
    this.termination.begin(graceMs);
  }

  signal(signal: NodeJS.Signals): boolean {
    return this.process.kill(signal);
  }

  /** For members that do not use the control channel. Stays pending if the process exits first. */
  private async pollHealth(): Promise<void> {
    do {
      await new Promise<void>((resolve) => this.start.clock.after(POLL_MS, resolve));
      if (this.over || this.isReady || this.saidHello) return new Promise(() => undefined);
    } while (!(await this.start.isHealthy(1000)));
  }
}

/** Splits output into journal lines. */
export function toJournal(log: (text: string) => void): (data: Buffer, stream: "out" | "err") => void {
  const cutters = { out: new LineSplitter(log), err: new LineSplitter(log) };
  return (data, stream) => cutters[stream].add(data);
}
