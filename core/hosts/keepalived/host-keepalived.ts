/** Starts keepalived on a host, for a unit, a container or a shell, and connects it to the lab's network. */
import type { Clock } from "../../base/platform/clock.ts";
import type { ProgramIo } from "../../programs/program.ts";
import { rulesIn, VRRP_GROUP } from "../../userland/commands/network/link-rules.ts";
import { advertisementDelays } from "../../userland/commands/shared/fault-effects.ts";
import { fileSystemOf } from "../../userland/shell-session.ts";
import type { ShellHost, ShellWorld } from "../../userland/world.ts";
import type { ComponentLinks } from "../control-plane/component-links.ts";
import type { Advertisement, NetworkInterface } from "../network/network-interface.ts";
import type { HostScripts } from "../units/host-scripts.ts";
import type { RunningService } from "../units/service-runner.ts";
import { Keepalived, type KeepalivedOptions } from "./keepalived.ts";
import { optionsOf } from "./options.ts";

const UNIT = "keepalived.service";

export interface HostKeepalivedOptions {
  readonly host: ShellHost & { readonly network: NetworkInterface; readonly links: ComponentLinks };
  readonly scripts: HostScripts;
  readonly clock: Clock;
  readonly world: () => ShellWorld;
}

type Output = Pick<KeepalivedOptions, "log" | "print">;

export class HostKeepalived {
  constructor(private readonly options: HostKeepalivedOptions) {}

  forUnit(command: readonly string[], cwd: string, log: (text: string, tag?: string) => void): RunningService {
    return this.start(command, cwd, { log, print: log });
  }

  /** @param inside the host as a container sees it */
  onConsole(
    command: readonly string[],
    cwd: string,
    write: (text: string) => void,
    inside?: ShellHost,
  ): RunningService {
    const { clock } = this.options;
    const isLogged = optionsOf(command.slice(1)).has("log-console");
    const print = (text: string): void => write(`${text}\n`);
    const log: Output["log"] = (text, tag) => {
      if (inside === undefined) this.options.host.journal.add(UNIT, running.pid!, text, tag);
      if (isLogged) print(text.startsWith("lab: ") ? text : `${consoleTime(clock.now())}: ${text}`);
    };
    const running: RunningService = this.start(command, cwd, { log, print }, inside);
    return running;
  }

  /** Like the real program, it stays in the foreground only with --dont-fork. @returns undefined in that case */
  async asDaemon(io: ProgramIo): Promise<number | undefined> {
    const given = optionsOf(io.argv);
    if (["dont-fork", "config-test", "version", "help"].some((option) => given.has(option))) return undefined;
    const running = this.onConsole(["keepalived", ...io.argv], io.cwd, (text) => io.stderr.write(text));
    return Promise.race([running.ready.then(() => 0), running.ended.then(({ code }) => code ?? 1)]);
  }

  private start(command: readonly string[], cwd: string, output: Output, inside?: ShellHost): RunningService {
    const { host, scripts, clock, world } = this.options;
    const isAlreadyRunning = inside === undefined && host.network.routers.size > 0;
    return scripts.run(
      command,
      [],
      (pid) =>
        new Keepalived({
          ...output,
          args: command.slice(1),
          cwd,
          pid,
          clock,
          network: host.network,
          fileSystem: fileSystemOf(inside ?? host, world()),
          isAlreadyRunning,
          isIsolated: () => host.links.isIsolated("keepalived"),
          isOwnAddress: (address) => this.resolve(address) === host.address,
          send: (advertisement, peers) => this.send(advertisement, peers),
          start: ({ words, user }) => scripts.start(words, {}, "/", () => undefined, { user }, inside),
        }),
    );
  }

  /** The files of a copied lab name the addresses of the original. */
  private resolve(address: string): string {
    return this.options.host.addressBook.resolve({ host: address, port: 0 }).host;
  }

  private send(advertisement: Advertisement, peers: readonly string[]): boolean {
    const { host, clock } = this.options;
    const world = this.options.world();
    const addresses = peers.map((peer) => this.resolve(peer));
    for (const other of host.network.subnet.interfaces) {
      if (other === host.network || (peers.length > 0 && !addresses.includes(other.address))) continue;
      const deliver = (): void => other.routers.forEach((router) => router.receive(advertisement));
      // After the lab's process has stalled, a timer would come behind the backups' overdue timers.
      for (const delayMs of other.routers.size > 0 ? advertisementDelays({ host, world }, other.host) : [])
        if (delayMs === 0) queueMicrotask(deliver);
        else clock.after(delayMs, deliver);
    }
    const refuses = new RegExp(`^-A OUTPUT (-d ${VRRP_GROUP}/32 |-p vrrp )+-j DROP$`);
    return !rulesIn(world.faults).some((rule) => rule.host === host.name && refuses.test(rule.text));
  }
}

/** "Wed Jan  6 05:46:03 2027" */
function consoleTime(ms: number): string {
  const [weekday, day, month, year, time] = new Date(ms).toUTCString().split(/,? /);
  return `${weekday!} ${month!} ${String(Number(day)).padStart(2)} ${time!} ${year!}`;
}
