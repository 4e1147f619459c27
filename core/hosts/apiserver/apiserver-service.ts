/** A kube-apiserver process on a host, started by the service manager, the kubelet or a user in a shell. */
import { basename } from "node:path";
import type { ApiserverHello, ApiserverMessage, ApiserverOrder } from "../../base/probe/apiserver-channel.ts";
import type { HostAddresses } from "../../base/probe/channel.ts";
import type { HostAddressBook } from "../../base/platform/address-book.ts";
import type { Clock } from "../../base/platform/clock.ts";
import { ELECTED_PORTS } from "../control-plane/elected-component.ts";
import { NativeAddresses, recordListeners } from "../native-addresses.ts";
import type { HostFiles } from "../../userland/world.ts";
import { APISERVER_PORT } from "../addresses.ts";
import { LineSplitter } from "../units/lines.ts";
import { type MemberProcess, refusedProcess, type SpawnMember } from "../member/member-process.ts";
import { Termination } from "../member/termination.ts";
import { serverEnvironment } from "../member/server-environment.ts";
import type { RunningService, ServiceExit } from "../units/service-runner.ts";
import { ApiserverAddressError, realApiserverArgs } from "./apiserver-command.ts";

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

/** The upstream scheduler and controller manager are started in the same way. */
const DEFAULT_PORTS: Readonly<Record<string, number>> = ELECTED_PORTS;

function lastValue(args: readonly string[], flag: string): string | undefined {
  const at = args.findLastIndex((word) => word === `--${flag}` || word.startsWith(`--${flag}=`));
  return at < 0 ? undefined : (/=(.*)$/.exec(args[at]!)?.[1] ?? args[at + 1]);
}

function spawnApiserver(start: ApiserverStart): MemberProcess<ApiserverOrder, ApiserverMessage> {
  const { program, tree, cwd, book, isOurs } = start;
  const addresses = new NativeAddresses(book);
  let args: string[];
  try {
    args = realApiserverArgs(start.args, tree, cwd, addresses, isOurs);
  } catch (error) {
    if (error instanceof ApiserverAddressError) return refusedProcess(error.message);
    throw error;
  }
  const host = lastValue(args, "bind-address");
  const port = Number(lastValue(args, "secure-port") ?? DEFAULT_PORTS[basename(program)] ?? APISERVER_PORT);
  if (!isOurs && host !== undefined && Number.isInteger(port) && port > 0 && port < 65_536)
    addresses.listensOn({ host, port });
  const { refusal, listeners } = addresses.check();
  if (refusal !== undefined) return refusedProcess(refusal);
  const env = serverEnvironment(start.environment, start);
  const child = start.spawnMember<ApiserverOrder, ApiserverMessage>({ program, args, env, cwd: tree.real(cwd) });
  recordListeners(child, listeners, book);
  return child;
}

export class ApiserverService implements RunningService {
  readonly ready: Promise<void>;
  readonly ended: Promise<ServiceExit>;
  private readonly process: MemberProcess<ApiserverOrder, ApiserverMessage>;
  private isReady = false;
  private isPaused = false;
  private hello: ApiserverHello | undefined;
  private readonly termination: Termination;

  constructor(private readonly start: ApiserverStart) {
    this.process = spawnApiserver(start);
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
    const port = Number(lastValue(this.start.args, "secure-port") ?? APISERVER_PORT);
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
