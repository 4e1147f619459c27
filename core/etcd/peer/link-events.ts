/**
 * Events about single messages and links, which the transport emits for the lab's telemetry. Plain data, created only
 * if there is a listener.
 */
import type { Message } from "../../base/proto/gen/raftpb.ts";

export type DropReason = "cut" | "loss" | "buffer full" | "unreachable" | "removed" | "unknown peer" | "stopped";

export type LinkEvent =
  | {
      /** sent: written to the socket; received: passed to Raft; dropped: see `reason` */
      readonly kind: "sent" | "received" | "dropped";
      readonly message: Message;
      /** encoded bytes of the message itself */
      readonly bytes: number;
      readonly channel: "message" | "msgapp" | "pipeline" | "snapshot";
      readonly reason?: DropReason;
    }
  | { readonly kind: "active" | "inactive"; readonly peer: bigint; readonly reason: string };
