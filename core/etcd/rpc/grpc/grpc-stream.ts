/** Implements `Wire` for a gRPC call on a stream of `core/base/h2`. */
import type { Connection } from "../../../base/h2/connection.ts";
import type { Pairs } from "../../../base/h2/hpack-encoder.ts";
import type { Stream, StreamHandler } from "../../../base/h2/stream.ts";
import { Code } from "../../../base/proto/errors.ts";
import { encodeStatusMessage } from "../../../base/proto/grpc.ts";
import type { Admission, Refusal } from "./admission.ts";
import type { Exchange } from "./exchange.ts";
import type { Wire } from "./wire.ts";

const TRAILERS_OK: Pairs = ["grpc-status", "0", "grpc-message", ""];
const HEADERS: Pairs = [":status", "200", "content-type", "application/grpc"];
const HEADERS_GZIP: Pairs = [...HEADERS, "grpc-encoding", "gzip"];

/** Writes the HTTP/2 state machine's buffered output to the socket. */
export interface Flusher {
  wantFlush(): void;
  flushMuch(): void;
}

export class GrpcStream implements Wire, StreamHandler {
  exchange: Exchange | undefined;
  private paused = false;
  /** bytes received while paused; returned to the client's flow-control window on resume */
  private held = 0;

  constructor(
    private readonly flusher: Flusher,
    private readonly machine: Connection,
    private readonly stream: Stream,
    private readonly admission: Admission,
  ) {}

  // ---- from the exchange

  headers(): void {
    this.writeHeaders();
    this.flusher.wantFlush();
  }

  message(bytes: Buffer, compressed: boolean): boolean {
    const writable = this.machine.message(this.stream, compressed, bytes, false);
    this.flusher.wantFlush();
    return writable;
  }

  answer(bytes: Buffer, compressed: boolean): void {
    const { machine, stream } = this;
    this.writeHeaders();
    machine.message(stream, compressed, bytes, false);
    machine.trailers(stream, TRAILERS_OK, true);
    this.flusher.wantFlush();
  }

  finish(code: Code, message: string, headersSent: boolean): void {
    const { machine, stream } = this;
    const ok = code === Code.OK && message === "";
    const trailers: Pairs = ok
      ? TRAILERS_OK
      : ["grpc-status", String(code), "grpc-message", encodeStatusMessage(message)];
    if (headersSent) machine.trailers(stream, trailers, ok);
    else
      machine.headers(stream, [":status", "200", "content-type", this.admission.contentType, ...trailers], true, false);
    this.flusher.wantFlush();
  }

  flush(): void {
    this.flusher.flushMuch();
  }

  pause(): void {
    this.paused = true;
  }

  resume(): void {
    this.paused = false;
    this.machine.consumed(this.stream, this.held);
    this.held = 0;
    this.flusher.wantFlush();
  }

  private writeHeaders(): void {
    const { contentType, gzip } = this.admission;
    if (contentType === "application/grpc")
      this.machine.headers(this.stream, gzip ? HEADERS_GZIP : HEADERS, false, true);
    else
      this.machine.headers(
        this.stream,
        [":status", "200", "content-type", contentType, ...(gzip ? ["grpc-encoding", "gzip"] : [])],
        false,
        false,
      );
  }

  // ---- from the HTTP/2 state machine

  onHeaders(): void {
    // gRPC ignores request trailers
    this.exchange!.endInput();
  }

  onData(bytes: Buffer, start: number, end: number, ended: boolean): void {
    this.exchange!.push(bytes, start, end);
    if (this.paused) this.held += end - start;
    else this.machine.consumed(this.stream, end - start);
    if (ended) this.exchange!.endInput();
  }

  onReset(): void {
    this.exchange!.lost();
  }

  onDrain(): void {
    this.exchange!.drained();
  }
}

/** How long a rejection waits for its request to finish, ms: a stream that both sides have closed needs no reset. */
const REFUSAL_MS = 50;

/** Rejects a request when it has finished, or after REFUSAL_MS. */
export function refuseStream(
  flusher: Flusher,
  machine: Connection,
  stream: Stream,
  refusal: Refusal,
  ended: boolean,
): void {
  const { httpStatus, code, message, contentType } = refusal;
  const answer = (): void => {
    clearTimeout(timer);
    machine.headers(
      stream,
      [
        ":status",
        String(httpStatus),
        "content-type",
        contentType,
        "grpc-status",
        String(code),
        "grpc-message",
        encodeStatusMessage(message),
      ],
      true,
      false,
    );
    flusher.wantFlush();
  };
  const timer = ended ? undefined : setTimeout(answer, REFUSAL_MS);
  if (ended) {
    answer();
    return;
  }
  stream.handler = {
    onHeaders: answer,
    onData: (_bytes, start, end, last) => {
      if (last) answer();
      else machine.consumed(stream, end - start);
    },
    onReset: () => clearTimeout(timer),
    onDrain: () => undefined,
  };
}
