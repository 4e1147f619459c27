/**
 * Applies network partitions to the connections that Kubernetes components and load balancers open. Members apply them
 * to peer traffic themselves. The terminal is never partitioned, so that the user can still inspect the cluster.
 */
import type { Address, AddressBook, Connection } from "./address-book.ts";

export class CutLinks {
  isIsolated = false;
  private unreachable: ReadonlySet<string> = new Set();
  /** Open connections, with the address of the host that each one goes to. */
  private readonly connections = new Map<Connection, string>();

  constructor(private readonly book: AddressBook) {}

  readonly dialled = (connection: Connection, { host }: Address): void => {
    if (this.connections.has(connection)) return;
    const address = this.book.resolve({ host, port: 0 }).host;
    if (this.isIsolated || this.unreachable.has(address)) return end(connection);
    this.connections.set(connection, address);
    connection.once("close", () => this.connections.delete(connection));
  };

  /** Makes every host unreachable, including its own. */
  isolate(on: boolean): void {
    this.isIsolated = on;
    if (on) for (const connection of this.connections.keys()) end(connection);
  }

  /** @param addresses all hosts that are unreachable from now on */
  set(addresses: readonly string[]): void {
    this.unreachable = new Set(addresses);
    for (const [connection, address] of this.connections) if (this.unreachable.has(address)) end(connection);
  }
}

function end(connection: Connection): void {
  connection.destroy(Object.assign(new Error("no route to host"), { code: "EHOSTUNREACH" }));
}
