/** Runs a call in-process, as the JSON gateway does, with the same handlers and counters as over gRPC. */
import { Code, StatusError } from "../../../base/proto/errors.ts";
import { statusOf } from "../grpc/exchange.ts";
import type { Route } from "../grpc/route.ts";
import type { BidirectionalCall, GrpcLimits, Metadata } from "../service.ts";

export interface LocalCallOptions {
  readonly path: string;
  readonly metadata: Metadata;
  readonly peer: string;
  /** wall-clock ms; undefined: none */
  readonly deadline: number | undefined;
  /** its abort reason is a StatusError if there is a specific cause, such as the deadline */
  readonly signal: AbortSignal;
  readonly limits: GrpcLimits;
  /** the client's messages; one for all but bidirectional calls */
  readonly messages: AsyncIterable<Buffer>;
  /** receives each response message; resolves when it can accept the next */
  readonly deliver: (message: Buffer) => Promise<void>;
}

/** Runs a call to completion. @throws StatusError */
export async function callLocally(route: Route, options: LocalCallOptions): Promise<void> {
  const { counters, handler } = route;
  const { signal, limits, path, metadata, peer } = options;
  counters.started++;
  async function* received(): AsyncGenerator<Buffer> {
    for await (const message of options.messages) {
      if (message.length > limits.receiveBytesMax)
        throw new StatusError(
          Code.ResourceExhausted,
          `grpc: received message larger than max (${message.length} vs. ${limits.receiveBytesMax})`,
        );
      counters.received++;
      counters.receivedBytes += message.length;
      yield message;
    }
  }
  const messages = received();
  const call: BidirectionalCall = {
    path,
    metadata,
    peer,
    deadline: options.deadline,
    signal,
    messages,
    sendHeaders: () => undefined,
    async send(message) {
      if (signal.aborted) throw reasonOf(signal);
      counters.sent++;
      counters.sentBytes += message.length;
      await options.deliver(message);
    },
  };
  try {
    await untilAborted(signal, async () => {
      if (handler.kind === "bidirectional") {
        await handler.handle(call);
        return;
      }
      const { value, done } = await messages.next();
      if (done === true) throw new StatusError(Code.Internal, "grpc: the request stream ended without a message");
      if (handler.kind === "server-stream") await handler.handle(value, call);
      else await call.send(await handler.handle(value, call));
    });
    counters.handled[Code.OK]!++;
  } catch (error) {
    const status = statusOf(error);
    counters.handled[status.code]!++;
    throw status;
  }
}

function reasonOf(signal: AbortSignal): StatusError {
  const reason: unknown = signal.reason;
  return reason instanceof StatusError ? reason : new StatusError(Code.Canceled, "context canceled");
}

/** Runs the work, but rejects with the signal's reason as soon as it is aborted. */
function untilAborted(signal: AbortSignal, work: () => Promise<void>): Promise<void> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(reasonOf(signal));
    if (signal.aborted) {
      abort();
      return;
    }
    signal.addEventListener("abort", abort, { once: true });
    work()
      .finally(() => signal.removeEventListener("abort", abort))
      .then(resolve, reject);
  });
}
