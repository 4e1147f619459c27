/**
 * Transport-independent types of a gRPC service: handlers of encoded messages, with metadata, deadline, cancellation
 * and flow control. Services depend only on these types. `grpc/` serves them over HTTP/2, and `gateway/` as JSON.
 */

/** Lower-case header names; values of `-bin` headers are base64, as on the wire. */
export type Metadata = Readonly<Record<string, string>>;

export interface Call {
  /** "/etcdserverpb.KV/Put" */
  readonly path: string;
  readonly metadata: Metadata;
  /** common name of the client certificate, if one was requested and verified; "" if the certificate has none */
  readonly commonName?: string | undefined;
  /** remote address for logs, "127.0.0.1:4711" */
  readonly peer: string;
  /** the client's deadline, wall-clock ms; undefined: none */
  readonly deadline: number | undefined;
  /** aborted when the client cancels, its deadline passes, the connection closes, or the server stops */
  readonly signal: AbortSignal;
}

/** Exceeds what a transport buffers before it applies backpressure, plus the largest message of a burst. */
export const SENT_BYTES_WAITING_MAX = 128 * 1024;

export interface StreamCall extends Call {
  /**
   * Sends one message. Returns undefined while the buffer has space, otherwise a promise that resolves when the client
   * has read enough; awaiting it provides flow control. Rejects if the call has finished. The message is not copied and
   * may stay queued, so its bytes must not change until `SENT_BYTES_WAITING_MAX` more have been sent.
   */
  send(message: Buffer): Promise<void> | undefined;
  /** Sends response headers now; without it they go with the first message. */
  sendHeaders(): void;
  /** Marks the end of a burst: a transport that batches the writes of one turn may flush them now. */
  flush?(): void;
}

export interface BidirectionalCall extends StreamCall {
  /** The client's messages, until it closes its side. Not reading them pauses the client (flow control). */
  readonly messages: AsyncIterable<Buffer>;
}

/** A thrown StatusError is returned with its code and message; any other error as Unknown with its message. */
export type Handler =
  | { readonly kind: "unary"; handle(request: Buffer, call: Call): Promise<Buffer> | Buffer }
  | { readonly kind: "server-stream"; handle(request: Buffer, call: StreamCall): Promise<void> }
  | { readonly kind: "bidirectional"; handle(call: BidirectionalCall): Promise<void> };

/** Handlers by path. */
export type ServiceTable = ReadonlyMap<string, Handler>;

/** Limits that the transport enforces. */
export interface GrpcLimits {
  /** largest message received, bytes; etcd: max-request-bytes + 512 KiB */
  readonly receiveBytesMax: number;
  /** largest message sent, bytes */
  readonly sendBytesMax: number;
  readonly concurrentStreamsMax: number;
}
