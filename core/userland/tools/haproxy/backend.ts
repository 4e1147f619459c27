/** The servers of one backend, with real health checks and load balancing. */
import { once } from "node:events";
import type { Socket } from "node:net";
import { setTimeout as pause } from "node:timers/promises";
import type { Address, AddressBook } from "../../../base/platform/address-book.ts";
import type { Suspension } from "../../../base/platform/suspension.ts";
import type { Proxy, Server } from "./configuration.ts";
import { connect, connectTls, destination } from "../../../base/platform/confinement/sockets.ts";
import { OutsideLabError } from "../../../base/platform/confinement/lab-network.ts";

export function dial(book: AddressBook, address: Address): Socket {
  const socket = connect(destination(book, address)).on("error", () => undefined);
  book.dialled?.(socket, address);
  return socket;
}

export class Backend {
  readonly down = new Set<Server>();
  private turn = 0;

  constructor(
    readonly proxy: Proxy,
    private readonly book: AddressBook,
    private readonly log: (text: string) => void,
  ) {}

  /** The healthy servers, in the order to try for the next connection. */
  next(): readonly Server[] {
    const up = this.proxy.servers.filter((one) => !one.disabled && !this.down.has(one));
    const active = up.some(({ backup }) => !backup) ? up.filter(({ backup }) => !backup) : up.slice(0, 1);
    const first = this.proxy.balance === "first" ? 0 : this.turn++ % Math.max(1, active.length);
    return [...active.slice(first), ...active.slice(0, first)];
  }

  /** Runs health checks until the signal aborts. */
  async watch(server: Server, signal: AbortSignal, suspension: Suspension): Promise<void> {
    const { check } = server;
    // at startup, one failure marks the server as down
    let streak = (check?.fall ?? 0) - 1;
    while (check !== undefined && !signal.aborted) {
      const [passed, reason] = await this.examine(
        server,
        AbortSignal.any([signal, AbortSignal.timeout(this.proxy.checkMs || check.everyMs)]),
      );
      const wasUp = !this.down.has(server);
      streak = passed === wasUp ? 0 : streak + 1;
      if (streak >= (wasUp ? check.fall : check.rise) && !signal.aborted) {
        streak = 0;
        if (!this.down.delete(server)) this.down.add(server);
        const count = (backup: boolean): number =>
          this.proxy.servers.filter((one) => one.backup === backup && !this.down.has(one)).length;
        this.log(
          `Server ${this.proxy.name}/${server.name} is ${passed ? "UP" : "DOWN"}, reason: ${reason}. ${count(false)} active and ${count(true)} backup servers ${passed ? "online" : "left"}.`,
        );
        if (this.down.size === this.proxy.servers.length)
          this.log(`backend '${this.proxy.name}' has no server available!`);
      }
      await pause(this.down.has(server) ? check.downMs : check.everyMs, undefined, { signal }).catch(() => undefined);
      await suspension.resumed();
    }
  }

  private async examine(
    { host, check }: Server,
    signal: AbortSignal,
  ): Promise<readonly [passed: boolean, reason: string]> {
    const { path, status, checksByTls } = this.proxy;
    const plain = dial(this.book, { host, port: check!.port });
    let socket: Socket = plain;
    let layer = 4;
    try {
      await once(socket, "connect", { signal });
      if (check!.tls || checksByTls) {
        layer = 6;
        socket = connectTls({ socket, rejectUnauthorized: false }).on("error", () => undefined);
        await once(socket, "secureConnect", { signal });
      }
      if (path === undefined) return [true, `Layer${layer} check passed`];
      layer = 7;
      socket.once("close", () => socket.emit("data", ""));
      socket.write(`GET ${path} HTTP/1.0\r\nHost: ${host}\r\n\r\n`);
      const code = Number(/^HTTP\/1\.[01] (\d+)/.exec(String((await once(socket, "data", { signal }))[0]))?.[1]);
      if (Number.isNaN(code)) return [false, "Layer7 invalid response"];
      const passed = status === undefined ? code < 400 : code === status;
      return [passed, `Layer7 ${passed ? "check passed" : "wrong status"}, code: ${code}`];
    } catch (error) {
      const problem =
        error instanceof OutsideLabError
          ? error.message
          : (error as NodeJS.ErrnoException).code === "EHOSTUNREACH"
            ? "No route to host"
            : "Connection refused";
      return [
        false,
        signal.aborted
          ? `Layer${layer} timeout`
          : layer === 4
            ? `Layer4 connection problem, info: "${problem}"`
            : `Layer${layer} invalid response`,
      ];
    } finally {
      socket.destroy();
      plain.destroy();
    }
  }
}
