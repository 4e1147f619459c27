/**
 * Name and address resolution for one lab host. Outside a lab, nothing is rewritten. Inside, `localhost` and
 * `127.0.0.1` mean the host itself, hosts resolve by name, and on a system with only one loopback address each host's
 * ports map to other ports on it. URLs stay as written, because member IDs are hashes of them; the address book is
 * consulted only when dialing or listening.
 */
import type { Socket } from "node:net";
import type { StoredAddresses } from "./stored-addresses.ts";

export interface Address {
  readonly host: string;
  readonly port: number;
}

export interface AddressBook {
  /** The real address to dial for `address`. Port 0 looks up the address of a name as this host sees it. */
  resolve(address: Address): Address;
  /**
   * Registers a connection made by a Kubernetes component, so that a partition from that host closes it, now or later.
   * Absent if partitions do not apply.
   */
  dialled?(connection: Connection, address: Address): void;
  /** Absent outside the lab process. */
  readonly observer?: ConnectionObserver;
  /** The real path of a Unix socket that a program on a lab host names. Absent outside a lab. */
  socket?(path: string): string;
  /** Consult this before dialing an address that was read from etcd. Absent outside a lab. */
  readonly stored?: StoredAddresses;
  /** Limits the connections that `confinement/sockets.ts` opens. Absent outside a lab, and in the test API's clusters. */
  readonly network?: ConfinedNetwork;
  /** Absent outside a lab. */
  readonly router?: Router;
}

/** Knows the present owners of secondary addresses, such as a virtual IP. `resolve` leaves such an address unchanged. */
export interface Router {
  /** Whether the address is in the lab's subnet, and is no host's own. */
  isSecondary(address: string): boolean;
  /** The name of the host that this host reaches at a secondary address; undefined if it reaches none. */
  ownerOf(address: string): string | undefined;
  /** @param place a resolved address @returns the real address on its owner, or else `place` itself */
  locate(place: Address): Address;
  /** Breaks the connection when the address has moved. */
  follow(connection: Connection, address: string): void;
}

export interface NetworkSettings {
  /** the real path of the directory with the records of `confinement/listeners.ts` */
  readonly listeners: string;
  /** HOST:PORT of each address outside the lab that the user allows */
  readonly allowed: readonly string[];
}

export interface ConfinedNetwork {
  /** @param place a real address @returns the error of a connection to it; undefined if the connection is allowed */
  refusal(place: Address): NodeJS.ErrnoException | undefined;
  /** Whether the user has allowed this name, on any port. */
  allowsName(name: string): boolean;
  /** Records that a process of the lab listens on a real address. @returns a function that removes the record */
  listens(place: Address, pid: number): () => void;
}

/** Tells the lab which program is at the near end of a connection to an API server. */
export interface ConnectionObserver {
  /** @param relayed the connection that a proxy forwards over this one */
  opened(socket: Socket, relayed?: Socket): void;
  /** A child process connects to this real address. @returns a function to call when it has exited */
  delegated(address: Address): () => void;
  /** A request to this real address got no response. @param uri path and query */
  unanswered(address: Address, method: string, uri: string, kubectl?: KubectlRun): void;
}

/** What kubectl sends in its headers Kubectl-Command and Kubectl-Session. */
export interface KubectlRun {
  readonly command: string;
  readonly session: string;
}

export interface Connection {
  destroy(error: Error): unknown;
  once(event: "close", listener: () => void): unknown;
}

/** The address book of a program that also listens. */
export interface HostAddressBook extends AddressBook {
  /**
   * The real address to listen on for `address`. In a lab, all of a host's addresses map to its one lab address, never
   * to an external address of the computer.
   * @throws Error (EADDRNOTAVAIL) if the host has no such address
   */
  listenAt(address: Address): Address;
  /** absent outside of a lab */
  readonly names?: LabNames;
}

/** The current names (in lower case) and addresses of a lab's hosts. */
export interface LabNames {
  has(name: string): boolean;
  all(): readonly string[];
}

/** The address book of a program outside a lab. */
export const plainAddressBook: HostAddressBook = { resolve: (address) => address, listenAt: (address) => address };
