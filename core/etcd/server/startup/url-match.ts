/**
 * Checks whether two lists of URLs refer to the same addresses (etcd pkg/netutil), as text or after name resolution. A
 * failed lookup is retried every second until the deadline, because DNS may come up after the members when a whole site
 * starts.
 */
import type { AddressBook } from "../../../base/platform/address-book.ts";
import type { Clock } from "../../../base/platform/clock.ts";
import { lookupOne } from "../../../base/platform/confinement/dns.ts";
import type { Log } from "../log.ts";

export interface UrlMatchParts {
  readonly addressBook: AddressBook;
  readonly clock: Clock;
  readonly log: Log;
}

/** the total timeout for resolving all URLs of one comparison */
export const RESOLVE_DEADLINE_MS = 30_000;
const RETRY_MS = 1000;

/**
 * @param until monotonic ms after which failed lookups are not retried
 * @returns undefined if they match; otherwise etcd's message for the mismatch
 */
export async function urlMismatch(
  a: readonly string[],
  b: readonly string[],
  parts: UrlMatchParts,
  until: number,
): Promise<string | undefined> {
  if (a.length !== b.length) return `len(${quoted(a)}) != len(${quoted(b)})`;
  const [left, right] = [[...a].sort(), [...b].sort()];
  if (left.every((url, at) => url === right[at])) return undefined;
  const resolved: string[][] = [];
  for (const urls of [left, right]) {
    const addresses: string[] = [];
    for (const url of urls) {
      try {
        addresses.push(await resolve(url, parts, until));
      } catch (error) {
        return `failed to resolve ${JSON.stringify(url)} (${(error as Error).message})`;
      }
    }
    resolved.push(addresses.sort());
  }
  const at = resolved[0]!.findIndex((url, index) => url !== resolved[1]![index]);
  return at < 0
    ? undefined
    : `resolved urls: ${JSON.stringify(resolved[0]![at])} != ${JSON.stringify(resolved[1]![at])}`;
}

async function resolve(url: string, { addressBook, clock, log }: UrlMatchParts, until: number): Promise<string> {
  if (url.startsWith("unix")) return url;
  const { protocol, hostname, port, host } = new URL(url);
  const name = hostname.replace(/^\[(.*)\]$/, "$1");
  // etcd does not resolve this name
  if (name === "localhost") return url;
  const address = addressBook.resolve({ host: name, port: port === "" ? 80 : Number(port) });
  for (;;) {
    try {
      const ip = await lookupOne(address.host, addressBook);
      const found = `${ip.includes(":") ? `[${ip}]` : ip}:${address.port}`;
      log.info("resolved URL Host", { url, host, "resolved-addr": found });
      return `${protocol}//${found}`;
    } catch (error) {
      const fields = {
        url,
        host,
        "retry-interval": "1s",
        error: noSuchHost(error as NodeJS.ErrnoException, address.host),
      };
      log.warn("failed to resolve URL Host", fields);
      if (clock.monotonic() + RETRY_MS > until) {
        log.warn("failed to resolve URL Host; returning", fields);
        throw new Error(fields.error, { cause: error });
      }
      await new Promise<void>((again) => void clock.after(RETRY_MS, again));
    }
  }
}

function noSuchHost(error: NodeJS.ErrnoException, name: string): string {
  return error.code === "ENOTFOUND" || error.code === "EAI_AGAIN" ? `lookup ${name}: no such host` : error.message;
}

/** As Go's %q prints a list. */
function quoted(urls: readonly string[]): string {
  return `[${urls.map((url) => JSON.stringify(url)).join(" ")}]`;
}
