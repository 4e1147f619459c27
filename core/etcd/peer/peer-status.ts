/** Tracks whether a peer is reachable, from the results of streams, POSTs and dials (rafthttp/peer_status.go). */
import type { Clock } from "../../base/platform/clock.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import type { LinkEvent } from "./link-events.ts";
import type { PeerLog } from "./transport.ts";

export class PeerStatus {
  private since: number | undefined;
  /** the server version that the peer last reported, such as "3.6.14"; undefined until it has reported one */
  version: string | undefined;

  constructor(
    private readonly id: bigint,
    private readonly clock: Clock,
    private readonly log: PeerLog | undefined,
    private readonly observe: ((event: LinkEvent) => void) | undefined,
    private readonly onChange: (active: boolean) => void,
  ) {}

  /** When the peer became active, monotonic ms. */
  get activeSince(): number | undefined {
    return this.since;
  }

  activate(): void {
    if (this.since !== undefined) return;
    this.since = this.clock.monotonic();
    this.onChange(true);
    this.log?.("info", "peer became active", { "peer-id": idHex(this.id) });
    this.observe?.({ kind: "active", peer: this.id, reason: "" });
  }

  /** @param source stream or pipeline, @param action dial, read, write, heartbeat, post */
  deactivate(source: string, action: string, reason: string): void {
    const error = `failed to ${action} ${idHex(this.id)} on ${source} (${reason})`;
    if (this.since === undefined) {
      this.log?.("debug", "peer deactivated again", { "peer-id": idHex(this.id), error });
      return;
    }
    this.since = undefined;
    this.onChange(false);
    this.log?.("warn", "peer became inactive (message send to peer failed)", { "peer-id": idHex(this.id), error });
    this.observe?.({ kind: "inactive", peer: this.id, reason: error });
  }
}
