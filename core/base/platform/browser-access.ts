/**
 * Protects loopback listeners from web pages. A browser sends a page's simple requests and opens its WebSockets to any
 * address, and with DNS rebinding the page can even read the responses. etcd allows this by default. A lab member runs
 * next to a browser, so it denies it by default.
 */
import { isIP } from "node:net";
import type { LabNames } from "./address-book.ts";

export interface BrowserAccessRules {
  /** allowed host names; IP addresses are always allowed. If absent, any name is allowed */
  readonly names?: Pick<LabNames, "has">;
  /** allowed cross-site origins; "*" allows all */
  readonly origins: readonly string[];
}

/** @returns why the request is rejected; undefined if it is allowed */
export function refusalOf(
  headers: { readonly host?: string | undefined; readonly origin?: string | undefined },
  { names, origins }: BrowserAccessRules,
  isSecure = false,
): string | undefined {
  const host = (headers.host ?? "").toLowerCase();
  const name = host.replace(/:\d*$/, "").replace(/^\[(.*)\]$/, "$1");
  // over TLS, the certificate already verifies the name
  if (!isSecure && names !== undefined && name !== "" && isIP(name) === 0 && !names.has(name))
    return `${JSON.stringify(name)} is not the name of a host in this lab; allow it with --host-whitelist`;
  const { origin } = headers;
  if (
    origin === undefined ||
    origins.includes("*") ||
    origins.includes(origin) ||
    origin.toLowerCase() === `http${isSecure ? "s" : ""}://${host}`
  )
    return undefined;
  return `requests from the origin ${JSON.stringify(origin)} are not allowed; allow them with --cors`;
}
