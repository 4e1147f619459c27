/** State and constants shared by the components of one transport. */
import type { Message } from "../../base/proto/gen/raftpb.ts";
import type { LinkShaper } from "./link-faults.ts";
import type { DropReason, LinkEvent } from "./link-events.ts";
import type { PeerMetrics } from "./peer-metrics.ts";
import type { PeerAgents } from "./outgoing-requests.ts";
import type { TransportOptions } from "./transport.ts";

/** etcd's default timeout for one read or write on a stream. */
export const STREAM_TIMEOUT_MS = 5000;
/**
 * Interval between link heartbeats. As in etcd, a third of the local read timeout, assuming that the peer uses the
 * same.
 */
export function linkHeartbeatMs({
  readTimeoutMs = STREAM_TIMEOUT_MS,
}: Pick<TransportOptions, "readTimeoutMs">): number {
  return Math.floor(readTimeoutMs / 3);
}
export const STREAM_QUEUE_MAX = 4096;
export const PIPELINE_QUEUE_MAX = 64;
export const PIPELINE_CONNECTIONS = 4;
export const REDIAL_MS = 100;

export type Channel = "message" | "msgapp" | "pipeline" | "snapshot";

export interface PeerContext {
  readonly options: TransportOptions;
  readonly tally: PeerMetrics;
  readonly agents: PeerAgents;
  /** undefined if no fault was ever set on messages to this peer */
  outgoing(id: bigint): LinkShaper | undefined;
  /** whether the link is cut in either direction */
  isCut(id: bigint): boolean;
  /** Applies faults to a message from the peer: it is delivered now, later or twice, or dropped. */
  shapeIncoming(
    id: bigint,
    message: Message,
    bytes: number,
    deliver: () => void,
    drop: (reason: DropReason) => void,
  ): void;
  /** undefined if there is no listener */
  readonly observe: ((event: LinkEvent) => void) | undefined;
}

/** Reports a dropped message. */
export function noteDrop(
  context: PeerContext,
  message: Message,
  bytes: number,
  channel: Channel,
  reason: DropReason,
): void {
  context.observe?.({ kind: "dropped", message, bytes, channel, reason });
}
