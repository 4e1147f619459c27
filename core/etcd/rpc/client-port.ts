/**
 * Serves HTTP/2 and HTTP/1.1 on one port, in plaintext, over TLS, or both. Node.js has no such server, so the protocol
 * is detected from the first bytes. A TLS handshake goes to the `TlsGate`, and detection is repeated on the decrypted
 * stream. Anything else is compared with the HTTP/2 preface ("PRI * HTTP/2.0"). The bytes are then pushed back and the
 * socket is passed to the matching server.
 */
import { createServer, type Server, type Socket } from "node:net";
import { TLSSocket } from "node:tls";
import { openToLab } from "../../base/platform/confinement/sockets.ts";
import type { AddressBook } from "../../base/platform/address-book.ts";
import type { TlsAcceptor } from "../../base/tls/tls-acceptor.ts";
import { PREFACE } from "../../base/h2/protocol.ts";

/** Idle connections never time out, but TCP keepalive probes start after this long, ms (etcd's value). */
const KEEPALIVE_MS = 30_000;

interface PortHandlers {
  http2(socket: Socket): void;
  http1(socket: Socket): void;
}

/** First byte of a TLS connection: a handshake record. */
const TLS_HANDSHAKE = 0x16;

interface PortSecurity {
  /** plaintext is accepted */
  readonly plain: boolean;
  /** creates the TLS gate, which calls `accepted` after each successful handshake; absent: TLS is not accepted */
  readonly gate?: (accepted: (socket: Socket) => void) => TlsAcceptor;
  /** the port is bound, but connections wait until `release` */
  readonly held?: boolean;
}

/** Limit on connections waiting for `release`, the size of a listen backlog. */
const HELD_MAX = 512;

export class ClientPort {
  private readonly server: Server;
  private readonly undecided = new Set<Socket>();
  private readonly gate: TlsAcceptor | undefined;
  /** undefined: connections are served immediately */
  private held: Set<Socket> | undefined;

  /** @throws TlsError if the TLS gate cannot be created */
  constructor(
    private readonly handlers: PortHandlers,
    private readonly security: PortSecurity = { plain: true },
  ) {
    this.gate = security.gate?.((socket) => this.detectProtocol(socket));
    if (security.held === true) this.held = new Set();
    this.server = createServer({ noDelay: true, keepAlive: true, keepAliveInitialDelay: KEEPALIVE_MS }, (socket) => {
      if (this.held === undefined) this.begin(socket);
      else this.hold(socket, this.held);
    });
  }

  /** Serves the waiting connections, and from now on new ones immediately. */
  release(): void {
    const waiting = this.held;
    this.held = undefined;
    for (const socket of waiting ?? []) {
      socket.removeAllListeners("error");
      if (!socket.destroyed) this.begin(socket);
    }
  }

  /** @throws the system's error, such as EADDRINUSE */
  listen(
    target: { readonly host?: string; readonly port: number; readonly reusePort?: boolean } | { readonly path: string },
    book: AddressBook,
  ): Promise<void> {
    return new Promise((resolve, reject) => {
      this.server.once("error", reject);
      openToLab(this.server, book).listen(target, () => {
        this.server.removeListener("error", reject);
        resolve();
      });
    });
  }

  /** Limits concurrent connections; further ones are closed immediately. */
  admit(connections: number): void {
    this.server.maxConnections = connections;
  }

  /** The bound port, which the system assigns if 0 was requested. */
  get port(): number {
    const address = this.server.address();
    return address !== null && typeof address === "object" ? address.port : 0;
  }

  /** Stops accepting connections. Those already passed on are closed by their servers. */
  close(): Promise<void> {
    for (const socket of this.undecided) socket.destroy();
    for (const socket of this.held ?? []) socket.destroy();
    this.gate?.close();
    // not awaited: the close event waits for all connections, including those that other servers now own
    this.server.close();
    return new Promise((resolve) => setImmediate(resolve));
  }

  private begin(socket: Socket): void {
    if (this.security.plain || this.gate === undefined) this.detectProtocol(socket);
    else this.gate.accept(socket);
  }

  private hold(socket: Socket, waiting: Set<Socket>): void {
    if (waiting.size >= HELD_MAX) {
      socket.destroy();
      return;
    }
    waiting.add(socket);
    socket.on("error", () => socket.destroy());
    socket.once("close", () => waiting.delete(socket));
  }

  private detectProtocol(socket: Socket): void {
    this.undecided.add(socket);
    const giveUp = (): void => {
      socket.destroy();
    };
    let seen: Buffer | undefined;
    const forget = (): void => {
      this.undecided.delete(socket);
      socket.removeListener("readable", inspect);
      socket.removeListener("error", giveUp);
      socket.removeListener("close", forget);
    };
    const handOn = (bytes: Buffer, take: (socket: Socket) => void): void => {
      forget();
      socket.unshift(bytes);
      take(socket);
    };
    const inspect = (): void => {
      const chunk = socket.read() as Buffer | null;
      if (chunk === null) return;
      const { gate } = this;
      if (seen === undefined && chunk[0] === TLS_HANDSHAKE && gate !== undefined && !(socket instanceof TLSSocket)) {
        handOn(chunk, (raw) => gate.accept(raw));
        return;
      }
      seen = seen === undefined ? chunk : Buffer.concat([seen, chunk]);
      if (socket instanceof TLSSocket && socket.alpnProtocol === "h2") {
        handOn(seen, this.handlers.http2);
        return;
      }
      const known = Math.min(seen.length, PREFACE.length);
      if (seen.compare(PREFACE, 0, known, 0, known) === 0) {
        if (known === PREFACE.length) handOn(seen, this.handlers.http2);
        return;
      }
      // over TLS, Go's server answers anything with 400; in plaintext, cmux passes on only HTTP/1
      const speaks = socket instanceof TLSSocket ? true : speaksHttp1(seen);
      if (speaks === true) handOn(seen, this.handlers.http1);
      else if (speaks === false) socket.destroy();
    };
    socket.on("readable", inspect);
    socket.on("error", giveUp);
    socket.on("close", forget);
  }
}

/** A longer first line is not treated as HTTP/1. */
const REQUEST_LINE_BYTES_MAX = 4096;

/** Whether the bytes start with an HTTP/1 request line; undefined if more bytes are needed. */
function speaksHttp1(bytes: Buffer): boolean | undefined {
  const end = bytes.indexOf(10);
  if (end < 0) return bytes.length < REQUEST_LINE_BYTES_MAX ? undefined : false;
  return end < REQUEST_LINE_BYTES_MAX && /^[^ ]* [^ ]* HTTP\/1\.\d\r?$/.test(bytes.toString("latin1", 0, end));
}
