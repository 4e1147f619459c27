/**
 * Runs the commands of an export's containers as processes on loopback. Only mount paths and host names are mapped. The
 * PATH has real etcd and the copied tools, so a script that needs any other program fails.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePorts } from "../harness/ports.ts";
import { outcomeOf } from "../harness/run.ts";
import type { Release } from "../real-etcd/releases.ts";

export const PATIENCE = { timeout: 90_000, interval: 200 };

export interface Container {
  /** the name under which the others reach it */
  readonly hostname: string;
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** real paths by mount path */
  readonly mounts: Readonly<Record<string, string>>;
}

const PORTS = [2379, 2380, 2381];

export class Containers {
  private readonly running = new Set<ChildProcess>();

  private constructor(
    private readonly directory: string,
    private readonly release: Release,
    private readonly ports: ReadonlyMap<string, number>,
  ) {}

  static async create(parent: string, release: Release, hostnames: readonly string[]): Promise<Containers> {
    const names = hostnames.flatMap((hostname) => PORTS.map((port) => `${hostname}:${port}`));
    const free = await freePorts(names.length);
    const ports = new Map(names.map((name, at) => [name, free[at]!]));
    return new Containers(mkdtempSync(join(parent, "containers-")), release, ports);
  }

  /** Creates the volume if it does not exist. */
  volume(name: string): string {
    const path = join(this.directory, name);
    mkdirSync(path, { recursive: true });
    return path;
  }

  /** @throws for a name that the export does not define, so nothing but loopback is ever dialed */
  address(hostname: string, port: number): string {
    const mapped = this.ports.get(`${hostname}:${port}`);
    if (mapped === undefined) throw new Error(`unknown address ${hostname}:${port}`);
    return `127.0.0.1:${mapped}`;
  }

  /** @param input a file for standard input */
  run(container: Container, command = container.command, input?: string): ReturnType<typeof outcomeOf> {
    const { argv, env } = this.mapped(container, command);
    const stdin = input === undefined ? {} : { input: readFileSync(input, "latin1"), encoding: "latin1" as const };
    return outcomeOf(argv[0]!, argv.slice(1), { env, ...stdin });
  }

  /** @returns its output @throws unless it exits with 0 */
  async output(container: Container, command = container.command, input?: string): Promise<string> {
    const { code, stdout, stderr } = await this.run(container, command, input);
    if (code !== 0) throw new Error(`${command.join(" ")} exited with ${code}: ${stderr}`);
    return stdout;
  }

  etcdctl(container: Container, ...args: string[]): Promise<string> {
    // It has no scheme, like the default endpoint.
    const own = this.address(container.hostname, 2379);
    return this.output(container, ["/usr/local/bin/etcdctl", `--endpoints=${own}`, ...args]);
  }

  start(container: Container): ChildProcess {
    const { argv, env } = this.mapped(container, container.command);
    const child = spawn(argv[0]!, argv.slice(1), { env, stdio: "ignore", detached: true });
    this.running.add(child);
    child.once("exit", () => this.running.delete(child));
    return child;
  }

  /** Kills the process groups, as a container runtime does. */
  async kill(children: readonly ChildProcess[] = [...this.running]): Promise<void> {
    const alive = children.filter((child) => this.running.has(child));
    const exits = alive.map((child) => once(child, "exit"));
    for (const { pid } of alive) process.kill(-pid!, "SIGKILL");
    await Promise.all(exits);
  }

  private mapped(container: Container, command: readonly string[]): { argv: string[]; env: Record<string, string> } {
    const paths: Record<string, string> = { ...container.mounts, "/usr/local/bin": this.release.directory };
    const pattern = new RegExp(`(?<![\\w./])(${Object.keys(paths).join("|")})(?![\\w.-])`, "g");
    const map = (text: string): string =>
      text
        .replace(/(?<=:\/\/)([\w.-]+):(\d+)/g, (address, host: string, port: string) =>
          address === "127.0.0.1:0"
            ? address
            : this.address(host === "0.0.0.0" || host === "127.0.0.1" ? container.hostname : host, Number(port)),
        )
        .replace(pattern, (path) => paths[path]!);
    for (const [path, real] of Object.entries(container.mounts)) {
      if (!path.startsWith("/scripts")) continue;
      const copy = mkdtempSync(join(this.directory, "scripts-"));
      if (path === "/scripts") {
        paths[path] = copy;
        for (const name of readdirSync(real))
          writeFileSync(join(copy, name), map(readFileSync(join(real, name), "utf8")));
      } else writeFileSync((paths[path] = join(copy, "script")), map(readFileSync(real, "utf8")));
    }
    const env = Object.fromEntries(Object.entries(container.env).map(([name, value]) => [name, map(value)]));
    return { argv: command.map(map), env };
  }
}
