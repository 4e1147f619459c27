/**
 * One client connection: runs the HTTP/2 state machine of `core/base/h2` on a socket and turns its requests into calls.
 */
import type { Duplex } from "node:stream";
import { Connection, type ConnectionEvents } from "../../../base/h2/connection.ts";
import type { HeaderList } from "../../../base/h2/header-field.ts";
import { Http2ConnectionError, ErrorCode } from "../../../base/h2/protocol.ts";
import type { RequestHead } from "../../../base/h2/request-head.ts";
import { type LinkEvents, SocketLink } from "../../../base/h2/socket-link.ts";
import type { Stream } from "../../../base/h2/stream.ts";
import type { StatusError } from "../../../base/proto/errors.ts";
import { verifiedCommonName } from "../../../base/tls/tls-acceptor.ts";
import type { Admission, Refusal } from "./admission.ts";
import { type GrpcServerOptions, type HttpAccept, peerOf } from "./grpc-server-options.ts";
import { Exchange } from "./exchange.ts";
import { type KeepaliveConnection, PingGuard } from "./ping-guard.ts";
import { GrpcStream, refuseStream } from "./grpc-stream.ts";
import { bridgeStream } from "./bridged-stream.ts";

/** Flow-control windows for receiving: per stream and per connection. */
const STREAM_WINDOW_BYTES = 256 * 1024;
const CONNECTION_WINDOW_BYTES = 4 * 1024 * 1024;
/** The limit of Go's HTTP server, which serves etcd's gRPC over TLS. */
const HEADER_LIST_BYTES_MAX = 1024 * 1024;
/** Hard limit on streams per connection, even if max-concurrent-streams is higher. */
const STREAMS_MAX = 100_000;
/** How long a finished connection waits for the client to close, ms; grpc-go's value. */
const LINGER_MS = 1000;
/** How long a graceful shutdown waits for the client to acknowledge the first GOAWAY, ms. */
const WARNED_MS = 1000;
/** grpc-go's ping between its two GOAWAYs. */
const GOAWAY_PING = Buffer.from([1, 6, 1, 8, 0, 3, 3, 9]);
const KEEPALIVE_PING = Buffer.alloc(8);

/** The part of the gRPC server that a connection uses. */
export interface ConnectionOwner {
  readonly options: GrpcServerOptions;
  /** admits or rejects a request; undefined: it is not gRPC and goes to the HTTP/1.1 server */
  decide(head: RequestHead, list: HeaderList, http: boolean): Admission | Refusal | undefined;
  closed(connection: ServerConnection): void;
}

export class ServerConnection implements ConnectionEvents, LinkEvents, KeepaliveConnection {
  readonly peer: string;
  /** from the client certificate */
  readonly commonName: string | undefined;
  private readonly machine: Connection;
  /** streaming calls, which do not finish on their own */
  private readonly streaming = new Set<Exchange>();
  private readonly guard: PingGuard;
  private readonly link: SocketLink;
  private ending = false;
  private warned: NodeJS.Timeout | undefined;

  constructor(
    private readonly socket: Duplex,
    private readonly http: HttpAccept | undefined,
    private readonly owner: ConnectionOwner,
  ) {
    const { limits, keepalive } = owner.options;
    this.peer = peerOf(socket);
    this.commonName = verifiedCommonName(socket);
    this.machine = new Connection(
      "server",
      {
        streamsMax: Math.min(STREAMS_MAX, limits.concurrentStreamsMax),
        reportStreamsMax: limits.concurrentStreamsMax < STREAMS_MAX,
        streamWindowBytes: STREAM_WINDOW_BYTES,
        connectionWindowBytes: CONNECTION_WINDOW_BYTES,
        headerListBytesMax: HEADER_LIST_BYTES_MAX,
      },
      this,
    );
    this.guard = new PingGuard(keepalive, this);
    this.link = new SocketLink(socket, this.machine, this);
    this.link.flush();
  }

  // ---- the socket

  wantFlush(): void {
    this.link.wantFlush();
  }

  flushMuch(): void {
    this.link.flushMuch();
  }

  onRead(nowMs: number): void {
    this.guard.heard(nowMs);
  }

  onFlushed(): void {
    if (this.ending && this.machine.openStreams === 0) this.finish();
  }

  onGone(): void {
    this.guard.close();
    clearTimeout(this.warned);
    this.owner.closed(this);
  }

  /** Closes the sending side once everything is written, and gives the client a moment to close its side. */
  private finish(): void {
    this.guard.close();
    clearTimeout(this.warned);
    if (this.socket.writableEnded) return;
    this.socket.end();
    this.socket.resume();
    setTimeout(() => this.socket.destroy(), LINGER_MS).unref();
  }

  // ---- the gRPC server

  /** Graceful shutdown: sends GOAWAY twice, as grpc-go does. Running calls continue. */
  drain(): void {
    this.machine.warnGoaway("graceful_stop");
    this.machine.ping(GOAWAY_PING);
    this.warned = setTimeout(() => this.stopTaking(), WARNED_MS);
    this.wantFlush();
  }

  endStreams(reason: StatusError): void {
    for (const exchange of this.streaming) exchange.fail(reason);
    this.wantFlush();
  }

  private stopTaking(): void {
    if (this.ending) return;
    clearTimeout(this.warned);
    this.machine.goaway("graceful_stop");
    this.ending = true;
    this.wantFlush();
  }

  destroy(): void {
    this.socket.destroy();
  }

  // ---- the state machine

  onRequest(stream: Stream, head: RequestHead, list: HeaderList, ended: boolean): void {
    const { onHeaderField } = this.owner.options;
    if (onHeaderField !== undefined) for (const { name, value } of list.fields) onHeaderField(name, value);
    const decision = this.owner.decide(head, list, this.http !== undefined);
    if (decision === undefined) {
      bridgeStream(this, this.machine, stream, head, list, ended, this.http!);
      return;
    }
    if (decision.kind === "refusal") {
      refuseStream(this, this.machine, stream, decision, ended);
      return;
    }
    const wire = new GrpcStream(this, this.machine, stream, decision);
    const exchange = new Exchange(wire, decision, this.owner.options.limits, this, this.over);
    if (exchange.streaming) this.streaming.add(exchange);
    wire.exchange = exchange;
    stream.handler = wire;
    exchange.begin();
    if (ended) exchange.endInput();
  }

  private readonly over = (exchange: Exchange): void => {
    if (exchange.streaming) this.streaming.delete(exchange);
    if (this.ending) this.wantFlush();
  };

  onSettings(): void {
    // the state machine has applied them already
  }

  onPing(): void {
    this.guard.pinged();
  }

  onPingAck(payload: Buffer): void {
    if (this.warned !== undefined && payload.equals(GOAWAY_PING)) this.stopTaking();
  }

  onGoaway(): void {
    // the client closes the connection itself when its calls have finished
  }

  onFault(fault: Http2ConnectionError): void {
    this.owner.options.onConnectionError?.(fault, this.peer);
    this.ending = true;
    this.wantFlush();
  }

  // ---- keepalive

  get openStreams(): number {
    return this.machine.openStreams;
  }

  spokeSince(): boolean {
    return this.machine.spokeSince();
  }

  ping(): void {
    this.machine.ping(KEEPALIVE_PING);
    this.wantFlush();
  }

  refuse(): void {
    this.machine.fail(new Http2ConnectionError(ErrorCode.EnhanceYourCalm, "too_many_pings"));
  }

  abandon(): void {
    this.socket.destroy();
  }
}
