/**
 * Pages of the web reach what listens on loopback: a browser sends their simple requests and opens their websockets anywhere, and by DNS
 * rebinding they even read the answers. etcd lets them in unless it is told otherwise. A lab's member has a browser beside it, so it
 * begins the other way round.
 */
import { isIP } from "node:net";
import type { LabNames } from "./address-book.ts";

export interface VisitorRules {
  /** names by which the host is known; addresses always are. Absent: any name */
  readonly names?: Pick<LabNames, "has">;
  /** of pages of other sites that may come in; "*": all */
  readonly origins: readonly string[];
}

/** @returns why this request is refused; undefined where it may come in */
export function refusalOf(
  headers: { readonly host?: string | undefined; readonly origin?: string | undefined },
  { names, origins }: VisitorRules,
  isSecure = false,
): string | undefined {
  const host = (headers.host ?? "").toLowerCase();
  const name = host.replace(/:\d*$/, "").replace(/^\[(.*)\]$/, "$1");
  // over TLS the certificate has the name already
  if (!isSecure && names !== undefined && name !== "" && isIP(name) === 0 && !names.has(name))
    return `no host of this lab is called ${JSON.stringify(name)}; --host-whitelist names others`;
  const { origin } = headers;
  if (
    origin === undefined ||
    origins.includes("*") ||
    origins.includes(origin) ||
    origin.toLowerCase() === `http${isSecure ? "s" : ""}://${host}`
  )
    return undefined;
  return `pages of ${JSON.stringify(origin)} may not come in; --cors names those that may`;
}
