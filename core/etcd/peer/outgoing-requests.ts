/** Outgoing requests to peers: headers, address resolution, TLS, timeouts and status codes (rafthttp/util.go). */
import type { Agent, ClientRequest, IncomingMessage } from "node:http";
import type { Timer } from "../../base/platform/clock.ts";
import { dialErrorText } from "../../base/tls/dial-errors.ts";
import { plainAgent } from "../../base/tls/plain-agent.ts";
import { refusedRequest } from "../../base/tls/refused-request.ts";
import { type SecureTarget, TlsAgent } from "../../base/tls/tls-agent.ts";
import { TlsDialer } from "../../base/tls/tls-dial.ts";
import { noTls } from "../../base/tls/tls-info.ts";
import { tlsErrorText } from "../../base/tls/tls-errors.ts";
import type { PeerContext } from "./peer-context.ts";
import { CLUSTER_ID_MISMATCH, header, INCOMPATIBLE_VERSION, requestHeaders } from "./peer-headers.ts";
import type { TransportOptions } from "./transport.ts";
import { destination, overSocket } from "../../base/platform/confinement/sockets.ts";
import { request as httpRequest, type RequestOptions } from "../../base/platform/confinement/http.ts";

export type PeerErrorCode =
  | "peer.cut"
  | "peer.refused"
  | "peer.timeout"
  | "peer.removed"
  | "peer.incompatible"
  | "peer.cluster"
  | "peer.status"
  | "peer.stopped"
  | "peer.short";

export class PeerError extends Error {
  override readonly name = "PeerError";
  constructor(
    readonly code: PeerErrorCode,
    message: string,
  ) {
    super(message);
  }
}

export const cannotConnect = (context: PeerContext, peer: bigint): boolean =>
  context.isCut(peer) || context.outgoing(peer)?.blocksConnections === true;

/** What etcd logs if a network drops its packets. */
export const droppedError = ({ host }: URL): PeerError => new PeerError("peer.cut", `dial tcp ${host}: i/o timeout`);

/** Connections to peers, over TLS to https URLs and in plaintext to the others. */
export class PeerAgents {
  /** kept open until the peer closes them; etcd does so after 5 s idle, so a request must handle a stale connection */
  private readonly pooled: Readonly<Record<"secure" | "plain", Agent>>;
  private readonly single: Readonly<Record<"secure" | "plain", Agent>>;

  constructor(options: TransportOptions) {
    const dialer = options.dialer ?? new TlsDialer(noTls, []);
    // Node.js passes localAddress on to the sockets, although its types omit it
    const from = options.localAddress === undefined ? {} : { localAddress: options.localAddress };
    const pool = { keepAlive: true, maxFreeSockets: 8, ...from };
    const once = { keepAlive: false, ...from };
    this.pooled = { secure: new TlsAgent(dialer, pool), plain: plainAgent(pool, options.connect) };
    this.single = { secure: new TlsAgent(dialer, once), plain: plainAgent(once, options.connect) };
  }

  /** @param pooled false: a dedicated connection, closed afterward */
  of(secure: boolean, pooled: boolean): Agent {
    return (pooled ? this.pooled : this.single)[secure ? "secure" : "plain"];
  }

  destroy(): void {
    for (const { secure, plain } of [this.pooled, this.single]) {
      secure.destroy();
      plain.destroy();
    }
  }
}

/** The message of a request error, in Go's wording for TLS errors and failed connections. */
export function requestErrorText(error: Error & { readonly address?: string; readonly port?: number }): string {
  const { address, port } = error;
  if (address !== undefined && port !== undefined) return dialErrorText(error, `${address}:${port}`);
  return tlsErrorText(error) ?? error.message;
}

/**
 * Starts a request, which the caller must `end`. The address is resolved on every call.
 * @param pooled false: a dedicated connection, closed afterward
 */
export function openRequest(
  context: PeerContext,
  url: URL,
  method: "GET" | "POST",
  path: string,
  headers: Record<string, string>,
  pooled: boolean,
): ClientRequest {
  const { options } = context;
  const refusal = options.addressBook.stored?.refusal(url.href.replace(/\/$/, ""));
  if (refusal !== undefined) return refusedRequest(new PeerError("peer.refused", refusal));
  const secure = url.protocol === "https:" || url.protocol === "unixs:";
  const written = { host: bareHost(url), port: Number(url.port || (secure ? 443 : 80)) };
  let place: RequestOptions = destination(options.addressBook, written);
  try {
    if (url.protocol.startsWith("unix")) place = overSocket(`${url.host}${url.pathname}`, options.addressBook);
  } catch (error) {
    return refusedRequest(new PeerError("peer.refused", (error as Error).message));
  }
  const target: RequestOptions & SecureTarget = {
    method,
    path,
    ...place,
    headers: { Host: url.host, ...requestHeaders(options), ...headers },
    agent: context.agents.of(secure, pooled),
    verifiedHost: written.host,
  };
  const request = httpRequest(target);
  limitDial(context, request);
  return request;
}

const bareHost = (url: URL): string => url.hostname.replace(/^\[|\]$/g, "");

/** Applies the dial timeout. Reads and writes have their own timeouts. */
function limitDial(context: PeerContext, request: ClientRequest): void {
  const limitMs = context.options.dialTimeoutMs ?? 2000;
  let timer: Timer | undefined = context.options.clock.after(limitMs, () =>
    request.destroy(new PeerError("peer.timeout", "dial tcp: i/o timeout")),
  );
  const stop = (): void => {
    timer?.cancel();
    timer = undefined;
  };
  request.once("socket", (socket) => {
    if (socket.connecting) socket.once("connect", stop);
    else stop();
  });
  request.once("close", stop);
}

export interface PostResponse {
  readonly status: number;
  readonly statusText: string;
  /** of the peer, in hexadecimal; "" if it sent none */
  readonly clusterId: string;
  readonly body: string;
}

/** Reads a whole response. @param limit body bytes to keep */
export function readResponse(response: IncomingMessage, limit = 64 * 1024): Promise<PostResponse> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let bytes = 0;
    response.on("data", (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes <= limit) chunks.push(chunk);
    });
    response.once("end", () =>
      resolve({
        status: response.statusCode ?? 0,
        statusText: response.statusMessage ?? "",
        clusterId: header(response.headers, "x-etcd-cluster-id") ?? "",
        body: Buffer.concat(chunks).toString("utf8"),
      }),
    );
    response.once("error", reject);
    response.once("close", () => reject(new PeerError("peer.short", "unexpected EOF")));
  });
}

/** @throws PeerError unless the POST was accepted. 403 means that this member was removed. */
export function checkPostResponse(answer: PostResponse, url: URL, path: string): void {
  if (answer.status === 204) return;
  if (answer.status === 403) throw new PeerError("peer.removed", REMOVED_TEXT);
  if (answer.status === 412) throw preconditionError(answer.body);
  throw new PeerError(
    "peer.status",
    `unexpected http status ${answer.statusText} while posting to "${url.origin}${path}"`,
  );
}

export const REMOVED_TEXT = "the member has been permanently removed from the cluster";

export function preconditionError(body: string): PeerError {
  const text = body.replace(/\n$/, "");
  if (text === INCOMPATIBLE_VERSION) return new PeerError("peer.incompatible", INCOMPATIBLE_VERSION);
  if (text === CLUSTER_ID_MISMATCH) return new PeerError("peer.cluster", CLUSTER_ID_MISMATCH);
  return new PeerError("peer.status", `unhandled error ${JSON.stringify(body)} when precondition failed`);
}
