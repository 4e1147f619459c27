/** A kube-apiserver process on a host, started by the service manager, the kubelet or a user in a shell. */
import type { ApiserverHello, ApiserverMessage, ApiserverOrder } from "../../base/probe/apiserver-channel.ts";
import type { HostAddresses } from "../../base/probe/channel.ts";
import type { HostAddressBook } from "../../base/platform/address-book.ts";
import type { Clock } from "../../base/platform/clock.ts";
import type { HostFiles } from "../../userland/world.ts";
import { APISERVER_PORT } from "../addresses.ts";
import { LineSplitter } from "../units/lines.ts";
import type { MemberProcess, SpawnMember } from "../member/member-process.ts";
import { Termination } from "../member/termination.ts";
import { serverEnvironment } from "../member/server-environment.ts";
import type { RunningService, ServiceExit } from "../units/service-runner.ts";
import { realApiserverArgs } from "./apiserver-command.ts";

export interface ApiserverStart {
  /** dist/bin/kube-apiserver, or any kube-apiserver */
  readonly program: string;
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** as the host sees it */
  readonly cwd: string;
  /** the host's file system, or a container's */
  readonly tree: HostFiles;
  readonly addresses: HostAddresses;
  readonly book: HostAddressBook;
  /** the program uses the host's address book itself */
  readonly isOurs: boolean;
  readonly clock: Clock;
  readonly spawnMember: SpawnMember;
  readonly onWord: (word: ApiserverMessage) => void;
  readonly onOutput: (data: Buffer, stream: "out" | "err") => void;
}

/**
 * The line that kube-apiserver logs once it has reached etcd. Upstream notifies systemd at the same time; the lab's API
 * server does so as soon as its port is open.
 */
export const LISTENING_MESSAGE = "Serving securely on";

export class ApiserverService implements RunningService {
  readonly ready: Promise<void>;
  readonly ended: Promise<ServiceExit>;
  private readonly process: MemberProcess<ApiserverOrder, ApiserverMessage>;
  private isReady = false;
  private isPaused = false;
  private hello: ApiserverHello | undefined;
  private readonly termination: Termination;

  constructor(private readonly start: ApiserverStart) {
    this.process = start.spawnMember<ApiserverOrder, ApiserverMessage>({
      program: start.program,
      args: realApiserverArgs(start.args, start.tree, start.cwd, start.book, start.isOurs),
      env: serverEnvironment(start.environment, start),
      cwd: start.tree.real(start.cwd),
    });
    this.ready = new Promise((resolve) => {
      const serves = (): void => {
        this.isReady = true;
        resolve();
      };
      const lines = new LineSplitter((line) => void (line.includes(LISTENING_MESSAGE) && serves()));
      this.process.onOutput((data, stream) => {
        start.onOutput(data, stream);
        if (!this.isReady && stream === "err") lines.add(data);
      });
      this.process.onWord((word) => {
        if (word.type === "hello") {
          this.hello = word;
          serves();
        }
        start.onWord(word);
      });
    });
    this.termination = new Termination(this.process, start.clock);
    this.ended = new Promise((resolve) => {
      this.process.onExit((code, signal, failure) => {
        this.termination.end();
        resolve({ code, signal, failure: failure ?? "" });
      });
    });
  }

  get pid(): number | undefined {
    return this.process.pid;
  }

  status(): string {
    return this.isReady ? "" : "not listening yet";
  }

  /** The ports it listens on. */
  get ports(): readonly number[] {
    const at = this.start.args.findIndex((word) => /^--secure-port(=|$)/.test(word));
    const value = at < 0 ? undefined : (/=(.*)$/.exec(this.start.args[at]!)?.[1] ?? this.start.args[at + 1]);
    const port = value === undefined ? APISERVER_PORT : Number(value);
    return this.isReady && Number.isInteger(port) ? [port] : [];
  }

  /** Stopped by SIGSTOP. */
  get paused(): boolean {
    return this.isPaused;
  }

  /** Only the lab's own API server takes orders, from its hello on. */
  get hears(): boolean {
    return this.hello !== undefined;
  }

  /** The CAs with which it verifies etcd, in PEM; undefined until it has reported them. */
  get etcdCas(): readonly string[] | undefined {
    return this.hello?.etcdCas;
  }

  send(order: ApiserverOrder): void {
    if (this.hears) this.process.send(order);
  }

  stop(graceMs: number): void {
    this.termination.begin(graceMs);
  }

  signal(signal: NodeJS.Signals): boolean {
    const sent = this.process.kill(signal);
    if (sent && (signal === "SIGSTOP" || signal === "SIGCONT")) this.isPaused = signal === "SIGSTOP";
    return sent;
  }
}
