/** A stream that is opened asynchronously. Operations on it wait until it is open. */
import type { CallOptions, ClientStream } from "./channel.ts";

/** @param open receives a signal that the stream's `cancel` also aborts; if it fails, `responses` throws its error */
export function deferredStream<Request, Response>(
  options: CallOptions,
  open: (options: CallOptions) => Promise<ClientStream<Request, Response>>,
): ClientStream<Request, Response> {
  const stop = new AbortController();
  const signal = options.signal === undefined ? stop.signal : AbortSignal.any([options.signal, stop.signal]);
  const opened = open({ ...options, signal });
  // If opening fails there is nothing to close, and the reader gets the error.
  const nothing = (): void => undefined;
  opened.catch(nothing);
  async function* responses(): AsyncGenerator<Response> {
    yield* (await opened).responses;
  }
  return {
    write: async (request) => (await opened).write(request),
    closeWrite: () => void opened.then((stream) => stream.closeWrite(), nothing),
    cancel: () => stop.abort(),
    responses: responses(),
  };
}
