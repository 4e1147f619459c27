/** The shell's interface to the addresses that a host has besides its own. */

export interface SecondaryAddress {
  readonly address: string;
  /** the length of the network prefix, in bits */
  readonly prefix: number;
  /** the interface's name, or an alias of it such as eth0:1 */
  readonly label: string;
}

export interface HostNetwork {
  /** oldest first */
  readonly addresses: readonly SecondaryAddress[];
  /** @returns false if the host has that address already */
  add(address: SecondaryAddress): boolean;
  remove(address: string): void;
  /** Why other hosts would not reach this host at that address; undefined if they would. */
  problemWith(address: string): string | undefined;
}

export const INTERFACE = "eth0";
