/** The fault that isolates an API server: it keeps running, but has no connection to its clients or to etcd. */
import type { Server } from "node:https";
import type { AddressInfo } from "node:net";
import type { CutLinks } from "../../base/platform/cut-links.ts";

export class Isolation {
  /** where the server listened; undefined unless it is isolated */
  private address: AddressInfo | undefined;

  /** @param outgoing the connections that the server opens */
  constructor(private readonly outgoing: CutLinks) {}

  /** @param server it has begun to listen */
  set(on: boolean, server: Server): void {
    const { address } = this;
    if (on === (address !== undefined)) return;
    this.address = on ? (server.address() as AddressInfo) : undefined;
    if (address === undefined) server.close().closeAllConnections();
    else server.listen(address.port, address.address);
    this.outgoing.isolate(on);
  }
}
