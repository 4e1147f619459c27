/** Plain TCP connections from a host, for nc and bash's /dev/tcp. */
import { once } from "node:events";
import type { Socket } from "node:net";
import type { Address, AddressBook } from "../../base/platform/address-book.ts";
import { connect, destination } from "../../base/platform/confinement/sockets.ts";
import { unknownName } from "../../base/platform/confinement/lab-network.ts";

const PORT_MAX = 65_535;
const WORDS: Readonly<Record<string, string>> = {
  ECONNREFUSED: "Connection refused",
  EHOSTUNREACH: "No route to host",
  ENOTFOUND: "Name or service not known",
  ABORT_ERR: "Connection timed out",
};

/** Later errors only close the socket. @throws the errors that {@link dialError} describes */
export async function dial(book: AddressBook, address: Address, signal: AbortSignal): Promise<Socket> {
  if (!(address.port >= 1 && address.port <= PORT_MAX)) throw unknownName(address.host);
  const socket = connect(destination(book, address)).on("error", () => undefined);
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
