/** Parses etcd client endpoints: `https://host:port`, `http://...`, bare `host:port` or `unix:path`. */
import { goError } from "../../base/platform/errno-text.ts";
import type { AddressBook } from "../../base/platform/address-book.ts";
import { tlsErrorText } from "../../base/tls/tls-errors.ts";
import { type ConnectOptions, destination, socketPathOf } from "../../base/platform/confinement/sockets.ts";

type Address = { readonly host: string; readonly port: number } | { readonly path: string };

export interface Endpoint {
  /** the endpoint as the user wrote it */
  readonly written: string;
  /** `:authority` of the calls */
  readonly authority: string;
  /** `flaw`: why the address is invalid, as Go's dialer reports it */
  readonly target: Address | { readonly flaw: string };
  /** whether the scheme requires TLS; a bare address leaves it to the caller */
  readonly security: "required" | "none" | "optional";
}

/**
 * Like etcd's client, accepts any string. An invalid address is simply unreachable, and the other endpoints are used.
 */
export function parseEndpoint(written: string): Endpoint {
  const trimmed = written.trim();
  const unix = /^unixs?:(?:\/\/)?(.+)$/.exec(trimmed);
  if (unix !== null) {
    const path = unix[1]!;
    // The last path component, as in etcd's client (client/v3/internal/endpoint).
    const authority = path.split("/").findLast((part) => part !== "") ?? "localhost";
    return { written, authority, target: { path }, security: trimmed.startsWith("unixs") ? "required" : "none" };
  }
  // Only the scheme, host and port of a URL are used.
  const url = /^(https?):\/\/(?:[^/?#]*@)?([^/?#]*)/i.exec(trimmed);
  const security = url === null ? "optional" : url[1]!.toLowerCase() === "https" ? "required" : "none";
  const address = url?.[2] ?? trimmed;
  // Go dials localhost if the host is empty, as in ":2379".
  const match = /^(\[[0-9a-fA-F:.%]+\]|[^:/[\]]+)(?::(\d+))?\/?$/.exec(address.replace(/^(?=:\d)/, "localhost"));
  const port = Number(match?.[2] ?? 2379);
  if (match === null || port > 65535)
    return { written, authority: address, target: { flaw: flawOf(address) }, security };
  return {
    written,
    authority: `${match[1]!}:${port}`,
    target: { host: match[1]!.replace(/^\[|\]$/g, ""), port },
    security,
  };
}

function flawOf(address: string): string {
  if (address === "") return "missing address";
  if (/^\[[^\]]*$/.test(address)) return `address ${address}: missing ']' in address`;
  const [, port, ...more] = address.replace(/^\[[^\]]*\]/, "").split(":");
  if (port === undefined) return `address ${address}: missing port in address`;
  if (more.length > 0) return `address ${address}: too many colons in address`;
  if (!/^\d+$/.test(port)) return `lookup tcp/${port}: unknown port`;
  return Number(port) > 65535
    ? `address ${port}: invalid port`
    : `lookup ${address.slice(0, address.lastIndexOf(":"))}: no such host`;
}

/** Options for `connect`, with the address resolved through the address book. */
export function dialOptions(target: Address, book: AddressBook): ConnectOptions {
  if ("path" in target) return { path: socketPathOf(target.path, book) };
  return { ...destination(book, target), noDelay: true };
}

/** grpc-go's message for a connection on which no HTTP/2 server responded. */
export function prefaceFailure(error: NodeJS.ErrnoException): string {
  const reason = error.code === "ETIMEDOUT" ? "context deadline exceeded" : (tlsErrorText(error) ?? error.message);
  return `connection error: desc = "error reading server preface: ${reason}"`;
}

export function handshakeFailure(error: Error): string {
  return `connection error: desc = "transport: authentication handshake failed: ${error.message}"`;
}

/** grpc-go's message for a failed dial, which users search for. */
export function dialFailure(endpoint: Endpoint, error: NodeJS.ErrnoException): string {
  const code = error.code ?? "";
  if (code === "lab.outside") return notDialled(`tcp: ${error.message}`);
  const reason =
    code === "ENOTFOUND" || code === "EAI_AGAIN"
      ? `tcp: lookup ${"host" in endpoint.target ? endpoint.target.host : ""}: no such host`
      : `${"path" in endpoint.target ? `unix ${endpoint.target.path}` : `tcp ${endpoint.authority}`}: ${code === "ETIMEDOUT" ? "i/o timeout" : `connect: ${goError(error)}`}`;
  return notDialled(reason);
}

export function notDialled(reason: string): string {
  return `connection error: desc = ${JSON.stringify(`transport: Error while dialing: dial ${reason}`)}`;
}
