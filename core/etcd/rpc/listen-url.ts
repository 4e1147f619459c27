/**
 * Parses a listen URL: "https://127.0.0.1:2379" or "unix://host:port" (etcd names its Unix sockets by host and port).
 */
import type { Address, HostAddressBook } from "../../base/platform/address-book.ts";
import { listenAddressFor } from "../../base/platform/listening.ts";

export interface ListenTarget {
  readonly at: Address | { readonly path: string };
  /** https, unixs */
  readonly secure: boolean;
  /** host and port as written, for log lines and errors */
  readonly written: string;
  /** the written host and port, parsed; absent for a Unix socket */
  readonly address?: Address;
}

/** @throws Error with etcd's message if the URL is not a valid listen URL */
export function listenTarget(url: string, book: HostAddressBook): ListenTarget {
  const match = /^(https?|unixs?):\/\/([^?#]*?)\/?$/.exec(url.trim());
  if (match === null) throw new Error(`URL scheme must be http, https, unix, or unixs: ${url}`);
  const [, scheme = "", written = ""] = match;
  const secure = scheme === "https" || scheme === "unixs";
  if (scheme.startsWith("unix")) return { at: { path: written }, secure, written };
  const hostAndPort = /^(\[[^\]]*\]|[^:/]*):(\d{1,5})$/.exec(written);
  const port = Number(hostAndPort?.[2] ?? 65536);
  if (hostAndPort === null || port > 65535) throw new Error(`URL address does not have the form "host:port": ${url}`);
  const host = hostAndPort[1]!.replace(/^\[|\]$/g, "");
  const address = { host, port };
  return { at: listenAddressFor(address, book, written), secure, written, address };
}
