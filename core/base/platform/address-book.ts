/**
 * Names and addresses as one host of a lab sees them. Outside a lab nothing is rewritten.
 * Inside, `localhost` and `127.0.0.1` mean the host itself, hosts resolve by name, and where the system gives only one
 * loopback address a host's ports are other ports on it. URLs stay as they were written (ids are hashes of them); only
 * the moment of dialling or listening asks the book.
 */
import type { StoredAddresses } from "./stored-addresses.ts";

export interface Address {
  readonly host: string;
  readonly port: number;
}

export interface AddressBook {
  /** Where to dial for what is written as `address`. Port 0 asks for the address of a name, as its host knows it. */
  resolve(address: Address): Address;
  /** A part of Kubernetes tells of a connection that it has made: a cut link to that host ends it, now or later. Absent where nothing is cut. */
  dialled?(connection: Connection, address: Address): void;
  /** To be asked before dialling an address that was read from etcd. Absent outside a lab. */
  readonly stored?: StoredAddresses;
}

export interface Connection {
  destroy(error: Error): unknown;
  once(event: "close", listener: () => void): unknown;
}

/** What a program asks that listens, too. */
export interface HostAddressBook extends AddressBook {
  /**
   * Where to listen for what is written as `address`: in a lab all of a host's addresses are the one that it has there, never the machine's.
   * @throws Error (EADDRNOTAVAIL) where the host has no such address
   */
  listenAt(address: Address): Address;
  /** absent outside of a lab */
  readonly names?: LabNames;
}

/** What the hosts of a lab are called at this moment, in lower case, and their addresses. */
export interface LabNames {
  has(name: string): boolean;
  all(): readonly string[];
}

/** The book of a program outside a lab. */
export const plainAddressBook: HostAddressBook = { resolve: (address) => address, listenAt: (address) => address };
