/**
 * Server-side keepalive, following grpc-go's policy as etcd configures it. A client that pings too often is sent GOAWAY
 * ENHANCE_YOUR_CALM "too_many_pings". An idle connection is pinged, and closed if it does not answer.
 */

export interface KeepaliveLimits {
  /** minimum interval between a client's pings, ms (etcd: grpc-keepalive-min-time, 5 s) */
  readonly minTimeMs: number;
  /** ping an idle connection after this long, ms (grpc-keepalive-interval, 2 h); 0 = never */
  readonly intervalMs: number;
  /** close it if the ping is unanswered for this long, ms (grpc-keepalive-timeout, 20 s) */
  readonly timeoutMs: number;
}

/** The monitored connection. */
export interface KeepaliveConnection {
  readonly openStreams: number;
  /** whether headers or data were sent since the last call */
  spokeSince(): boolean;
  ping(): void;
  /** sends GOAWAY ENHANCE_YOUR_CALM "too_many_pings" and closes the connection */
  refuse(): void;
  /** destroys an unresponsive connection */
  abandon(): void;
}

/** Early pings tolerated before the connection is closed. */
const STRIKES_MAX = 2;
/** The minimum interval between pings from a client without an open stream, in ms. */
const IDLE_PING_MS = 2 * 3_600_000;
/** The longest delay that setTimeout accepts, ms. */
const TIMER_MAX_MS = 2_147_483_647;

export class PingGuard {
  private lastPingAt = -Infinity;
  private strikes = 0;
  private lastHeardAt = performance.now();
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly limits: KeepaliveLimits,
    private readonly connection: KeepaliveConnection,
  ) {
    if (limits.intervalMs > 0) this.wait(limits.intervalMs, () => this.check());
  }

  /** Records that data was read at this monotonic time. */
  heard(nowMs: number): void {
    this.lastHeardAt = nowMs;
  }

  /** Handles a ping from the client. */
  pinged(): void {
    const now = performance.now();
    this.lastHeardAt = now;
    const allowed = this.connection.openStreams > 0 ? this.limits.minTimeMs : IDLE_PING_MS;
    // a ping does not count as early if data was sent to the client since the last one
    if (this.connection.spokeSince()) this.strikes = 0;
    else if (this.lastPingAt + allowed > now) this.strikes++;
    this.lastPingAt = now;
    if (this.strikes > STRIKES_MAX) this.connection.refuse();
  }

  close(): void {
    clearTimeout(this.timer);
  }

  private check(): void {
    const silent = performance.now() - this.lastHeardAt;
    if (silent < this.limits.intervalMs) {
      this.wait(this.limits.intervalMs - silent, () => this.check());
      return;
    }
    const askedAt = performance.now();
    this.connection.ping();
    this.wait(this.limits.timeoutMs, () => {
      if (this.lastHeardAt < askedAt) this.connection.abandon();
      else this.check();
    });
  }

  private wait(ms: number, then: () => void): void {
    this.timer = setTimeout(then, Math.min(ms, TIMER_MAX_MS));
    this.timer.unref();
  }
}
