/**
 * Passes non-gRPC HTTP/2 requests to the same port's HTTP/1.1 server over an in-memory connection. Over TLS, etcd
 * serves its gateway, health checks and metrics with both protocols (server/embed/serve.go, grpcHandlerFunc).
 */
import type { ClientRequest, IncomingMessage } from "node:http";
import { Duplex } from "node:stream";
import { request as httpRequest } from "../../../base/platform/confinement/http.ts";
import type { HttpAccept } from "./grpc-server-options.ts";

export interface BridgedRequest {
  readonly method: string;
  readonly path: string;
  /** the request's host; "" if it has none */
  readonly authority: string;
  /** without pseudo-header fields */
  readonly headers: readonly (readonly [name: string, value: string])[];
  readonly peer: string;
}

/** Headers of HTTP/1.1 that HTTP/2 does not have. */
const CONNECTION_HEADERS: ReadonlySet<string> = new Set([
  "connection",
  "keep-alive",
  "proxy-connection",
  "transfer-encoding",
  "upgrade",
]);

/** One end of an in-memory connection, with backpressure. */
class MemorySocket extends Duplex {
  private other: MemorySocket | undefined;
  private taken: (() => void) | undefined;
  readonly remoteAddress: string;
  readonly remotePort: number;
  /** as on a TLS socket of Node.js; only TLS connections are bridged */
  readonly encrypted = true;

  constructor(peer: string) {
    super();
    const colon = peer.lastIndexOf(":");
    this.remoteAddress = colon < 0 ? peer : peer.slice(0, colon);
    this.remotePort = colon < 0 ? 0 : Number(peer.slice(colon + 1));
  }

  static pair(peer: string): [MemorySocket, MemorySocket] {
    const [one, two] = [new MemorySocket(peer), new MemorySocket(peer)];
    one.other = two;
    two.other = one;
    return [one, two];
  }

  override _read(): void {
    const taken = this.taken;
    this.taken = undefined;
    taken?.();
  }

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    const other = this.other!;
    // copy, because the reader may keep the chunk and the writer may reuse it
    if (other.push(Buffer.from(chunk))) done();
    else other.taken = done;
  }

  override _final(done: () => void): void {
    this.other!.push(null);
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    const other = this.other!;
    if (!other.destroyed) setImmediate(() => other.destroy());
    done(error);
  }

  // socket methods that node:http calls
  setTimeout(): this {
    return this;
  }
  setNoDelay(): this {
    return this;
  }
  setKeepAlive(): this {
    return this;
  }
  ref(): this {
    return this;
  }
  unref(): this {
    return this;
  }
  destroySoon(): void {
    if (this.writableFinished) this.destroy();
    else {
      this.once("finish", () => this.destroy());
      this.end();
    }
  }
}

/**
 * Starts the request; the caller writes the body to the returned object. `answered` receives the response, and `failed`
 * any error.
 */
export function bridge(
  accept: HttpAccept,
  from: BridgedRequest,
  answered: (response: IncomingMessage) => void,
  failed: (error: Error) => void,
): ClientRequest {
  const [near, far] = MemorySocket.pair(from.peer);
  near.on("error", failed);
  accept(far);
  const headers: Record<string, string | string[]> = { host: from.authority };
  for (const [name, value] of from.headers) {
    const known = headers[name];
    headers[name] =
      known === undefined || name === "host" ? value : Array.isArray(known) ? [...known, value] : [known, value];
  }
  const request = httpRequest({
    createConnection: () => near,
    method: from.method,
    path: from.path,
    headers,
    setHost: false,
  });
  request.once("response", answered);
  request.on("error", failed);
  return request;
}

/** The response's headers for HTTP/2, as alternating names and values. */
export function bridgedHeaders(response: IncomingMessage): string[] {
  const pairs: string[] = [];
  for (const [name, value] of Object.entries(response.headers)) {
    if (CONNECTION_HEADERS.has(name) || value === undefined) continue;
    for (const one of Array.isArray(value) ? value : [value]) pairs.push(name, one);
  }
  return pairs;
}
