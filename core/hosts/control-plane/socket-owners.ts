/** Which program of a host has opened each connection, so that the lab can tell who sent a request to an API server. */
import type { Socket } from "node:net";
import type { Address, ConnectionObserver, KubectlRun } from "../../base/platform/address-book.ts";
import type { Clock } from "../../base/platform/clock.ts";
import { serverOf, socketKey, type SocketPeer } from "../../base/probe/traffic-facts.ts";
import type { Endpoint } from "../../contract/control-plane/endpoint.ts";
import { requestSummary, type RequestSummary } from "../../kubernetes/server/http/request-info.ts";

/** An API server reports a request after it has ended, so what has ended is remembered for a while. */
const ENDED_MAX = 200;
/** Two processes do not see a connection open and close at the same moment. */
const SLACK_MS = 1000;

export interface SocketOwner {
  readonly name: Endpoint["name"];
  /** the connection that the load balancer forwards over this one */
  readonly relayed: SocketPeer | undefined;
  /** wall ms */
  readonly openedAt: number;
  closedAt: number;
}

/** A request that got no response. */
export interface UnansweredRequest extends RequestSummary {
  readonly from: Endpoint["name"];
  /** on the local computer */
  readonly to: Address;
  readonly kubectl: KubectlRun | undefined;
}

export class SocketOwners {
  private readonly known = new WeakSet<Socket>();
  /** by `socketKey` */
  private readonly owners = new Map<string, SocketOwner>();
  private readonly closed: (readonly [string, SocketOwner])[] = [];
  /** child processes, such as an installed kubectl, whose sockets the lab cannot see */
  private children: { readonly server: string; readonly from: number; to: number }[] = [];

  constructor(
    private readonly clock: Clock,
    private readonly onUnanswered: (request: UnansweredRequest) => void,
  ) {}

  observerFor(name: Endpoint["name"]): ConnectionObserver {
    return {
      opened: (socket, relayed) => this.opened(name, socket, relayed),
      delegated: ({ host, port }) => {
        const child = { server: `${host}:${port}`, from: this.clock.now(), to: Infinity };
        this.children = [
          ...this.children.filter(({ to }, at, all) => to === Infinity || all.length - at < ENDED_MAX),
          child,
        ];
        return () => void (child.to = this.clock.now());
      },
      unanswered: (to, method, uri, kubectl) => {
        // A kubectl that cannot connect fails in its discovery, before it has asked for any resource.
        const request = requestSummary(method, uri) ?? (kubectl && { verb: "get", resource: "", name: "" });
        if (request !== undefined) this.onUnanswered({ ...request, from: name, to, kubectl });
      },
    };
  }

  ownerOf({ socket, since }: SocketPeer): SocketOwner | undefined {
    const owner = this.owners.get(socket);
    return owner !== undefined && since <= owner.closedAt + SLACK_MS ? owner : undefined;
  }

  /** Whether a child process was connecting to this socket's server when the socket was first used. */
  hadChild({ socket, since }: SocketPeer): boolean {
    return this.children.some(({ server, from, to }) => server === serverOf(socket) && from <= since && since <= to);
  }

  private opened(name: Endpoint["name"], socket: Socket, client: Socket | undefined): void {
    if (this.known.has(socket)) return;
    this.known.add(socket);
    const openedAt = this.clock.now();
    const relayed = client && {
      socket: socketKey(client.remotePort, client.localAddress, client.localPort),
      since: openedAt,
    };
    socket.once("connect", () => {
      const key = socketKey(socket.localPort, socket.remoteAddress, socket.remotePort);
      const owner: SocketOwner = { name, relayed, openedAt, closedAt: Infinity };
      this.owners.set(key, owner);
      socket.once("close", () => {
        owner.closedAt = this.clock.now();
        this.closed.push([key, owner]);
        for (const [old, its] of this.closed.splice(0, this.closed.length - ENDED_MAX))
          if (this.owners.get(old) === its) this.owners.delete(old);
      });
    });
  }
}
