/** Helpers for servers that listen as Go programs do: which addresses are equivalent, and Go's error messages. */
import type { Address, HostAddressBook } from "./address-book.ts";

/** Whether this is a wildcard address: "0.0.0.0", "[::]", or an empty host. */
export function isWildcardHost(host: string): boolean {
  return host === "" || host === "0.0.0.0" || /^\[?[0:]*:[0:]*\]?$/.test(host);
}

/** host:port as a Go listener reports it. A wildcard listener accepts both IPv6 and IPv4. */
export function listenerAddress({ host, port }: Address): string {
  if (isWildcardHost(host)) return `[::]:${port}`;
  return `${host === "localhost" ? "127.0.0.1" : host.includes(":") && !host.startsWith("[") ? `[${host}]` : host}:${port}`;
}

/**
 * The address to pass to Node. Without a host it accepts IPv6 and IPv4, as Go does, or only IPv4 if IPv6 is
 * unavailable.
 */
export function socketAddress({ host, port }: Address): { readonly host?: string; readonly port: number } {
  // Go uses the IPv4 address of localhost
  return isWildcardHost(host) ? { port } : { host: host === "localhost" ? "127.0.0.1" : host, port };
}

const REASONS: Readonly<Record<string, string>> = {
  EADDRINUSE: "address already in use",
  EADDRNOTAVAIL: "cannot assign requested address",
  EACCES: "permission denied",
};

/**
 * A bind error with Go's message: "listen tcp 127.0.0.1:2379: bind: address already in use". @param written host:port
 * or a path
 */
export function listenFailure(error: NodeJS.ErrnoException, written: string, network: "tcp" | "unix" = "tcp"): Error {
  const reason = REASONS[error.code ?? ""];
  return reason === undefined
    ? error
    : Object.assign(new Error(`listen ${network} ${written}: bind: ${reason}`, { cause: error }), { code: error.code });
}

/** @param written host:port for the error message. @throws Error if the host has no such address */
export function listenAddressFor(address: Address, book: HostAddressBook, written: string): Address {
  try {
    return book.listenAt(address);
  } catch (error) {
    throw listenFailure(error as NodeJS.ErrnoException, written);
  }
}

/**
 * Detects aliases of one listen address, such as 127.0.0.1 and the host's own address in a lab: a program configured
 * with both listens once. The wildcard address is not an alias; on a real host it also conflicts with a specific one.
 */
export class ListenAliases {
  private readonly taken = new Set<string>();

  /** @returns true if this is an alias of an address that is already in use. @param written the host as configured */
  has(at: Address, written: string): boolean {
    // port 0 picks a new port each time
    if (at.port === 0 || isWildcardHost(written)) return false;
    const place = `${at.host}:${at.port}`;
    if (this.taken.has(place)) return true;
    this.taken.add(place);
    return false;
  }
}
