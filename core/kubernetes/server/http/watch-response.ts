/**
 * Streams a watch as an HTTP response: one JSON document per line, or length-prefixed protobuf messages, each sent
 * immediately (apiserver pkg/endpoints/handlers/watch.go).
 */
import type { ServerResponse } from "node:http";
import type { Clock } from "../../../base/platform/clock.ts";
import type { WatchForm } from "./responses.ts";
import type { KubeObject } from "../../schema/index.ts";
import { ApiError, type Status } from "../api-error.ts";
import type { ListOptions } from "./list-options.ts";
import type { Resource } from "../api.ts";
import type { WatchSink } from "../registry/reads.ts";
import type { Stream } from "../tracing/trace-stream.ts";

/** A watch without a timeout lasts 30 to 60 minutes. */
const LIFE_S = 1800;
/** A client is disconnected when this many bytes of new events are unread. Initial events do not count. */
const WAITING_MAX = 8 * 1024 * 1024;

export interface WatchResponseOptions {
  readonly resource: Resource;
  readonly namespace: string;
  readonly options: ListOptions;
  /** the negotiated format */
  readonly form: WatchForm;
  readonly clock: Clock;
  readonly draw: () => number;
  /** the trace of the sent events */
  readonly stream: Stream;
}

/** @returns once the watch has closed: whether it ended with a 410 @throws ApiError before anything was sent */
export async function serveWatch(
  response: ServerResponse,
  { resource, namespace, options, form, clock, draw, stream }: WatchResponseOptions,
): Promise<boolean> {
  let over = false;
  let expired = false;
  let updatesBytes = 0;
  const waiting: (Buffer | string)[] = [];
  const begin = (): void => {
    if (response.headersSent) return;
    response.writeHead(200, { "Content-Type": form.content, "Cache-Control": "no-cache, private" });
    response.flushHeaders();
  };
  const send = (type: string, object: KubeObject | Status): void => {
    if (over) return;
    expired ||= type === "ERROR" && (object as Status).code === 410;
    const line = form.frame(type, object);
    if (!response.headersSent) return void waiting.push(line);
    response.write(line);
    updatesBytes += line.length;
    if (Math.min(updatesBytes, response.writableLength) > WAITING_MAX) response.destroy();
  };
  let finish!: () => void;
  let why = "the watch timed out";
  const done = new Promise<void>((resolve) => (finish = resolve));
  const sink: WatchSink = {
    event: (type, object) => {
      stream.sent(type, Number(object.metadata.resourceVersion ?? 0));
      send(type, object);
    },
    error: (status, isSilent) => {
      why = status.message ?? "the server closed the watch";
      if (isSilent !== true) send("ERROR", status);
      finish();
    },
  };
  response.once("close", () => {
    if (!over) why = "the client disconnected";
    finish();
  });
  const end = await resource.reads.watch(namespace, options, sink).catch((error: unknown) => {
    over = true;
    if (error instanceof ApiError && error.reason === "Expired") {
      over = false;
      why = error.message;
      send("ERROR", error.status);
      finish();
      return () => undefined;
    }
    stream.end(error instanceof Error ? error.message : String(error));
    throw error;
  });
  stream.open();
  begin();
  for (const line of waiting.splice(0)) response.write(line);
  const seconds = options.timeout > 0 ? options.timeout : LIFE_S * (1 + draw());
  const timer = clock.after(seconds * 1000, finish);
  await done;
  over = true;
  stream.end(why, expired);
  timer.cancel();
  end();
  response.end();
  return expired;
}
