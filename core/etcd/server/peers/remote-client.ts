/**
 * HTTP client for peer endpoints such as /members, /version and /leases (etcd server/etcdserver/cluster_util.go).
 * Bodies are bounded, redirects are not followed, and every request has a deadline.
 */
import type { Agent } from "node:http";
import type { AddressBook } from "../../../base/platform/address-book.ts";
import type { Clock } from "../../../base/platform/clock.ts";
import { type Connect, plainAgent } from "../../../base/tls/plain-agent.ts";
import { type SecureTarget, TlsAgent } from "../../../base/tls/tls-agent.ts";
import { TlsDialer } from "../../../base/tls/tls-dial.ts";
import { noTls } from "../../../base/tls/tls-info.ts";
import { tlsErrorText } from "../../../base/tls/tls-errors.ts";
import { destination, overSocket } from "../../../base/platform/confinement/sockets.ts";
import { request as httpRequest, type RequestOptions } from "../../../base/platform/confinement/http.ts";

export interface RemoteResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly body: Buffer;
}

/** The request failed: the connection was refused, timed out or was closed. */
export class RemoteError extends Error {
  override readonly name = "RemoteError";
  readonly code = "server.remote";
}

class StaleConnection extends Error {
  override readonly name = "StaleConnection";
}

export interface RemoteRequest {
  readonly method?: "GET" | "POST";
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Buffer;
  readonly timeoutMs: number;
  /** closes the connection, which tells the peer that the request is canceled */
  readonly signal?: AbortSignal;
}

const BODY_MAX = 8 * 1024 * 1024;

export interface RemoteParts {
  readonly addressBook: AddressBook;
  readonly clock: Clock;
  /** for https URLs; absent: the system's CAs and no client certificate */
  readonly dialer?: TlsDialer | undefined;
  /** source address; absent: chosen by the system */
  readonly localAddress?: string | undefined;
  /** for http URLs; absent: the system's sockets */
  readonly connect?: Connect | undefined;
}

export class RemoteClient {
  /**
   * Connections are reused, because lease renewals are frequent. Idle ones are closed before Go's five-second timeout.
   */
  private readonly plain: Agent;
  private readonly secure: Agent;

  constructor(private readonly parts: RemoteParts) {
    const { dialer = new TlsDialer(noTls, []), localAddress, connect } = parts;
    // Node.js passes localAddress on to the sockets, although its types omit it
    const pool = {
      keepAlive: true,
      maxFreeSockets: 4,
      timeout: 4000,
      ...(localAddress === undefined ? {} : { localAddress }),
    };
    this.plain = plainAgent(pool, connect);
    this.secure = new TlsAgent(dialer, pool);
  }

  /**
   * @param url a peer URL, "http://host:port"
   * @throws RemoteError
   */
  async fetch(url: string, path: string, options: RemoteRequest): Promise<RemoteResponse> {
    const refusal = this.parts.addressBook.stored?.refusal(url);
    if (refusal !== undefined) throw new RemoteError(refusal);
    const target = new URL(path, url);
    const secure = target.protocol === "https:" || target.protocol === "unixs:";
    const unix = target.protocol.startsWith("unix");
    const port = target.port === "" ? (secure ? 443 : 80) : Number(target.port);
    const host = target.hostname.replace(/^\[(.*)\]$/, "$1");
    const address = destination(this.parts.addressBook, { host, port });
    const headers: Record<string, string> = { host: target.host, ...options.headers };
    if (options.body !== undefined) headers["content-length"] = String(options.body.length);
    const send = (): Promise<RemoteResponse> =>
      this.send(
        {
          ...(unix ? overSocket(target.host, this.parts.addressBook) : address),
          path: target.pathname + target.search,
          headers,
          agent: secure ? this.secure : this.plain,
          verifiedHost: host,
        },
        options,
      );
    try {
      return await send().catch((error: unknown) => {
        // the peer closed the idle connection just as it was reused
        if (error instanceof StaleConnection) return send();
        throw error;
      });
    } catch (error) {
      const verb = options.method === "POST" ? "Post" : "Get";
      throw new RemoteError(
        `${verb} "${url}${path}": ${tlsErrorText(error as Error) ?? dialErrorText(error as NodeJS.ErrnoException, target.host)}`,
        {
          cause: error,
        },
      );
    }
  }

  private send(target: RequestOptions & SecureTarget, options: RemoteRequest): Promise<RemoteResponse> {
    return new Promise((resolve, reject) => {
      const call = httpRequest({ ...target, method: options.method ?? "GET", signal: options.signal }, (response) => {
        const chunks: Buffer[] = [];
        let size = 0;
        response.on("data", (chunk: Buffer) => {
          size += chunk.length;
          if (size > BODY_MAX) call.destroy(new Error("response is too large"));
          else chunks.push(chunk);
        });
        response.on("error", reject);
        response.on("end", () =>
          resolve({ status: response.statusCode ?? 0, headers: response.headers, body: Buffer.concat(chunks) }),
        );
      });
      const timer = this.parts.clock.after(options.timeoutMs, () => call.destroy(new Error("request timed out")));
      call.on("error", (error: NodeJS.ErrnoException) =>
        reject(
          call.reusedSocket && error.code === "ECONNRESET"
            ? new StaleConnection(error.message, { cause: error })
            : error,
        ),
      );
      call.on("close", () => timer.cancel());
      call.end(options.body);
    });
  }

  close(): void {
    this.plain.destroy();
    this.secure.destroy();
  }
}

/** Formats a network error as Go's HTTP client does, because users search for these messages. */
function dialErrorText(error: NodeJS.ErrnoException, host: string): string {
  switch (error.code) {
    case "ECONNREFUSED":
      return `dial tcp ${host}: connect: connection refused`;
    case "EHOSTUNREACH":
      return `dial tcp ${host}: connect: no route to host`;
    case "ECONNRESET":
      return error.message === "socket hang up" ? "EOF" : `read tcp ${host}: read: connection reset by peer`;
    case "ENOTFOUND":
    case "EAI_AGAIN":
      return `dial tcp: lookup ${host.replace(/:\d*$/, "")}: no such host`;
    default:
      return error.message;
  }
}
