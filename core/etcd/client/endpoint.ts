/** Where a channel dials: etcd's client endpoints, `https://host:port`, `http://...`, bare `host:port` or `unix:path`. */
import { goError } from "../../base/platform/system-words.ts";
import { type NetConnectOpts } from "node:net";
import type { AddressBook } from "../../base/platform/address-book.ts";
import { tlsErrorText } from "../../base/tls/tls-words.ts";

type Address = { readonly host: string; readonly port: number } | { readonly path: string };

export interface Endpoint {
  /** as the user wrote it */
  readonly written: string;
  /** `:authority` of the calls */
  readonly authority: string;
  /** `flaw`: why it is no address, in the words of Go's dialer */
  readonly target: Address | { readonly flaw: string };
  /** what the scheme says about TLS; a bare address leaves it to who dials */
  readonly security: "required" | "none" | "optional";
}

/** As for etcd's client, any text is an endpoint: one that is no address cannot be reached, and the others of its list serve. */
export function parseEndpoint(written: string): Endpoint {
  const trimmed = written.trim();
  const unix = /^unixs?:(?:\/\/)?(.+)$/.exec(trimmed);
  if (unix !== null) {
    const path = unix[1]!;
    // the last part of the path, as etcd's client names it (client/v3/internal/endpoint)
    const authority = path.split("/").findLast((part) => part !== "") ?? "localhost";
    return { written, authority, target: { path }, security: trimmed.startsWith("unixs") ? "required" : "none" };
  }
  // of a URL only scheme, host and port count
  const url = /^(https?):\/\/(?:[^/?#]*@)?([^/?#]*)/i.exec(trimmed);
  const security = url === null ? "optional" : url[1]!.toLowerCase() === "https" ? "required" : "none";
  const address = url?.[2] ?? trimmed;
  // Go dials this machine where no host is named: ":2379"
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

/** What net.connect wants, after the address book had its say. */
export function dialOptions(target: Address, book: AddressBook): NetConnectOpts {
  if ("path" in target) return { path: target.path };
  const { host, port } = book.resolve(target);
  return { host, port, noDelay: true };
}

/** grpc-go's words where a connection was made and no HTTP/2 server answered on it. */
export function prefaceFailure(error: NodeJS.ErrnoException): string {
  const reason = error.code === "ETIMEDOUT" ? "context deadline exceeded" : (tlsErrorText(error) ?? error.message);
  return `connection error: desc = "error reading server preface: ${reason}"`;
}

export function handshakeFailure(error: Error): string {
  return `connection error: desc = "transport: authentication handshake failed: ${error.message}"`;
}

/** grpc-go's words for a connection that could not be made; people search for them. */
export function dialFailure(endpoint: Endpoint, error: NodeJS.ErrnoException): string {
  const code = error.code ?? "";
  const reason =
    code === "ENOTFOUND" || code === "EAI_AGAIN"
      ? `tcp: lookup ${"host" in endpoint.target ? endpoint.target.host : ""}: no such host`
      : `${"path" in endpoint.target ? `unix ${endpoint.target.path}` : `tcp ${endpoint.authority}`}: ${code === "ETIMEDOUT" ? "i/o timeout" : `connect: ${goError(error)}`}`;
  return notDialled(reason);
}

export function notDialled(reason: string): string {
  return `connection error: desc = ${JSON.stringify(`transport: Error while dialing: dial ${reason}`)}`;
}
