/** What a carrier is told, and how it calls who is at the other end. */
import type { Duplex } from "node:stream";
import type { CarrierLimits } from "../service.ts";
import type { KeepaliveLimits } from "./ping-guard.ts";

export interface CarrierOptions {
  readonly limits: CarrierLimits;
  readonly keepalive: KeepaliveLimits;
  /** a connection that broke its protocol; worth a line at level debug */
  readonly onConnectionError?: (error: Error, peer: string) => void;
  /** Told of every field of every request's headers, for those who look for a client's mistake. */
  readonly onHeaderField?: (name: string, value: string) => void;
}

/** Takes one HTTP/1.1 connection, such as `Http1Server.accept`. */
export type HttpAccept = (socket: Duplex) => void;

/** "127.0.0.1:4711"; "@" where a socket has no address, as Go says it */
export function peerOf(socket: Duplex): string {
  const { remoteAddress = "", remotePort = 0 } = socket as { remoteAddress?: string; remotePort?: number };
  return remoteAddress === "" ? "@" : `${remoteAddress}:${remotePort}`;
}
