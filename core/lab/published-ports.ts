/**
 * Ports of this machine that lead to a host of a lab, because its user has said so for that lab: a lab itself listens on loopback alone.
 * What comes in there is passed on as it is, so that programs on other machines talk to the member itself.
 */
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import type { Address } from "../base/platform/address-book.ts";

export interface PublishedPort {
  /** an address of this machine; undefined: all of them */
  readonly address: string | undefined;
  /** 0: any that is free */
  readonly port: number;
  readonly host: string;
  readonly hostPort: number;
}

const FORM = /^(?:(?<address>\[[\da-f:.]+\]|[^:[\]]+):)?(?<port>\d{1,5}):(?<host>[\w.-]+):(?<hostPort>\d{1,5})$/i;
const PORT_MAX = 65_535;

/** @param text [ADDRESS:]PORT:HOST:HOSTPORT, as docker writes it. @returns undefined when it is something else */
export function readPublishedPort(text: string): PublishedPort | undefined {
  const { address, port, host, hostPort } = FORM.exec(text)?.groups ?? {};
  if (host === undefined || Number(port) > PORT_MAX || Number(hostPort) > PORT_MAX || Number(hostPort) === 0)
    return undefined;
  return { address: address?.replace(/^\[|\]$/g, ""), port: Number(port), host, hostPort: Number(hostPort) };
}

export class PublishedPorts {
  private readonly servers: Server[] = [];
  private readonly sockets = new Set<Socket>();

  /** @returns where it listens. @throws the system's error when it cannot */
  open({ address, port }: PublishedPort, target: Address): Promise<string> {
    const server = createServer({ allowHalfOpen: true }, (visitor) => this.passOn(visitor, target));
    this.servers.push(server);
    return new Promise((resolve, reject) => {
      server.once("error", reject);
      server.listen({ port, ...(address === undefined ? {} : { host: address }) }, () => {
        const at = server.address() as AddressInfo;
        resolve(`${at.family === "IPv6" ? `[${at.address}]` : at.address}:${at.port}`);
      });
    });
  }

  close(): void {
    for (const server of this.servers) server.close();
    for (const socket of this.sockets) socket.destroy();
  }

  private passOn(visitor: Socket, { host, port }: Address): void {
    const member = connect({ host, port, allowHalfOpen: true });
    for (const [socket, other] of [
      [visitor, member],
      [member, visitor],
    ] as const) {
      this.sockets.add(socket);
      socket.setNoDelay(true).once("close", () => this.sockets.delete(socket));
      // who breaks off takes the other along; who ends has still to hear what the other says
      socket.on("error", () => other.destroy());
      socket.pipe(other);
    }
  }
}
