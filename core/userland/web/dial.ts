/**
 * Plain TCP connections from a host, for nc and bash's /dev/tcp. As with curl, nothing outside the lab is reachable.
 */
import { once } from "node:events";
import { isIPv4, type Socket } from "node:net";
import type { Address, AddressBook } from "../../base/platform/address-book.ts";
import { connect } from "../../base/platform/confinement/sockets.ts";

const PORT_MAX = 65_535;
const WORDS: Readonly<Record<string, string>> = {
  ECONNREFUSED: "Connection refused",
  EHOSTUNREACH: "No route to host",
  ENOTFOUND: "Name or service not known",
  ABORT_ERR: "Connection timed out",
};

/** Lab hosts have loopback addresses. A name that is not in the address book would lead outside the lab. */
export const isInLab = ({ host }: Address): boolean => host === "::1" || (isIPv4(host) && host.startsWith("127."));

/** Later errors only close the socket. @throws the errors that {@link dialError} describes */
export async function dial(book: AddressBook, address: Address, signal: AbortSignal): Promise<Socket> {
  const place = book.resolve(address);
  if (!isInLab(place) || !(address.port >= 1 && address.port <= PORT_MAX))
    throw Object.assign(new Error("not in the lab"), { code: "ENOTFOUND" });
  const socket = connect(place).on("error", () => undefined);
  book.dialled?.(socket, address);
  try {
    await once(socket, "connect", { signal });
    return socket;
  } catch (error) {
    socket.destroy();
    throw error;
  }
}

export function dialError(error: unknown): string {
  const { code = "", message } = error as NodeJS.ErrnoException;
  return WORDS[code] ?? message;
}
