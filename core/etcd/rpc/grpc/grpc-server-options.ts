/** Options of the gRPC server, and the format of client addresses. */
import type { Duplex } from "node:stream";
import type { GrpcLimits } from "../service.ts";
import type { KeepaliveLimits } from "./ping-guard.ts";

export interface GrpcServerOptions {
  readonly limits: GrpcLimits;
  readonly keepalive: KeepaliveLimits;
  /** called when a connection violates the protocol; meant for a debug log line */
  readonly onConnectionError?: (error: Error, peer: string) => void;
  /** Called for every header field of every request, for debugging clients. */
  readonly onHeaderField?: (name: string, value: string) => void;
}

/** Accepts one HTTP/1.1 connection, as `Http1Server.accept` does. */
export type HttpAccept = (socket: Duplex) => void;

/** "127.0.0.1:4711"; "@" if the socket has no address, as in Go */
export function peerOf(socket: Duplex): string {
  const { remoteAddress = "", remotePort = 0 } = socket as { remoteAddress?: string; remotePort?: number };
  return remoteAddress === "" ? "@" : `${remoteAddress}:${remotePort}`;
}
