/**
 * Listeners for a member's client URLs (embed/etcd.go, configureClientListeners). They are bound before the member
 * starts, so that an address in use is reported immediately; early connections wait. URLs with the same address share a
 * port, which may serve plaintext, TLS or both.
 */
import type { Socket } from "node:net";
import { type HostAddressBook, plainAddressBook } from "../../base/platform/address-book.ts";
import {
  isWildcardHost,
  listenerAddress,
  listenFailure,
  ListenAliases,
  socketAddress,
} from "../../base/platform/listening.ts";
import { openFilesMax } from "../../base/platform/node/open-files.ts";
import { type Log, silentLog } from "../server/log.ts";
import { rejectionLine } from "../../base/tls/rejection-fields.ts";
import { TlsAcceptor } from "../../base/tls/tls-acceptor.ts";
import { type TlsInfo, TlsError, isEmpty } from "../../base/tls/tls-info.ts";
import { ClientPort } from "./client-port.ts";
import { type ListenTarget, listenTarget } from "./listen-url.ts";
import { freeSocket } from "../../base/platform/confinement/sockets.ts";

export type Traffic = "grpc" | "http" | "grpc+http" | "metrics";

export interface ClientListenOptions {
  readonly listenUrls: readonly string[];
  /** listen-client-http-urls: if set, HTTP/1.1 is served there and `listenUrls` serve only gRPC */
  readonly listenHttpUrls?: readonly string[];
  /** for https and unixs URLs */
  readonly tls?: TlsInfo;
  readonly addressBook?: HostAddressBook;
  readonly log?: Log;
  /** other processes may listen on the same ports (SO_REUSEPORT) */
  readonly reusePort?: boolean;
}

type SocketHandlers = Readonly<Record<"http2" | "http1", (socket: Socket) => void>>;

export class ClientListener {
  private handlers: SocketHandlers = { http2: (socket) => socket.destroy(), http1: (socket) => socket.destroy() };
  private readonly port: ClientPort;
  plain: boolean;
  secure: boolean;

  private constructor(
    private readonly target: ListenTarget,
    readonly traffic: Traffic,
    targets: readonly ListenTarget[],
    options: ClientListenOptions,
  ) {
    this.plain = targets.some(({ secure }) => !secure);
    this.secure = targets.some(({ secure }) => secure);
    const { tls } = options;
    const log = options.log ?? silentLog;
    const gate = (accepted: (socket: Socket) => void): TlsAcceptor =>
      new TlsAcceptor({
        info: tls!,
        checkSan: traffic === "metrics",
        addressBook: options.addressBook,
        protocols: PROTOCOLS[traffic],
        accepted,
        rejected: (rejection) => {
          const { level, fields } = rejectionLine(rejection);
          log[level]("rejected connection on client endpoint", fields);
        },
        unreadable: (error) =>
          log.warn("failed to create peer certificate", {
            "cert-file": tls!.certFile,
            "key-file": tls!.keyFile,
            error,
          }),
      });
    this.port = new ClientPort(
      { http2: (socket) => this.handlers.http2(socket), http1: (socket) => this.handlers.http1(socket) },
      { plain: this.plain, ...(this.secure ? { gate } : {}), held: true },
    );
  }

  /** @throws TlsError, or a system error with its code and Go's message */
  static async bind(
    traffic: Traffic,
    targets: readonly ListenTarget[],
    options: ClientListenOptions,
  ): Promise<ClientListener> {
    const listener = new ClientListener(targets[0]!, traffic, targets, options);
    const { at } = listener.target;
    const book = options.addressBook ?? plainAddressBook;
    try {
      await listener.port.listen(
        "path" in at
          ? freeSocket(at.path, book)
          : { ...socketAddress(at), ...(options.reusePort === true ? { reusePort: true } : {}) },
        book,
      );
    } catch (error) {
      throw listenFailure(error as NodeJS.ErrnoException, listener.target.written, "path" in at ? "unix" : "tcp");
    }
    return listener;
  }

  /** host:port as the member's host sees it, with the assigned port; or the socket's path */
  get address(): string {
    const { address, written } = this.target;
    return address === undefined
      ? written
      : listenerAddress({ host: address.host, port: address.port === 0 ? this.port.port : address.port });
  }

  /** Limits concurrent connections; further ones are closed immediately. */
  admit(connections: number): void {
    this.port.admit(connections);
  }

  /** Starts serving connections, beginning with those that have been waiting. */
  serve(handlers: SocketHandlers): void {
    this.handlers = handlers;
    this.port.release();
  }

  close(): Promise<void> {
    return this.port.close();
  }
}

/** ALPN protocols, in order of preference. */
const PROTOCOLS: Readonly<Record<Traffic, readonly string[]>> = {
  "grpc+http": ["h2", "http/1.1"],
  grpc: ["h2"],
  http: ["http/1.1"],
  metrics: ["http/1.1"],
};

/** File descriptors reserved for the member's own files and peer connections (etcd's reservedInternalFDNum). */
const RESERVED_FILES = 150;

/** The connection limit per listener. If the descriptor limit is so low that etcd would not start, this only warns. */
function connectionsMax(log: Log): number | undefined {
  const limit = openFilesMax();
  if (limit === undefined || limit > RESERVED_FILES) return limit === undefined ? undefined : limit - RESERVED_FILES;
  log.warn("file descriptor limit of etcd process is too low; please set higher", {
    limit,
    "recommended-limit": RESERVED_FILES,
  });
  return Math.max(1, Math.floor(limit / 4));
}

/** @throws Error with etcd's or Go's message; all listeners are closed then */
export async function bindClients(options: ClientListenOptions): Promise<ClientListener[]> {
  const { listenUrls, listenHttpUrls = [], tls } = options;
  const log = options.log ?? silentLog;
  const haveTls = tls !== undefined && !isEmpty(tls);
  const book = options.addressBook ?? plainAddressBook;
  const all = [...listenUrls, ...listenHttpUrls].map((url) => ({ url, target: listenTarget(url, book) }));
  for (const { url, target } of all) {
    if (target.secure && !haveTls)
      throw new TlsError(
        `TLS key/cert (--cert-file, --key-file) must be provided for client url ${url} with HTTPS scheme`,
      );
    if (target.secure) continue;
    if (haveTls)
      log.warn("scheme is http or unix while key and cert files are present; ignoring key and cert files", {
        "client-url": url,
      });
    if (tls?.clientCertAuth === true)
      log.warn("scheme is http or unix while --client-cert-auth is enabled; ignoring client cert auth for this URL", {
        "client-url": url,
      });
  }
  const byAddress = new Map<string, { readonly httpOnly: boolean; readonly targets: ListenTarget[] }>();
  for (const [at, { url, target }] of all.entries()) {
    const httpOnly = at >= listenUrls.length;
    // Names for the same address (in a lab, 127.0.0.1 and the host's own) share a listener. A wildcard address does
    // not, so binding it next to one of them fails, as on a real host.
    const place =
      "path" in target.at
        ? target.at.path
        : isWildcardHost(target.address?.host ?? "")
          ? `all, ${target.written}`
          : `${target.at.host}:${target.at.port}`;
    // each port 0 is assigned a different port
    const address = /:0$/.test(target.written) ? `${target.written} ${at}` : place;
    const same = byAddress.get(address);
    if (same !== undefined && httpOnly && !same.httpOnly)
      throw new TlsError(`cannot bind both --listen-client-urls and --listen-client-http-urls on the same url ${url}`);
    if (same === undefined) byAddress.set(address, { httpOnly, targets: [target] });
    else same.targets.push(target);
  }
  const connectionLimit = connectionsMax(log);
  const bound: ClientListener[] = [];
  try {
    for (const { httpOnly, targets } of byAddress.values()) {
      const listener = await ClientListener.bind(
        httpOnly ? "http" : listenHttpUrls.length > 0 ? "grpc" : "grpc+http",
        targets,
        options,
      );
      if (connectionLimit !== undefined) listener.admit(connectionLimit);
      bound.push(listener);
    }
  } catch (error) {
    await Promise.all(bound.map((listener) => listener.close()));
    throw error;
  }
  return bound;
}

/** Binds `--listen-metrics-urls`. @throws Error with etcd's message */
export async function bindMetrics(urls: readonly string[], options: ClientListenOptions): Promise<ClientListener[]> {
  const bound: ClientListener[] = [];
  const places = new ListenAliases();
  try {
    for (const url of urls) {
      const target = listenTarget(url, options.addressBook ?? plainAddressBook);
      if (target.address !== undefined && "host" in target.at && places.has(target.at, target.address.host)) continue;
      if (target.secure && (options.tls === undefined || isEmpty(options.tls)))
        throw new TlsError("client TLS key/cert (--cert-file, --key-file) must be provided for metrics secure url");
      bound.push(await ClientListener.bind("metrics", [target], options));
    }
  } catch (error) {
    await Promise.all(bound.map((listener) => listener.close()));
    throw error;
  }
  return bound;
}
