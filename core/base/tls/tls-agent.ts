/**
 * An agent for https URLs that connects through a TlsDialer, which does the verification and produces the error
 * messages.
 */
import type { AgentOptions, ClientRequestArgs } from "node:http";
import type { Duplex } from "node:stream";
import type { TlsDialer } from "./tls-dial.ts";
import { connect, type ConnectOptions } from "../platform/confinement/sockets.ts";
import { PlainAgent } from "../platform/confinement/http.ts";

/** Request options that the agent reads in addition to Node's. */
export interface SecureTarget {
  /** the host in the URL, for which the certificate must be valid */
  readonly verifiedHost?: string;
  readonly handshakeMs?: number;
}

/** As in etcd's transports. A request's own timeout and abort signal have no effect until it has a socket. */
const HANDSHAKE_MS = 10_000;

type Created = (error: Error | null, socket?: Duplex) => void;

export class TlsAgent extends PlainAgent {
  constructor(
    private readonly dialer: TlsDialer,
    options: AgentOptions,
  ) {
    super(options);
  }

  // Node calls this for each new connection; the socket is passed to `created` later
  override createConnection(options: ClientRequestArgs & SecureTarget, created: Created): undefined {
    const raw = connect(options as ConnectOptions);
    const fail = (error: Error): void => {
      raw.destroy();
      created(error);
    };
    raw.once("error", fail);
    raw.once("connect", () => {
      raw.removeListener("error", fail);
      raw.setNoDelay(true);
      // a member that is paused or waiting for a quorum accepts the connection but never responds
      let late: NodeJS.Timeout | undefined = setTimeout(() => {
        late = undefined;
        fail(new Error("net/http: TLS handshake timeout"));
      }, options.handshakeMs ?? HANDSHAKE_MS).unref();
      const inTime: Created = (error, socket) => {
        if (late === undefined) return void socket?.destroy();
        clearTimeout(late);
        created(error, socket);
      };
      this.dialer.handshake(raw, options.verifiedHost ?? options.host ?? "").then(
        (socket) => inTime(null, socket),
        (error: unknown) => inTime(error as Error),
      );
    });
    return undefined;
  }
}
