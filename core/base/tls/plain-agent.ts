/** An HTTP agent that connects through system sockets or through a network that the caller provides. */
import type { Agent, AgentOptions, ClientRequestArgs } from "node:http";
import type { Duplex } from "node:stream";
import { PlainAgent } from "../platform/confinement/http.ts";

export interface Destination {
  readonly host: string;
  readonly port: number;
  /** whether to send TCP keepalives, which close the connection if the peer is gone */
  readonly keepAlive: boolean;
}

/** Opens a connection that emits "connect" or "error". A simulated network provides its own. */
export type Connect = (destination: Destination) => Duplex;

class ConnectingAgent extends PlainAgent {
  constructor(
    private readonly connect: Connect,
    private readonly settings: AgentOptions,
  ) {
    super(settings);
  }

  // Node calls this for each new connection
  override createConnection({ host, port }: ClientRequestArgs): Duplex {
    return this.connect({ host: host ?? "", port: Number(port), keepAlive: this.settings.keepAlive === true });
  }
}

/** @param connect defaults to system sockets */
export function plainAgent(options: AgentOptions, connect?: Connect): Agent {
  return connect === undefined ? new PlainAgent(options) : new ConnectingAgent(connect, options);
}
