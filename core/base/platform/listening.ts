/** What all have in common that listen as a Go program does: which addresses are one, and the words for it. */
import type { Address, HostAddressBook } from "./address-book.ts";

/** All addresses of a host: "0.0.0.0", "[::]", or nothing before the colon. */
export function isEverywhere(host: string): boolean {
  return host === "" || host === "0.0.0.0" || /^\[?[0:]*:[0:]*\]?$/.test(host);
}

/** host:port as Go's listener tells its own address: it takes IPv6 and IPv4 at once where it takes all. */
export function listenerAddress({ host, port }: Address): string {
  if (isEverywhere(host)) return `[::]:${port}`;
  return `${host === "localhost" ? "127.0.0.1" : host.includes(":") && !host.startsWith("[") ? `[${host}]` : host}:${port}`;
}

/** What node is to listen on: without a host it takes IPv6 and IPv4 at once, as Go does, or IPv4 alone where there is nothing else. */
export function socketAddress({ host, port }: Address): { readonly host?: string; readonly port: number } {
  // Go takes the IPv4 address of localhost
  return isEverywhere(host) ? { port } : { host: host === "localhost" ? "127.0.0.1" : host, port };
}

const REASONS: Readonly<Record<string, string>> = {
  EADDRINUSE: "address already in use",
  EADDRNOTAVAIL: "cannot assign requested address",
  EACCES: "permission denied",
};

/** The system's refusal as Go tells it: "listen tcp 127.0.0.1:2379: bind: address already in use". @param written host:port or a path */
export function listenFailure(error: NodeJS.ErrnoException, written: string, network: "tcp" | "unix" = "tcp"): Error {
  const reason = REASONS[error.code ?? ""];
  return reason === undefined
    ? error
    : Object.assign(new Error(`listen ${network} ${written}: bind: ${reason}`, { cause: error }), { code: error.code });
}

/** @param written host:port for the error's words. @throws Error where the host has no such address */
export function placeFor(address: Address, book: HostAddressBook, written: string): Address {
  try {
    return book.listenAt(address);
  } catch (error) {
    throw listenFailure(error as NodeJS.ErrnoException, written);
  }
}

/**
 * Names of one place, as 127.0.0.1 and a host's own address are in a lab: a program that is told to listen on both listens once.
 * "All addresses" is no such name: on a real host, too, it is refused beside one of them.
 */
export class ListeningPlaces {
  private readonly taken = new Set<string>();

  /** @returns true for a further name of a place that is taken already. @param written the host as it was written */
  has(at: Address, written: string): boolean {
    // a port of 0 is another port each time
    if (at.port === 0 || isEverywhere(written)) return false;
    const place = `${at.host}:${at.port}`;
    if (this.taken.has(place)) return true;
    this.taken.add(place);
    return false;
  }
}
