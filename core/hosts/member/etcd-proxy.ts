/**
 * Runs `etcd gateway` and `etcd grpc-proxy` on a host. They are not members, but appear in the host's process table. A
 * unit that runs one is ready once the proxy logs that it is serving.
 */
import type { HostAddresses } from "../../base/probe/channel.ts";
import type { Clock } from "../../base/platform/clock.ts";
import type { HostFiles } from "../../userland/world.ts";
import { LineSplitter } from "../units/lines.ts";
import type { MemberProcess, SpawnMember } from "./member-process.ts";
import { Termination } from "./termination.ts";
import { serverEnvironment } from "./server-environment.ts";
import type { RunningService, ServiceExit } from "../units/service-runner.ts";

export interface EtcdProxyStart {
  readonly program: string;
  /** "gateway" or "grpc-proxy", and its arguments */
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** as the host sees it */
  readonly cwd: string;
  readonly tree: HostFiles;
  readonly addresses: HostAddresses;
  readonly clock: Clock;
  readonly spawnMember: SpawnMember;
  readonly onOutput: (data: Buffer, stream: "out" | "err") => void;
}

const PATH_FLAGS: ReadonlySet<string> = new Set([
  "cacert",
  "cert",
  "key",
  "cert-file",
  "key-file",
  "trusted-ca-file",
  "client-crl-file",
  "data-dir",
]);
const DEFAULT_PORT = 23_790;
/** What each logs when it starts serving clients. */
const SERVES = /ready to proxy client requests|started gRPC proxy/;

export function isProxy(args: readonly string[]): boolean {
  return args[0] === "gateway" || args[0] === "grpc-proxy";
}

/**
 * Translates path flags to real paths. Addresses are unchanged, because the program resolves them in the host's address
 * book.
 */
export function realProxyArgs(args: readonly string[], tree: HostFiles, cwd: string): string[] {
  const real: string[] = [];
  for (let at = 0; at < args.length; at++) {
    const word = args[at]!;
    const [, name = "", joined] = /^--?([a-z0-9-]+)(?:=(.*))?$/s.exec(word) ?? [];
    const value = PATH_FLAGS.has(name) ? (joined ?? args[++at]) : undefined;
    real.push(value === undefined ? word : `--${name}=${value === "" ? "" : tree.real(value, cwd)}`);
  }
  return real;
}

/** The port on which it listens for clients. */
export function proxyPort(args: readonly string[]): number {
  const at = args.findIndex((word) => /^--?listen-addr(=|$)/.test(word));
  const port = /:(\d+)$/.exec(args[at]?.includes("=") === true ? args[at]! : (args[at + 1] ?? ""))?.[1];
  return at < 0 || port === undefined ? DEFAULT_PORT : Number(port);
}

export class EtcdProxy implements RunningService {
  readonly ready: Promise<void>;
  readonly ended: Promise<ServiceExit>;
  private readonly process: MemberProcess;
  private serves = false;
  private readonly termination: Termination;

  constructor(start: EtcdProxyStart) {
    this.process = start.spawnMember({
      program: start.program,
      args: realProxyArgs(start.args, start.tree, start.cwd),
      env: serverEnvironment(start.environment, start),
      cwd: start.tree.real(start.cwd),
    });
    this.ready = new Promise((resolve) => {
      const lines = new LineSplitter((line) => {
        if (!SERVES.test(line)) return;
        this.serves = true;
        resolve();
      });
      this.process.onOutput((data, stream) => {
        start.onOutput(data, stream);
        if (!this.serves && stream === "err") lines.add(data);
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
    return this.serves ? "" : "not serving yet";
  }

  stop(graceMs: number): void {
    this.termination.begin(graceMs);
  }

  signal(signal: NodeJS.Signals): boolean {
    return this.process.kill(signal);
  }
}
