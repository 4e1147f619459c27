/** The servers of one backend, with real health checks and load balancing. */
import { once } from "node:events";
import type { Socket } from "node:net";
import { setTimeout as pause } from "node:timers/promises";
import { createSecureContext } from "node:tls";
import { memoize } from "../../../base/platform/memoize.ts";
import type { Address, AddressBook } from "../../../base/platform/address-book.ts";
import type { Suspension } from "../../../base/platform/suspension.ts";
import { keyExchangeGroups } from "../../../base/tls/key-exchange.ts";
import type { Proxy, Server } from "./configuration.ts";
import { connect, connectTls, destination } from "../../../base/platform/confinement/sockets.ts";
import { OutsideLabError } from "../../../base/platform/confinement/lab-network.ts";

export function dial(book: AddressBook, address: Address): Socket {
  const socket = connect(destination(book, address)).on("error", () => undefined);
  book.dialled?.(socket, address);
  return socket;
}

export type Log = (level: "WARNING" | "ALERT", text: string) => void;

/** No server in a lab understands this header, so its addresses do not matter. */
const PROXY_HEADER = "PROXY UNKNOWN\r\n";
const RETRY_MS = 1000;
/** A new context would add a third to the cost of each check. */
const checkContext = memoize(1, () => createSecureContext({ ecdhCurve: keyExchangeGroups() }));

export class Backend {
  readonly down = new Set<Server>();
  /** consecutive results that contradict a server's state */
  private readonly streaks = new Map<Server, number>();
  private readonly sessions = new Map<Server, number>();
  private turn = 0;

  constructor(
    readonly proxy: Proxy,
    private readonly book: AddressBook,
    private readonly log: Log,
  ) {}

  /** @returns undefined if no server has accepted the connection */
  async connect(open: (server: Server) => Socket, isWanted: () => boolean): Promise<Socket | undefined> {
    const { redispatches, retries } = this.proxy;
    const servers = this.next();
    const [first] = servers;
    // A server whose check is about to fail is skipped at once, which real haproxy does only with `option redispatch`.
    const isPinned = first !== undefined && !redispatches && first.check?.port !== first.port;
    for (const [attempt, server] of (isPinned
      ? Array<Server>(Math.min(retries, 100) + 1).fill(first)
      : servers
    ).entries()) {
      if (isPinned && attempt > 0) await pause(RETRY_MS);
      if (!isWanted()) break;
      const socket = open(server);
      if (!(await once(socket, "connect").catch(() => false))) continue;
      const count = (change: number): void => void this.sessions.set(server, (this.sessions.get(server) ?? 0) + change);
      count(1);
      if (server.sendsProxy) socket.write(PROXY_HEADER);
      return socket.once("close", () => count(-1));
    }
    return undefined;
  }

  /** The healthy servers, in the order to try for the next connection. */
  private next(): readonly Server[] {
    const up = this.proxy.servers.filter((one) => !one.disabled && !this.down.has(one));
    const active = up.some(({ backup }) => !backup) ? up.filter(({ backup }) => !backup) : up.slice(0, 1);
    const first = this.proxy.balance === "first" ? 0 : this.turn++ % Math.max(1, active.length);
    return [...active.slice(first), ...active.slice(0, first)];
  }

  /** Runs the health checks of all servers until the signal aborts. */
  async watch(signal: AbortSignal, suspension: Suspension): Promise<void> {
    for (const server of this.proxy.servers) {
      const { check } = server;
      if (check === undefined || signal.aborted) continue;
      const first = this.check(server, true, signal);
      void first.then(() => this.repeatCheck(server, signal, suspension));
      // haproxy spreads the first checks over one interval, so it reports the servers in their order
      const spreadMs = check.everyMs / this.proxy.servers.length;
      await Promise.race([first, pause(spreadMs, undefined, { signal }).catch(() => undefined)]);
    }
  }

  private async repeatCheck(server: Server, signal: AbortSignal, suspension: Suspension): Promise<void> {
    const { downMs, everyMs } = server.check!;
    for (;;) {
      await pause(this.down.has(server) ? downMs : everyMs, undefined, { signal }).catch(() => undefined);
      await suspension.resumed();
      if (signal.aborted) return;
      await this.check(server, false, signal);
    }
  }

  /** @param isFirst at startup, one failure marks the server as down */
  private async check(server: Server, isFirst: boolean, signal: AbortSignal): Promise<void> {
    const { everyMs, fall, rise } = server.check!;
    const started = performance.now();
    const timeout = AbortSignal.timeout(this.proxy.checkMs || everyMs);
    const [passed, reason] = await this.examine(server, AbortSignal.any([signal, timeout]));
    const wasUp = !this.down.has(server);
    const streak = passed === wasUp ? 0 : (this.streaks.get(server) ?? 0) + 1;
    const changes = streak >= (isFirst ? 1 : wasUp ? fall : rise) && !signal.aborted;
    this.streaks.set(server, changes ? 0 : streak);
    if (!changes) return;
    if (!this.down.delete(server)) this.down.add(server);
    const count = (backup: boolean): number =>
      this.proxy.servers.filter((one) => one.backup === backup && !one.disabled && !this.down.has(one)).length;
    const sessions = passed
      ? "online. 0 sessions requeued, 0 total in queue"
      : `left. ${this.sessions.get(server) ?? 0} sessions active, 0 requeued, 0 remaining in queue`;
    this.log(
      "WARNING",
      `Server ${this.proxy.name}/${server.name} is ${passed ? "UP" : "DOWN"}, reason: ${reason}, ` +
        `check duration: ${Math.round(performance.now() - started)}ms. ` +
        `${count(false)} active and ${count(true)} backup servers ${sessions}.`,
    );
    if (count(false) + count(true) === 0) this.log("ALERT", `backend '${this.proxy.name}' has no server available!`);
  }

  private async examine(
    { host, check, sendsProxy }: Server,
    signal: AbortSignal,
  ): Promise<readonly [passed: boolean, reason: string]> {
    const { method, path, status, checksByTls } = this.proxy;
    const plain = dial(this.book, { host, port: check!.port });
    let socket: Socket = plain;
    let layer = 4;
    try {
      await once(socket, "connect", { signal });
      if (sendsProxy) plain.write(PROXY_HEADER);
      if (check!.tls || checksByTls) {
        layer = 6;
        socket = connectTls({ socket, secureContext: checkContext(), rejectUnauthorized: false }).on(
          "error",
          () => undefined,
        );
        await once(socket, "secureConnect", { signal });
      }
      if (path === undefined) return [true, `Layer${layer} check passed`];
      layer = 7;
      socket.once("close", () => socket.emit("data", ""));
      socket.write(`${method} ${path} HTTP/1.0\r\nHost: ${host}\r\n\r\n`);
      const [response] = (await once(socket, "data", { signal })) as [Buffer | string];
      const [, digits, phrase] = /^HTTP\/1\.[01] (\d+) ?(.*)/.exec(String(response)) ?? [];
      if (digits === undefined) return [false, "Layer7 invalid response"];
      const code = Number(digits);
      const passed = status === undefined ? code < 400 : code === status;
      return [
        passed,
        passed ? `Layer7 check passed, code: ${code}` : `Layer7 wrong status, code: ${code}, info: "${phrase!}"`,
      ];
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
            : `Layer${layer} invalid response${layer === 6 ? ', info: "SSL handshake failure"' : ""}`,
      ];
    } finally {
      socket.destroy();
      plain.destroy();
    }
  }
}
