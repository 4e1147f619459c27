/** One member process, ours or real etcd, on its own loopback ports. */
import { type ChildProcess, type StdioOptions, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { Client, connect } from "../../../core/etcd/client/index.ts";
import type { LabMessage, MemberMessage } from "../../../core/base/probe/channel.ts";
import type { ProbeRecord } from "../../../core/base/probe/records.ts";
import { nodeFlagsOf } from "../../../core/hosts/member/node-flags.ts";
import { waitUntil } from "../../deadline.ts";
import { etcdctlWith, ourEtcd, realEtcd } from "./programs.ts";

/** Generous, because the machine may be busy and no test measures this time. */
const PATIENCE_MS = 60_000;

export interface MemberPlan {
  readonly name: string;
  readonly directory: string;
  readonly clientPort: number;
  readonly peerPort: number;
  /** run real etcd instead of ours: true for the installed one, or a path */
  readonly real?: boolean | string;
  /** the etcd version that ours emulates; default 3.7. Ignored for real etcd */
  readonly compatibleWith?: string;
  /** with an IPC channel to this process, as in a lab */
  readonly lab?: boolean;
}

export class MemberProcess {
  private child: ChildProcess | undefined;
  /** resolves when the current run has exited and all its output is read, which can be later */
  private finished: Promise<unknown> = Promise.resolve();
  private isFinished = true;
  /** its output from all runs */
  output = "";
  /** the offset in `output` at which the current run begins */
  private runStart = 0;
  /** the IPC messages that it sent */
  readonly messages: MemberMessage[] = [];

  constructor(readonly plan: MemberPlan) {}

  get clientUrl(): string {
    return `http://127.0.0.1:${this.plan.clientPort}`;
  }

  get peerUrl(): string {
    return `http://127.0.0.1:${this.plan.peerPort}`;
  }

  get dataDir(): string {
    return join(this.plan.directory, `${this.plan.name}.etcd`);
  }

  get pid(): number {
    return this.child!.pid!;
  }

  get running(): boolean {
    return this.child !== undefined && this.child.exitCode === null && this.child.signalCode === null;
  }

  /** @param initialCluster comma-separated NAME=URL pairs; "" to use discovery */
  async start(initialCluster: string, state: "new" | "existing", extra: readonly string[] = []): Promise<void> {
    const flags = [
      `--name=${this.plan.name}`,
      `--data-dir=${this.dataDir}`,
      `--listen-client-urls=${this.clientUrl}`,
      `--advertise-client-urls=${this.clientUrl}`,
      `--listen-peer-urls=${this.peerUrl}`,
      `--initial-advertise-peer-urls=${this.peerUrl}`,
      ...(initialCluster === "" ? [] : [`--initial-cluster=${initialCluster}`]),
      `--initial-cluster-state=${state}`,
      "--logger=zap",
      ...extra,
    ];
    const real = this.plan.real === true ? realEtcd! : (this.plan.real ?? false);
    const acting = this.plan.compatibleWith === undefined ? [] : [`--compatible-with=${this.plan.compatibleWith}`];
    const program = real === false ? await ourEtcd() : real;
    const [command, args] =
      real === false
        ? [process.execPath, [...(nodeFlagsOf(program) ?? []), program, ...acting, ...flags]]
        : [program, flags];
    const stdio: StdioOptions = this.plan.lab === true ? ["ignore", "pipe", "pipe", "ipc"] : ["ignore", "pipe", "pipe"];
    const child = spawn(command, args, { stdio, cwd: this.plan.directory });
    this.child = child;
    this.runStart = this.output.length;
    child.on("message", (message) => this.messages.push(message as MemberMessage));
    const take = (chunk: Buffer): void => {
      this.output += chunk.toString();
    };
    child.stdout!.on("data", take);
    child.stderr!.on("data", take);
    this.isFinished = false;
    // Node does not emit the child's own "close" after `hangUp`.
    const ends = [once(child, "exit"), once(child.stdout!, "close"), once(child.stderr!, "close")];
    this.finished = Promise.all(ends).then(() => (this.isFinished ||= this.child === child));
  }

  send(message: LabMessage): void {
    this.child!.send(message);
  }

  /** Closes the IPC channel, as a crashed lab does. */
  hangUp(): void {
    this.child!.disconnect();
  }

  /** All telemetry records that it has sent. */
  get records(): ProbeRecord[] {
    return this.messages.flatMap((message) => (message.type === "records" ? message.records : []));
  }

  /** Waits for a record. */
  async reported<T extends ProbeRecord>(wanted: (record: ProbeRecord) => record is T, timeoutMs?: number): Promise<T>;
  async reported(wanted: (record: ProbeRecord) => boolean, timeoutMs?: number): Promise<ProbeRecord>;
  async reported(wanted: (record: ProbeRecord) => boolean, timeoutMs = PATIENCE_MS): Promise<ProbeRecord> {
    return waitUntil(
      () => this.records.find(wanted),
      () =>
        `${this.plan.name} told only ${JSON.stringify([...new Set(this.records.map(({ kind }) => kind))])}:\n${this.output}`,
      { timeoutMs, intervalMs: 20 },
    );
  }

  /** The output of the current or most recent run. */
  get lastOutput(): string {
    return this.output.slice(this.runStart);
  }

  /** Waits until the current run serves clients. */
  ready(timeoutMs = PATIENCE_MS): Promise<void> {
    // 3.4 logs a different message
    return this.writes(
      /ready to serve client requests|serving insecure client requests|serving client traffic insecurely/,
      () => this.lastOutput,
      timeoutMs,
    );
  }

  /** Waits for a matching line in the output of any run, past or future. */
  said(pattern: RegExp, timeoutMs = PATIENCE_MS): Promise<void> {
    return this.writes(pattern, () => this.output, timeoutMs);
  }

  private async writes(pattern: RegExp, output: () => string, timeoutMs: number): Promise<void> {
    await waitUntil(
      () => pattern.test(output()) || this.notYet(),
      () => `${this.plan.name} did not say ${String(pattern)}:\n${this.output}`,
      { timeoutMs, intervalMs: 20 },
    );
  }

  /** The result of an attempt that found nothing. @throws if the member has exited, so that waiting is pointless */
  private notYet(): false {
    if (this.isFinished) throw new Error(`${this.plan.name} ended early:\n${this.output}`);
    return false;
  }

  /** Waits until it reports that the cluster is healthy. */
  async healthy(timeoutMs = PATIENCE_MS): Promise<void> {
    let health = "";
    const isHealthy = async (): Promise<boolean> => {
      health = await fetch(`${this.clientUrl}/health`).then(
        (response) => response.text(),
        () => "",
      );
      return health.includes('"true"') || this.notYet();
    };
    await waitUntil(isHealthy, () => `${this.plan.name} is not healthy: ${health}\n${this.output}`, { timeoutMs });
  }

  /** Its member ID, in etcdctl's format. */
  async id(): Promise<string> {
    return BigInt(/"MemberID" : (\d+)/.exec(await this.ctl("endpoint", "status", "-w", "fields"))![1]!).toString(16);
  }

  /** Runs the real etcdctl against this member only. @returns its output. @throws Error if it fails */
  ctl(...args: readonly string[]): Promise<string> {
    return this.ctlWith("", ...args);
  }

  async ctlWith(input: string, ...args: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await etcdctlWith(input, [this.clientUrl], ...args);
    if (code !== 0) throw new Error(`etcdctl ${args.join(" ")}: ${stderr}`);
    return stdout;
  }

  /** Writes many keys sequentially over one connection, because a process for each would be too slow. */
  async puts(pairs: Iterable<readonly [key: string, value: string]>): Promise<void> {
    const client = new Client(connect(this.clientUrl));
    try {
      for (const [key, value] of pairs) await client.put({ key: Buffer.from(key), value: Buffer.from(value) });
    } finally {
      client.close();
    }
  }

  /** Calls the JSON gateway, such as "kv/range". @throws Error with the response if the call fails */
  async call<T>(path: string, body: object): Promise<T> {
    const response = await fetch(`${this.clientUrl}/v3/${path}`, { method: "POST", body: JSON.stringify(body) });
    const text = await response.text();
    if (!response.ok) throw new Error(`${path}: ${text}`);
    return JSON.parse(text) as T;
  }

  /** Stops it with a signal, and reads the rest of its output. @returns the exit code and signal */
  async stop(signal: NodeJS.Signals = "SIGKILL"): Promise<{ code: number | null; signal: NodeJS.Signals | null }> {
    const child = this.child;
    if (child === undefined) return { code: null, signal: null };
    if (this.running) child.kill(signal);
    await this.finished;
    return { code: child.exitCode, signal: child.signalCode };
  }

  /** Waits until it exits on its own, and reads the rest of its output. */
  async ended(): Promise<number | null> {
    const child = this.child!;
    await this.finished;
    return child.exitCode;
  }
}
