/**
 * Forwards ports of the user's computer to a lab's hosts, on explicit request; a lab itself listens only on loopback.
 * Traffic is passed through unchanged, so that remote clients talk to the member itself.
 */
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { connect, type Destination } from "../base/platform/confinement/sockets.ts";

export interface PublishedPort {
  /** a local address */
  readonly address: string;
  /** 0 picks a free port */
  readonly port: number;
  readonly host: string;
  readonly hostPort: number;
}

const FORM = /^(?:(?<address>\[[\da-f:.]+\]|[^:[\]]+):)?(?<port>\d{1,5}):(?<host>[\w.-]+):(?<hostPort>\d{1,5})$/i;
const PORT_MAX = 65_535;

/**
 * A lab may have no access control, so other computers reach it only through an explicit address.
 * @param text [ADDRESS:]PORT:HOST:HOSTPORT @returns undefined if it is invalid
 */
export function readPublishedPort(text: string): PublishedPort | undefined {
  const { address = "127.0.0.1", port, host, hostPort } = FORM.exec(text)?.groups ?? {};
  if (host === undefined || Number(port) > PORT_MAX || Number(hostPort) > PORT_MAX || Number(hostPort) === 0)
    return undefined;
  return { address: address.replace(/^\[|\]$/g, ""), port: Number(port), host, hostPort: Number(hostPort) };
}

export class PublishedPorts {
  private readonly servers: Server[] = [];
  private readonly sockets = new Set<Socket>();

  /** @returns the listen address @throws a system error if it cannot listen */
  open({ address, port }: PublishedPort, target: Destination): Promise<string> {
    const server = createServer({ allowHalfOpen: true }, (visitor) => this.passOn(visitor, target));
    this.servers.push(server);
    return new Promise((resolve, reject) => {
      server.once("error", reject);
      server.listen({ port, host: address }, () => {
        const at = server.address() as AddressInfo;
        resolve(`${at.family === "IPv6" ? `[${at.address}]` : at.address}:${at.port}`);
      });
    });
  }

  close(): void {
    for (const server of this.servers) server.close();
    for (const socket of this.sockets) socket.destroy();
  }

  private passOn(visitor: Socket, target: Destination): void {
    const member = connect({ ...target, allowHalfOpen: true });
    for (const [socket, other] of [
      [visitor, member],
      [member, visitor],
    ] as const) {
      this.sockets.add(socket);
      socket.setNoDelay(true).once("close", () => this.sockets.delete(socket));
      // an error destroys both sockets; a half-close leaves the other direction open
      socket.on("error", () => other.destroy());
      socket.pipe(other);
    }
  }
}
