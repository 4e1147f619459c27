/** The client side of gRPC, independent of the transport: a channel to an endpoint. */
import type { Codec, MethodInfo } from "../../base/proto/wire.ts";

export interface CallOptions {
  readonly metadata?: Readonly<Record<string, string>>;
  /** ms from now; also sent to the server as grpc-timeout */
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
  /** Allocates the buffer for a response, so that the caller can reuse memory. */
  readonly memory?: (bytes: number) => Buffer;
}

/** A streaming call that is open: write requests, iterate responses. */
export interface ClientStream<Request, Response> {
  write(request: Request): Promise<void>;
  /** Half-closes the stream; the server may keep sending. */
  closeWrite(): void;
  /** Completes on status OK; otherwise throws StatusError. */
  readonly responses: AsyncIterable<Response>;
  cancel(): void;
}

export interface Channel {
  /** as given, "http://127.0.0.1:2379" */
  readonly endpoint: string;
  /** @throws StatusError with the server's code and message; Unavailable if the server is unreachable */
  unary<Request, Response>(
    method: MethodInfo<Request, Response>,
    request: Request,
    options?: CallOptions,
  ): Promise<Response>;
  stream<Request, Response>(
    method: MethodInfo<Request, Response>,
    options?: CallOptions,
  ): ClientStream<Request, Response>;
  close(): void;
}

/** A channel to one member that can connect before a call needs it. */
export interface MemberChannel extends Channel {
  /** Whether a call would start immediately. */
  readonly ready: boolean;
  /** Called when the established connection stops accepting calls. */
  onIdle: (() => void) | undefined;
  /** Dials unless it is connected. @throws ConnectionError */
  connect(): Promise<void>;
}

export type { Codec };
