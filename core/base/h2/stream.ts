/** One stream of an HTTP/2 connection: its windows, its send queue and its handler. */
import type { HeaderList } from "./header-field.ts";
import type { Pairs } from "./hpack-encoder.ts";

/**
 * The owner of a stream. It is called from within `Connection.receive`, or from the call that closes the connection.
 */
export interface StreamHandler {
  /** Response headers or trailers, as received. */
  onHeaders(list: HeaderList, ended: boolean): void;
  /** `bytes[start, end)` is a view of the socket's read buffer. Call `Connection.consumed` once it is processed. */
  onData(bytes: Buffer, start: number, end: number, ended: boolean): void;
  /** The stream was reset by either side, or its connection closed. This is the last call. */
  onReset(code: number, byPeer: boolean): void;
  /** All queued data has been sent. */
  onDrain(): void;
}

export class Stream {
  handler: StreamHandler | undefined;
  /** this side sent END_STREAM */
  localClosed = false;
  /** the peer sent END_STREAM */
  remoteClosed = false;
  /** removed from the connection: reset, or closed by both sides */
  gone = false;
  /** bytes consumed that no WINDOW_UPDATE has returned to the peer yet */
  consumed = 0;
  /** whole messages waiting for window space; the first is sent from offset `queueAt` */
  readonly queue: Buffer[] = [];
  queueAt = 0;
  queuedBytes = 0;
  /** END_STREAM, or trailers, to send once the queue is empty */
  endQueued = false;
  trailers: Pairs | undefined;
  /** in the connection's round-robin queue */
  scheduled = false;
  /** headers were received */
  headed = false;
  /** remaining bytes of content-length; -1 if it was omitted */
  contentLeft = -1;

  constructor(
    readonly id: number,
    /** bytes that the peer allows us to send */
    public sendWindow: number,
    /** bytes that we allow the peer to send */
    public receiveWindow: number,
    /** monotonic ms */
    readonly openedAt: number,
  ) {}
}
