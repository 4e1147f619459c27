/** The network between a lab's hosts. It decides which owner of a secondary address each host reaches. */
import type { Route, RouteTable } from "../../base/platform/route-table.ts";
import type { NetworkInterface } from "./network-interface.ts";

export class Subnet {
  /** in the order of the hosts */
  readonly interfaces: NetworkInterface[] = [];
  /** By address: the hosts that have announced it, latest first. It stands for the ARP caches of all hosts. */
  private readonly announcers = new Map<string, readonly NetworkInterface[]>();
  private written = "";

  constructor(private readonly table: Pick<RouteTable, "write">) {}

  /** Gratuitous ARP: the hosts that can reach `owner` send it their packets for this address from now on. */
  announce(owner: NetworkInterface, address: string): void {
    this.announcers.set(address, [owner, ...(this.announcers.get(address) ?? []).filter((other) => other !== owner)]);
    this.update();
  }

  /** Call this when a host has lost an address, or has gone down or come up, and when a link was cut or healed. */
  update(): void {
    const routes: Route[] = [];
    for (const [address, announcers] of this.announcers) {
      const owners = announcers.filter((host) => host.has(address));
      if (owners.length === 0) this.announcers.delete(address);
      for (const from of this.interfaces) {
        const owner = owners.includes(from) ? from : owners.find((host) => from.reaches(host, address));
        if (owner !== undefined) routes.push({ from: from.host, address, owner: owner.host });
      }
    }
    const down = this.interfaces.flatMap(({ host, isDown }) => (isDown ? host : []));
    const text = JSON.stringify([routes, down]);
    if (text !== this.written) this.table.write(routes, down);
    this.written = text;
  }
}
