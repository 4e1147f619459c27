/** `node:http` and `node:https`, with every connection opened by `sockets.ts`. */
import http from "node:http";
import https from "node:https";
import type { Duplex } from "node:stream";
import type { TLSSocket } from "node:tls";
import { type ConnectOptions, connect, connectTls, type TlsOptions, type WithBook } from "./sockets.ts";

/** Node passes the options of a request, and with them its address book, to `createConnection`. */
export class PlainAgent extends http.Agent {
  override createConnection(
    options: http.ClientRequestArgs,
    _created: (error: Error | null, socket?: Duplex) => void,
  ): Duplex | undefined {
    return connect(options as ConnectOptions);
  }
}

export class SecureAgent extends https.Agent {
  override createConnection(options: https.RequestOptions): TLSSocket {
    return connectTls(options as TlsOptions);
  }
}

export type RequestOptions = Omit<https.RequestOptions, "agent"> & { readonly agent?: http.Agent } & (
    | WithBook
    | { readonly socketPath: string }
    | { readonly createConnection: () => Duplex }
  );

/** Uses TLS if the agent is a `SecureAgent`. Without an agent, the request has a plain connection of its own. */
export function request(
  options: RequestOptions,
  onResponse?: (response: http.IncomingMessage) => void,
): http.ClientRequest {
  const agent = options.agent ?? (options.createConnection === undefined ? new PlainAgent() : undefined);
  return (agent instanceof https.Agent ? https : http).request({ ...options, agent }, onResponse);
}
