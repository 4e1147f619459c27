/**
 * The addresses outside a lab that its user allows. They come only from the environment of Quorum Lab's own process,
 * which no saved lab, drill, lesson, class or script on a host can set.
 */
import type { Address } from "../address-book.ts";
import { InputError } from "../input-text.ts";

export const ALLOW_VARIABLE = "QUORUM_LAB_ALLOW";

/**
 * The ports of a host's own programs. If `localhost:2379` meant the computer, every script of a lab would change the
 * user's etcd.
 */
const HOST_PORTS: ReadonlySet<number> = new Set([2379, 2380, 2381, 4001, 6443, 10_248, 10_250, 10_257, 10_259]);

/** HOST:PORT, in the spelling in which addresses are compared. */
export function addressKey({ host, port }: Address): string {
  const name = host.toLowerCase().replace(/^\[(.*)\]$/, "$1");
  return `${name === "localhost" ? "127.0.0.1" : name.includes(":") ? `[${name}]` : name}:${port}`;
}

/** @param text HOST:PORT,... @returns the key of each address @throws InputError */
export function parseAllowedAddresses(text: string): string[] {
  return text
    .split(/[\s,]+/)
    .filter(Boolean)
    .map((entry) => {
      const [, host, digits] = /^(\[[\da-f:.]+\]|[\w.-]+):(\d{1,5})$/i.exec(entry) ?? [];
      const port = Number(digits);
      if (host === undefined || port < 1 || port > 65_535)
        throw new InputError(
          ALLOW_VARIABLE,
          `has ${JSON.stringify(entry)}, which is not HOST:PORT, such as 127.0.0.1:9443`,
        );
      const key = addressKey({ host, port });
      if (HOST_PORTS.has(port) && /^(?:127\.0\.0\.1|0\.0\.0\.0|\[::1?\]):/.test(key))
        throw new InputError(
          ALLOW_VARIABLE,
          `has ${entry}, but on a lab's host that is the host's own program. Give your service another port or address`,
        );
      return key;
    });
}
