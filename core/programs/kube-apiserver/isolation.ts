/** The fault that isolates an API server: it keeps running, but has no connection to its clients or to etcd. */
import type { Server } from "node:https";
import type { AddressInfo, Socket } from "node:net";

export class Isolation {
  /** where the server listened; undefined unless it is isolated */
  private address: AddressInfo | undefined;
  private readonly sockets = new Set<Socket>();

  /** Takes each new connection to etcd. */
  readonly dialled = (socket: Socket): void => {
    this.sockets.add(socket.once("close", () => this.sockets.delete(socket)));
    if (this.address !== undefined) drop(socket);
  };

  /** @param server it has begun to listen */
  set(on: boolean, server: Server): void {
    const { address } = this;
    if (on === (address !== undefined)) return;
    this.address = on ? (server.address() as AddressInfo) : undefined;
    if (address !== undefined) return void server.listen(address.port, address.address);
    server.close().closeAllConnections();
    for (const socket of this.sockets) drop(socket);
  }
}

/** Only a dial waits for an error. */
function drop(socket: Socket): void {
  socket.destroy(
    socket.connecting ? Object.assign(new Error("no route to host"), { code: "EHOSTUNREACH" }) : undefined,
  );
}
