/**
 * A client's HTTP/2 connection: runs the state machine of `core/base/h2` on a socket, with keepalive pings and a queue
 * for calls above the stream limit.
 */
import type { Duplex } from "node:stream";
import { Connection, type ConnectionEvents } from "../../base/h2/connection.ts";
import type { Pairs } from "../../base/h2/hpack-encoder.ts";
import type { Http2ConnectionError } from "../../base/h2/protocol.ts";
import { type LinkEvents, SocketLink } from "../../base/h2/socket-link.ts";
import type { Stream, StreamHandler } from "../../base/h2/stream.ts";

/**
 * The receive window of one stream; the connection's is eight times as large. With a smaller one, the sender and
 * receiver of a snapshot keep waiting for each other.
 */
const STREAM_WINDOW_BYTES = 4 << 20;
/** grpc-go's default limit for response headers. */
const HEADER_LIST_BYTES_MAX = 64 * 1024;
/** The maximum number of calls waiting for a free stream. */
const WAITING_MAX = 100_000;
const PING = Buffer.alloc(8);

export interface SessionEvents {
  /** The server's SETTINGS frame arrived, so the peer is an HTTP/2 server. */
  onReady(): void;
  /** The connection accepts no new calls; active ones may continue. */
  onDraining(): void;
  /** The connection closed or could not be established. Called once. */
  onEnd(error: Error): void;
}

export interface Keepalive {
  /** ping interval, ms; 0 = never */
  readonly timeMs: number;
  /** close the connection if a ping is unanswered for this long, ms */
  readonly timeoutMs: number;
  /** also ping while no stream is open, which servers may treat as abuse */
  readonly withoutCalls: boolean;
}

export class Http2Session implements ConnectionEvents, LinkEvents {
  private readonly machine: Connection;
  private readonly link: SocketLink;
  private readonly waiting: ((open: boolean) => void)[] = [];
  private interval: NodeJS.Timeout | undefined;
  private overdue: NodeJS.Timeout | undefined;
  private ready = false;
  private ended = false;
  private fault: Http2ConnectionError | undefined;

  constructor(
    private readonly socket: Duplex,
    private readonly keepalive: Keepalive,
    private readonly events: SessionEvents,
  ) {
    this.machine = new Connection(
      "client",
      {
        streamsMax: 0,
        reportStreamsMax: false,
        streamWindowBytes: STREAM_WINDOW_BYTES,
        connectionWindowBytes: 8 * STREAM_WINDOW_BYTES,
        headerListBytesMax: HEADER_LIST_BYTES_MAX,
      },
      this,
    );
    this.link = new SocketLink(socket, this.machine, this);
    this.link.flush();
  }

  /** Whether new calls may start. */
  get usable(): boolean {
    return !this.ended && !this.machine.exhausted;
  }

  /** Whether the connection is closed, so that stream resets come from the disconnect and not from the server. */
  get lost(): boolean {
    return this.machine.ended;
  }

  /**
   * Opens a stream. Returns undefined if the stream limit is reached (wait with `waitForStream`) or the session is
   * unusable.
   */
  open(fields: Pairs, changing: Pairs, handler: StreamHandler): Stream | undefined {
    const stream = this.machine.open(fields, changing);
    if (stream !== undefined) {
      stream.handler = handler;
      this.link.wantFlush();
    }
    return stream;
  }

  /** Resolves to true when a stream may be opened, or to false if the caller should stop waiting. */
  waitForStream(): Promise<boolean> {
    if (!this.usable || this.waiting.length >= WAITING_MAX) return Promise.resolve(false);
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  /** Called when a stream closes, to wake one waiting call. */
  released(): void {
    this.waiting.shift()?.(this.usable);
  }

  /** @returns false: wait for the handler's onDrain */
  send(stream: Stream, message: Buffer, end: boolean): boolean {
    const room = this.machine.message(stream, false, message, end);
    this.link.wantFlush();
    return room;
  }

  endInput(stream: Stream): void {
    this.machine.data(stream, EMPTY, true);
    this.link.wantFlush();
  }

  reset(stream: Stream, code: 0 | 8): void {
    this.machine.reset(stream, code);
    this.link.wantFlush();
  }

  consumed(stream: Stream, bytes: number): void {
    this.machine.consumed(stream, bytes);
    if (this.machine.outputBytes > 0) this.link.wantFlush();
  }

  destroy(): void {
    this.socket.destroy();
    this.end(new Error("the connection was closed"));
  }

  // ---- the socket

  onRead(): void {
    // Any received data counts as a response to a ping, as in grpc-go.
    clearTimeout(this.overdue);
    this.overdue = undefined;
  }

  onFlushed(): void {
    if (this.fault !== undefined) this.socket.destroy();
  }

  onGone(error: Error | undefined): void {
    this.end(
      this.fault === undefined ? (error ?? new Error("EOF")) : new Error(this.fault.message, { cause: this.fault }),
    );
  }

  private end(error: Error): void {
    if (this.ended) return;
    this.ended = true;
    clearInterval(this.interval);
    clearTimeout(this.overdue);
    this.machine.lost();
    for (const resolve of this.waiting.splice(0)) resolve(false);
    this.events.onEnd(error);
  }

  // ---- the state machine

  onRequest(): void {
    // Servers do not send requests.
  }

  onSettings(): void {
    if (!this.ready) {
      this.ready = true;
      this.keepAlive();
      this.events.onReady();
    }
    for (const resolve of this.waiting.splice(0)) resolve(this.usable);
  }

  onPing(): void {
    // The state machine sends the acknowledgment.
  }

  onPingAck(): void {
    // Handled by onRead.
  }

  onGoaway(): void {
    for (const resolve of this.waiting.splice(0)) resolve(false);
    this.events.onDraining();
  }

  onFault(fault: Http2ConnectionError): void {
    this.fault = fault;
    this.link.wantFlush();
  }

  private keepAlive(): void {
    const { timeMs, timeoutMs, withoutCalls } = this.keepalive;
    if (timeMs <= 0) return;
    this.interval = setInterval(() => {
      if (!withoutCalls && this.machine.openStreams === 0) return;
      this.machine.ping(PING);
      this.link.wantFlush();
      this.overdue ??= setTimeout(() => {
        this.socket.destroy();
        this.end(new Error("keepalive ping not acked"));
      }, timeoutMs);
      this.overdue.unref();
    }, timeMs);
    this.interval.unref();
  }
}

const EMPTY = Buffer.alloc(0);
