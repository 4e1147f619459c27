/**
 * HTTP/1.1 on a client port: CORS, the Host whitelist, and routes by exact path or by prefix
 * (etcd server/embed/serve.go, accessController). Sockets come from `client-port.ts`.
 */
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { verifiedCommonName } from "../../../base/tls/tls-acceptor.ts";
import { refusalOf, type BrowserAccessRules } from "../../../base/platform/browser-access.ts";
import { errorText, type HttpHandler, type Upgrade } from "./reply.ts";
import { handoffServer } from "../../../base/platform/node/handoff-server.ts";

export interface Http1Options {
  /** allowed origins; "*" or empty: any; absent: no CORS headers, and OPTIONS gets no special handling */
  readonly cors?: readonly string[];
  /** host names that a plaintext request may use; "*" or empty: any */
  readonly hostWhitelist: readonly string[];
  /** a handler threw an unexpected error */
  readonly onDefect: (error: unknown, path: string) => void;
  /** a plaintext request used a host that is not on the list */
  readonly onRebinding?: (host: string) => void;
  /** in a lab: rejects cross-site requests and unknown host names before routing; absent: etcd's behavior */
  readonly visitors?: BrowserAccessRules | undefined;
  /** whether to reject gateway clients with a certificate, because auth is on and the gateway cannot pass on its CN */
  readonly refusesCommonNames?: () => boolean;
}

/** Go's DefaultMaxHeaderBytes. */
const HEADER_BYTES_MAX = 1024 * 1024;

export class Http1Server {
  private readonly server: Server;
  private readonly withoutUpgrades: Server;
  private readonly exact = new Map<string, HttpHandler>();
  private readonly prefixes: (readonly [string, HttpHandler])[] = [];
  private readonly upgrades: (readonly [string, (upgrade: Upgrade) => void])[] = [];
  private readonly sockets = new Set<Duplex>();
  /** responses and WebSockets in progress */
  private readonly running = new Set<ServerResponse | Socket>();
  private draining = false;
  private readonly stopping = new AbortController();

  constructor(private readonly options: Http1Options) {
    this.server = this.newServer();
    this.withoutUpgrades = this.newServer();
    this.server.on("upgrade", (request: IncomingMessage, socket: Socket, head: Buffer) =>
      this.upgrade(request, socket, head),
    );
  }

  private newServer(): Server {
    const server = handoffServer({ maxHeaderSize: HEADER_BYTES_MAX, keepAliveTimeout: 0 }, (request, response) => {
      this.begun(response);
      if (this.draining) response.setHeader("Connection", "close");
      this.serve(request, response).catch((error: unknown) => {
        this.options.onDefect(error, request.url ?? "");
        if (response.headersSent) response.destroy();
        else errorText(response, 500, "Internal Server Error");
      });
    });
    server.on("clientError", (error: NodeJS.ErrnoException, socket) => {
      const status = error.code === "HPE_HEADER_OVERFLOW" ? "431 Request Header Fields Too Large" : "400 Bad Request";
      if (socket.writable && error.code !== "ERR_HTTP_REQUEST_TIMEOUT")
        socket.end(
          `HTTP/1.1 ${status}\r\nContent-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n${status}`,
        );
      else socket.destroy();
    });
    return server;
  }

  /**
   * Accepts a WebSocket on paths that serve one. Other upgrade offers (such as curl's h2c) are ignored, as in Go's
   * server: the request is parsed again without the offer.
   */
  private upgrade(request: IncomingMessage, socket: Socket, head: Buffer): void {
    const path = (request.url ?? "/").split("?", 1)[0]!.replace(/^\/v3beta\//, "/v3/");
    const host = hostName(request.headers.host ?? "");
    const welcome =
      (isSecure(socket) || allows(this.options.hostWhitelist, host)) && this.refusal(request) === undefined;
    const handler = this.upgrades.find(([prefix]) => path.startsWith(prefix))?.[1];
    if (handler !== undefined && welcome && /^websocket$/i.test(request.headers.upgrade ?? "")) {
      this.begun(socket);
      handler({ request, socket, head, path, signal: this.stopping.signal });
      return;
    }
    const { rawHeaders } = request;
    let text = `${request.method ?? "GET"} ${request.url ?? "/"} HTTP/${request.httpVersion}\r\n`;
    for (let at = 0; at < rawHeaders.length; at += 2)
      if (!/^(?:upgrade|http2-settings)$/i.test(rawHeaders[at]!))
        text += `${rawHeaders[at]!}: ${rawHeaders[at + 1]!}\r\n`;
    socket.unshift(Buffer.concat([Buffer.from(`${text}\r\n`, "latin1"), head]));
    this.withoutUpgrades.emit("connection", socket);
  }

  route(path: string, handler: HttpHandler): void {
    this.exact.set(path, handler);
  }

  /** @param prefix with its slash, "/v3/" */
  routeBelow(prefix: string, handler: HttpHandler): void {
    this.prefixes.push([prefix, handler]);
  }

  /** Serves WebSockets on paths below `prefix`. */
  upgradeBelow(prefix: string, handler: (upgrade: Upgrade) => void): void {
    this.upgrades.push([prefix, handler]);
  }

  /** @param socket a plaintext, TLS or in-memory connection */
  accept(socket: Duplex): void {
    this.sockets.add(socket);
    socket.once("close", () => {
      this.sockets.delete(socket);
      this.endWithLast();
    });
    this.server.emit("connection", socket);
  }

  /** Disables keep-alive. Resolves when all running requests are answered. */
  async drain(): Promise<void> {
    this.draining = true;
    for (const one of this.running) await new Promise((resolve) => one.once("close", resolve));
  }

  private begun(one: ServerResponse | Socket): void {
    this.running.add(one);
    one.once("close", () => this.running.delete(one));
  }

  /** Aborts waiting requests (watches, long polls) and closes all connections. */
  close(): void {
    this.stopping.abort();
    for (const socket of this.sockets) (socket as Duplex & { destroySoon(): void }).destroySoon();
    this.endWithLast();
  }

  /**
   * Closes the servers after the last socket. Earlier, Node.js would truncate responses that are not yet fully sent.
   */
  private endWithLast(): void {
    if (!this.stopping.signal.aborted || this.sockets.size > 0) return;
    this.server.close();
    this.withoutUpgrades.close();
  }

  private async serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const target = request.url ?? "/";
    const mark = target.indexOf("?");
    const rawPath = mark < 0 ? target : target.slice(0, mark);
    let path: string;
    try {
      path = decodeURIComponent(rawPath);
    } catch (error) {
      if (!(error instanceof URIError)) throw error;
      errorText(response, 400, "400 Bad Request");
      return;
    }
    if (path.startsWith("/v3beta/")) path = `/v3/${path.slice("/v3beta/".length)}`;
    const host = hostName(request.headers.host ?? "");
    if (!isSecure(request.socket) && !allows(this.options.hostWhitelist, host)) {
      this.options.onRebinding?.(host);
      errorText(response, 421, misdirected(host));
      return;
    }
    const refusal = this.refusal(request);
    if (refusal !== undefined) {
      errorText(response, 403, refusal);
      return;
    }
    if (
      path.startsWith("/v3/") &&
      verifiedCommonName(request.socket) !== undefined &&
      this.options.refusesCommonNames?.() === true
    ) {
      errorText(
        response,
        400,
        "CommonName of client sending a request against gateway will be ignored and not used as expected",
      );
      return;
    }
    this.allowOrigin(request, response);
    if (request.method === "OPTIONS" && this.options.cors !== undefined) {
      response.setHeader("Content-Length", "0");
      response.end();
      return;
    }
    const clean = cleanPath(path);
    if (clean !== path) {
      redirect(request, response, encodeURI(clean) + (mark < 0 ? "" : target.slice(mark)));
      return;
    }
    const handler = this.exact.get(path) ?? this.prefixes.find(([prefix]) => path.startsWith(prefix))?.[1];
    if (handler === undefined) {
      if (this.prefixes.some(([prefix]) => prefix === `${path}/`))
        redirect(request, response, `${encodeURI(path)}/${mark < 0 ? "" : target.slice(mark)}`);
      else errorText(response, 404, "404 page not found");
      return;
    }
    const gone = new AbortController();
    const abort = (): void => gone.abort();
    response.once("close", abort);
    this.stopping.signal.addEventListener("abort", abort, { once: true });
    try {
      await handler({
        request,
        response,
        path,
        query: new URLSearchParams(mark < 0 ? "" : target.slice(mark + 1)),
        signal: gone.signal,
      });
    } finally {
      this.stopping.signal.removeEventListener("abort", abort);
    }
  }

  private refusal({ headers, socket }: IncomingMessage): string | undefined {
    return this.options.visitors === undefined
      ? undefined
      : refusalOf(headers, this.options.visitors, isSecure(socket));
  }

  private allowOrigin(request: IncomingMessage, response: ServerResponse): void {
    const { cors } = this.options;
    if (cors === undefined) return;
    const origin = allows(cors, "*") ? "*" : request.headers.origin;
    if (origin === undefined || !allows(cors, origin)) return;
    response.setHeader("Access-Control-Allow-Methods", "POST, GET, OPTIONS, PUT, DELETE");
    response.setHeader("Access-Control-Allow-Origin", origin);
    response.setHeader("Access-Control-Allow-Headers", "accept, content-type, authorization");
  }
}

function isSecure(socket: object): boolean {
  return (socket as { readonly encrypted?: boolean }).encrypted === true;
}

/** An empty list allows everything, as "*" does. */
function allows(list: readonly string[], name: string): boolean {
  return list.length === 0 || list.includes("*") || list.includes(name);
}

/** Go's ServeMux redirects paths that contain "//" or ".." to the cleaned path. */
function cleanPath(path: string): string {
  if (!/\/\/|\/\.\.?(?:\/|$)/.test(path) && path.startsWith("/")) return path;
  const names: string[] = [];
  for (const name of path.split("/")) {
    if (name === "" || name === ".") continue;
    if (name === "..") names.pop();
    else names.push(name);
  }
  return `/${names.join("/")}${path.endsWith("/") && names.length > 0 ? "/" : ""}`;
}

function redirect(request: IncomingMessage, response: ServerResponse, location: string): void {
  const withBody = request.method === "GET" || request.method === "HEAD";
  const escaped = location.replace(/[&<>"']/g, (char) => `&#${char.charCodeAt(0)};`);
  const body = withBody ? `<a href="${escaped}">Moved Permanently</a>.\n\n` : "";
  response.statusCode = 301;
  if (withBody) response.setHeader("Content-Type", "text/html; charset=utf-8");
  response.setHeader("Location", location);
  response.setHeader("Content-Length", Buffer.byteLength(body));
  response.end(request.method === "HEAD" ? undefined : body);
}

function hostName(host: string): string {
  return /^(\[[^\]]*\]|[^:]*)(?::\d*)?$/.exec(host)?.[1] ?? host;
}

function misdirected(host: string): string {
  return `
etcd received your request, but the Host header was unrecognized.

To fix this, choose one of the following options:
- Enable TLS, then any HTTPS request will be allowed.
- Add the hostname you want to use to the whitelist in settings.
  - e.g. etcd --host-whitelist ${JSON.stringify(host)}

This requirement has been added to help prevent "DNS Rebinding" attacks (CVE-2018-5702).
`;
}
