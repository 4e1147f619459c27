/**
 * Listeners for the peer URLs, plaintext or TLS (embed/etcd.go, configurePeerListeners). They are bound before the
 * member starts, so that a port in use is reported immediately. They answer 503 until the member is ready, so that a
 * peer tries the next member instead of waiting.
 */
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import { type ListenOptions, type Server as NetServer, type Socket, createServer as createNetServer } from "node:net";
import type { TLSSocket } from "node:tls";
import type { HostAddressBook } from "../../../base/platform/address-book.ts";
import { listenFailure, ListenAliases, listenAddressFor, socketAddress } from "../../../base/platform/listening.ts";
import { refusalOf, type BrowserAccessRules } from "../../../base/platform/browser-access.ts";
import { rejectionLine } from "../../../base/tls/rejection-fields.ts";
import { TlsAcceptor, mustHavePair } from "../../../base/tls/tls-acceptor.ts";
import { type TlsInfo, isEmpty } from "../../../base/tls/tls-info.ts";
import { type Log, silentLog } from "../log.ts";
import { handoffServer } from "../../../base/platform/node/handoff-server.ts";
import { freeSocket, openToLab } from "../../../base/platform/confinement/sockets.ts";

type PeerHandler = (request: IncomingMessage, response: ServerResponse) => void;

interface PeerPortOptions {
  /** for https URLs */
  readonly tls?: TlsInfo;
  readonly log?: Log;
  /** other processes may listen on the same ports (SO_REUSEPORT) */
  readonly reusePort?: boolean;
}

const starting: PeerHandler = (_request, response) => {
  response.writeHead(503, { "content-type": "text/plain", connection: "close" });
  response.end("the member is starting\n");
};

export class PeerPort {
  private handler: PeerHandler = starting;
  /** in a lab: rules that reject requests from web pages */
  private visitors: BrowserAccessRules | undefined;
  private readonly http: Server;
  private readonly servers: NetServer[] = [];
  private readonly gates: TlsAcceptor[] = [];
  private readonly sockets = new Set<Socket>();

  constructor() {
    this.http = handoffServer({ keepAliveTimeout: 10_000 }, (request, response) => {
      const refusal =
        this.visitors === undefined
          ? undefined
          : refusalOf(request.headers, this.visitors, (request.socket as Partial<TLSSocket>).encrypted);
      if (refusal === undefined) this.handler(request, response);
      else
        response
          .writeHead(403, { "content-type": "text/plain; charset=utf-8", connection: "close" })
          .end(`${refusal}\n`);
    });
    // close the connection on a malformed request; the default response of Node.js would only confuse the peer
    this.http.on("clientError", (_error, socket) => socket.destroy());
  }

  /**
   * @param urls as in --listen-peer-urls
   * @throws TlsError, or a system error such as EADDRINUSE with Go's message; all listeners are closed then
   */
  async listen(
    urls: readonly string[],
    addressBook: HostAddressBook,
    { tls, log = silentLog, reusePort = false }: PeerPortOptions = {},
  ): Promise<void> {
    const places = new ListenAliases();
    if (addressBook.names !== undefined) this.visitors = { names: addressBook.names, origins: [] };
    try {
      for (const url of urls) {
        const secure = url.startsWith("https:") || url.startsWith("unixs:");
        const { hostname, host, port } = new URL(url);
        if (!secure && tls !== undefined && !isEmpty(tls))
          log.warn("scheme is HTTP while key and cert files are present; ignoring key and cert files", {
            "peer-url": url,
          });
        if (!secure && tls?.clientCertAuth === true)
          log.warn("scheme is HTTP while --peer-client-cert-auth is enabled; ignoring client cert auth for this URL", {
            "peer-url": url,
          });
        if (secure) mustHavePair(tls, host);
        const gate = secure && tls !== undefined ? this.gate(tls, addressBook, log) : undefined;
        if (url.startsWith("unix")) {
          const path = url.slice(url.indexOf("://") + 3);
          await this.bind(freeSocket(path, addressBook), gate, path, addressBook);
          continue;
        }
        const name = hostname.replace(/^\[(.*)\]$/, "$1");
        const at = listenAddressFor(
          { host: name, port: port === "" ? (secure ? 443 : 80) : Number(port) },
          addressBook,
          host,
        );
        if (places.has(at, name)) continue;
        await this.bind(reusePort ? { ...socketAddress(at), reusePort } : socketAddress(at), gate, host, addressBook);
      }
    } catch (error) {
      log.error("creating peer listener failed", { error });
      this.close();
      throw error;
    }
  }

  serve(handler: PeerHandler): void {
    this.handler = handler;
  }

  close(): void {
    for (const server of this.servers) server.close();
    for (const gate of this.gates) gate.close();
    for (const socket of this.sockets) socket.destroy();
    this.http.close();
  }

  private gate(info: TlsInfo, addressBook: HostAddressBook, log: Log): TlsAcceptor {
    const gate = new TlsAcceptor({
      info,
      checkSan: true,
      addressBook,
      protocols: ["http/1.1"],
      accepted: (socket) => this.take(socket),
      rejected: (rejection) => {
        const { level, fields } = rejectionLine(rejection);
        log[level]("rejected connection on peer endpoint", fields);
      },
      unreadable: (error) =>
        log.warn("failed to create peer certificate", { "cert-file": info.certFile, "key-file": info.keyFile, error }),
    });
    this.gates.push(gate);
    return gate;
  }

  private take(socket: Socket): void {
    this.sockets.add(socket);
    socket.once("close", () => this.sockets.delete(socket));
    this.http.emit("connection", socket);
  }

  private bind(
    target: ListenOptions & { readonly reusePort?: boolean },
    gate: TlsAcceptor | undefined,
    written: string,
    book: HostAddressBook,
  ): Promise<void> {
    const server = createNetServer({ noDelay: true }, (socket) => {
      if (gate === undefined) this.take(socket);
      else gate.accept(socket);
    });
    this.servers.push(openToLab(server, book));
    return new Promise((resolve, reject) => {
      server.once("error", (error) => reject(listenFailure(error, written, "path" in target ? "unix" : "tcp")));
      server.listen(target, () => {
        server.removeAllListeners("error");
        resolve();
      });
    });
  }
}
