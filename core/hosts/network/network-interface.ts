/** A host's connection to the lab's subnet: its secondary addresses, and the VRRP routers that manage them. */
import type { HostAddressBook } from "../../base/platform/address-book.ts";
import { subnetOf } from "../../programs/host-router.ts";
import type { HostNetwork, SecondaryAddress } from "../../userland/host-network.ts";
import type { Subnet } from "./subnet.ts";

/** A VRRP version 2 advertisement (RFC 3768). */
export interface Advertisement {
  readonly source: string;
  readonly isUnicast: boolean;
  readonly routerId: number;
  /** 0 means that the sender gives up the addresses */
  readonly priority: number;
  readonly intervalS: number;
  /** undefined without authentication */
  readonly password: string | undefined;
  readonly addresses: readonly string[];
}

export interface VrrpRouter {
  readonly state: "INIT" | "BACKUP" | "MASTER" | "FAULT";
  /** with the weights of its tracked scripts */
  readonly priority: number;
  readonly addresses: readonly string[];
  receive(advertisement: Advertisement): void;
  /** Another program has removed this address from the host. */
  lost(address: string): void;
}

export class NetworkInterface implements HostNetwork {
  addresses: readonly SecondaryAddress[] = [];
  readonly routers = new Set<VrrpRouter>();
  isDown = false;
  /** the hosts that are cut off from this host */
  private cutOff: ReadonlySet<string> = new Set();

  constructor(
    readonly host: string,
    readonly address: string,
    private readonly book: HostAddressBook,
    readonly subnet: Subnet,
    readonly onChange: () => void,
  ) {
    subnet.interfaces.push(this);
  }

  has(address: string): boolean {
    return this.addresses.some((own) => own.address === address);
  }

  add(secondary: SecondaryAddress): boolean {
    if (secondary.address === this.address || this.has(secondary.address)) return false;
    this.addresses = [...this.addresses, secondary];
    this.subnet.announce(this, secondary.address);
    this.onChange();
    return true;
  }

  remove(address: string): void {
    if (!this.has(address)) return;
    this.addresses = this.addresses.filter((own) => own.address !== address);
    this.subnet.update();
    this.onChange();
    for (const router of this.routers) router.lost(address);
  }

  /** The addresses that no VRRP router of the host would add again by itself. */
  get unmanaged(): SecondaryAddress[] {
    const managed = [...this.routers].flatMap(({ addresses }) => addresses);
    return this.addresses.filter(({ address }) => !managed.includes(address));
  }

  problemWith(address: string): string | undefined {
    if (this.book.router?.isSecondary(address) === true) return undefined;
    const { host } = this.book.resolve({ host: address, port: 0 });
    const other = this.subnet.interfaces.find((each) => each.address === host);
    const reason = other === undefined ? "is not in the hosts' subnet" : `is the address of ${other.host}`;
    return `${address} ${reason}, so other hosts do not reach ${this.host} there. Use a free address, such as ${subnetOf(this.address)}.100`;
  }

  reaches(owner: NetworkInterface, address: string): boolean {
    return !this.cutOff.has(owner.host) && owner.problemWith(address) === undefined;
  }

  cutFrom(hosts: ReadonlySet<string>): void {
    this.cutOff = hosts;
    this.subnet.update();
  }

  /** Secondary addresses are in the kernel's memory, so a host that goes down loses them. */
  setDown(isDown: boolean): void {
    this.isDown = isDown;
    if (isDown) for (const { address } of this.addresses) this.remove(address);
    this.subnet.update();
  }
}
