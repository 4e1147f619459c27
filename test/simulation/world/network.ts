/**
 * The network between simulated hosts. Connections are streams, as in TCP: data on a cut link arrives late and in
 * order, or never if one side closes first. A host that loses power does not respond; if only its process dies, its
 * connections are reset. Loss, duplication and reordering of single messages are injected by the members themselves
 * (core/etcd/peer/link-faults.ts).
 */
import type { Random } from "../../../core/base/platform/random.ts";
import { SimulatedSocket, type Wire } from "./socket.ts";
import type { Timeline } from "./timeline.ts";

/** A process that listens on a host. */
export interface Listener {
  accept(socket: SimulatedSocket): void;
}

/** bytes in flight on one connection before the sender blocks: the socket buffer */
const windowBytes = 1 << 20;
/** after a link is healed, TCP retransmits at a random time within this bound */
const RETRY_MS = 400;

/** time until TCP keepalive detects a dead peer: one second of silence, then ten probes */
const PROBING_MS = 11_000;

interface End {
  readonly host: string;
  /** the host at the other end */
  readonly other: string;
  readonly socket: SimulatedSocket;
  /** when the last data sent to this end arrives */
  arrival: number;
  readonly keepAlive: boolean;
  /** deliveries that wait for the link to be healed, in order */
  readonly held: (() => void)[];
}

export class Network {
  /** mean one-way latency, ms */
  latencyMs = 1;
  private readonly listeners = new Map<string, Listener>();
  private readonly powerless = new Set<string>();
  private readonly cuts = new Set<string>();
  private readonly ends = new Set<End>();

  constructor(
    private readonly timeline: Timeline,
    private readonly random: Random,
    /** called for every delivery, for the digest of the run */
    private readonly arrived: (from: string, to: string, bytes: number) => void,
  ) {}

  listen(host: string, listener: Listener): void {
    this.listeners.set(host, listener);
    this.powerless.delete(host);
  }

  /** The process on `host` has stopped. @param silently the host lost power, so its peers are not notified */
  hangUp(host: string, silently: boolean): void {
    this.listeners.delete(host);
    if (silently) this.powerless.add(host);
    for (const end of [...this.ends]) {
      if (silently && end.other === host && end.keepAlive)
        this.timeline.after(PROBING_MS, () =>
          end.socket.destroy(Object.assign(new Error("read ETIMEDOUT"), { code: "ETIMEDOUT" })),
        );
      if (end.host !== host) continue;
      if (silently) end.socket.wire = undefined;
      end.socket.on("error", () => undefined);
      end.socket.destroy();
    }
  }

  /** Cuts one direction. */
  cut(from: string, to: string): void {
    this.cuts.add(`${from}>${to}`);
  }

  heal(): void {
    this.cuts.clear();
    for (const end of this.ends)
      if (end.held.length > 0) this.timeline.after(this.random.below(RETRY_MS), () => this.release(end));
  }

  isCut(from: string, to: string): boolean {
    return this.cuts.has(`${from}>${to}`);
  }

  /** Opens a connection. The socket emits "connect" once the other side has accepted it. */
  connect(from: string, to: string, keepAlive: boolean): SimulatedSocket {
    const socket = new SimulatedSocket();
    const here: End = { host: from, other: to, socket, arrival: 0, keepAlive, held: [] };
    this.ends.add(here);
    socket.once("close", () => this.ends.delete(here));
    this.timeline.after(this.delay(), () => {
      if (socket.destroyed || this.isCut(from, to) || this.isCut(to, from) || this.powerless.has(to)) return;
      const listener = this.listeners.get(to);
      if (listener === undefined) {
        this.timeline.after(this.delay(), () =>
          socket.destroy(Object.assign(new Error(`connect ECONNREFUSED ${to}`), { code: "ECONNREFUSED" })),
        );
        return;
      }
      const accepted = new SimulatedSocket();
      const there: End = { host: to, other: from, socket: accepted, arrival: 0, keepAlive: false, held: [] };
      this.ends.add(there);
      accepted.once("close", () => this.ends.delete(there));
      accepted.connected(this.wire(there, here));
      listener.accept(accepted);
      this.timeline.after(this.delay(), () => {
        if (!socket.destroyed) socket.connected(this.wire(here, there));
      });
    });
    return socket;
  }

  private delay(): number {
    return this.latencyMs * (0.5 + this.random.float());
  }

  /** From one end to the other. */
  private wire(from: End, to: End): Wire {
    let underWay = 0;
    const send = (arrive: () => void): void => {
      to.arrival = Math.max(to.arrival, this.timeline.now + this.delay());
      this.timeline.after(to.arrival - this.timeline.now, () => this.deliver(to, arrive));
    };
    return {
      carry: (chunk, taken) => {
        underWay += chunk.length;
        const waits = underWay > windowBytes;
        send(() => {
          underWay -= chunk.length;
          if (waits) taken();
          // a process that has stopped or restarted does not know this connection
          if (to.socket.destroyed) from.socket.destroy(hungUp());
          else {
            this.arrived(from.host, to.host, chunk.length);
            to.socket.push(chunk);
          }
        });
        if (!waits) taken();
      },
      finish: () => send(() => to.socket.push(null)),
      reset: () => send(() => to.socket.destroy(to.socket.readableEnded ? undefined : hungUp())),
    };
  }

  private deliver(to: End, arrive: () => void): void {
    if (to.held.length > 0 || this.isCut(to.other, to.host)) to.held.push(arrive);
    else if (!this.powerless.has(to.host)) arrive();
  }

  private release(to: End): void {
    while (to.held.length > 0 && !this.isCut(to.other, to.host)) to.held.shift()!();
  }
}

const hungUp = (): Error => Object.assign(new Error("read ECONNRESET"), { code: "ECONNRESET" });
