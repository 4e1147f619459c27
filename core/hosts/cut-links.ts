/**
 * What a cut link does to a host's kubelet, scheduler, controller manager and load balancer. Members see to their peers themselves, and
 * the terminal is never cut off: it is how people look at what they have broken.
 */
import type { Address, AddressBook, Connection } from "../base/platform/address-book.ts";

export class CutLinks {
  private unreachable: ReadonlySet<string> = new Set();
  /** with the address of the host that each leads to */
  private readonly connections = new Map<Connection, string>();

  constructor(private readonly book: AddressBook) {}

  readonly dialled = (connection: Connection, { host }: Address): void => {
    if (this.connections.has(connection)) return;
    const address = this.book.resolve({ host, port: 0 }).host;
    if (this.unreachable.has(address)) return end(connection);
    this.connections.set(connection, address);
    connection.once("close", () => this.connections.delete(connection));
  };

  /** @param addresses of all hosts that cannot be reached from now on */
  set(addresses: readonly string[]): void {
    this.unreachable = new Set(addresses);
    for (const [connection, address] of this.connections) if (this.unreachable.has(address)) end(connection);
  }
}

function end(connection: Connection): void {
  connection.destroy(Object.assign(new Error("no route to host"), { code: "EHOSTUNREACH" }));
}
