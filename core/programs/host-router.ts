/** Routes a lab host's connections to secondary addresses, which exist only in the lab's route table. */
import { isIPv4 } from "node:net";
import type { Address, Connection, Router } from "../base/platform/address-book.ts";
import { MAPPED_PORTS } from "../base/platform/port-mapping.ts";
import { RouteTable } from "../base/platform/route-table.ts";
import type { HostAddresses } from "../base/probe/channel.ts";

/** The table belongs to another process, so it is polled while a connection depends on it. */
const POLL_MS = 250;

export const subnetOf = (address: string): string => address.slice(0, address.lastIndexOf("."));
const isSame = (a: Address, b: Address): boolean => a.host === b.host && a.port === b.port;

export class HostRouter implements Router {
  private readonly table: RouteTable;
  private readonly hostAddresses: ReadonlySet<string>;
  /** A copy of a lab has other addresses, but its files still name the virtual IP of the original. */
  private readonly subnets: ReadonlySet<string>;
  private readonly followed = new Map<Connection, { readonly address: string; readonly owner: string | undefined }>();
  private timer: NodeJS.Timeout | undefined;

  /** @param resolve as for `AddressBook` */
  constructor(
    private readonly host: HostAddresses,
    directory: string,
    private readonly resolve: (address: Address) => Address,
  ) {
    this.table = new RouteTable(directory);
    this.hostAddresses = new Set(["127.0.0.1", ...Object.entries(host.hosts).flat().filter(isIPv4)]);
    this.subnets = new Set([...this.hostAddresses].map(subnetOf).filter((subnet) => subnet !== "127.0.0"));
  }

  ownerOf(address: string): string | undefined {
    return this.hostAddresses.has(address) ? undefined : this.table.ownerOf(address, this.host.self);
  }

  isSecondary(address: string): boolean {
    return isIPv4(address) && !this.hostAddresses.has(address) && this.subnets.has(subnetOf(address));
  }

  locate(place: Address): Address {
    const owner = this.ownerOf(place.host);
    return owner === undefined ? place : this.resolve({ host: owner, port: place.port });
  }

  follow(connection: Connection, address: string): void {
    this.followed.set(connection, { address, owner: this.ownerOf(address) });
    connection.once("close", () => this.followed.delete(connection));
    this.timer ??= setInterval(() => this.breakMoved(), POLL_MS).unref();
  }

  /** Whether no host would answer at this real address. */
  isUnreachable(place: Address): boolean {
    const { self, hosts } = this.host;
    // Hosts that share a real address differ only in their ports.
    const isOn = (host: string): boolean =>
      (place.host === hosts[host] && place.host !== hosts[self]) ||
      MAPPED_PORTS.some(
        (port) => isSame(place, this.resolve({ host, port })) && !isSame(place, this.resolve({ host: self, port })),
      );
    return this.isSecondary(place.host) || this.table.downHosts().some(isOn);
  }

  private breakMoved(): void {
    for (const [connection, { address, owner }] of this.followed) {
      const now = this.ownerOf(address);
      // A new owner does not know the connection, and resets it.
      const code = now === undefined ? "EHOSTUNREACH" : "ECONNRESET";
      if (now !== owner) connection.destroy(Object.assign(new Error(`read ${code}`), { code }));
    }
    if (this.followed.size > 0) return;
    clearInterval(this.timer);
    this.timer = undefined;
  }
}
