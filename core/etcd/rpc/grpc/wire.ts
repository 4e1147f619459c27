/** The operations that a gRPC call needs from its HTTP/2 stream. */
import type { Code } from "../../../base/proto/errors.ts";

export interface Wire {
  /** Response headers. */
  headers(): void;
  /**
   * Sends one message after the headers. @returns false if the buffer is full; `Exchange.drained` is called when it
   * drains
   */
  message(bytes: Buffer, compressed: boolean): boolean;
  /** Sends the headers, the only message and the OK status together. */
  answer(bytes: Buffer, compressed: boolean): void;
  /** Sends the status: in trailers, or in the headers if none were sent yet. Must be the last call. */
  finish(code: Code, message: string, headersSent: boolean): void;
  /** Flushes a burst of messages, if the stream buffers them. */
  flush?(): void;
  /** Pauses and resumes the client through flow control. */
  pause(): void;
  resume(): void;
}
