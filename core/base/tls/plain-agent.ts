/** node:http's connections to http URLs, over the system's sockets or over a network of the caller's. */
import { Agent, type AgentOptions, type ClientRequestArgs } from "node:http";
import type { Duplex } from "node:stream";

export interface Destination {
  readonly host: string;
  readonly port: number;
  /** whether the system is to ask now and then if the other side is still there, which ends the connection when it is not */
  readonly keepAlive: boolean;
}

/** Opens a connection; it says "connect" when it is there, or "error". A simulated network gives its own. */
export type Connect = (destination: Destination) => Duplex;

class ConnectingAgent extends Agent {
  constructor(
    private readonly connect: Connect,
    private readonly settings: AgentOptions,
  ) {
    super(settings);
  }

  // called by node for each connection of its own
  override createConnection({ host, port }: ClientRequestArgs): Duplex {
    return this.connect({ host: host ?? "", port: Number(port), keepAlive: this.settings.keepAlive === true });
  }
}

/** @param connect absent: the system's */
export function plainAgent(options: AgentOptions, connect?: Connect): Agent {
  return connect === undefined ? new Agent(options) : new ConnectingAgent(connect, options);
}
