/** Forwards a non-gRPC HTTP/2 request to the HTTP/1.1 server, and its response back. */
import type { IncomingMessage } from "node:http";
import type { Connection } from "../../../base/h2/connection.ts";
import type { HeaderList } from "../../../base/h2/header-field.ts";
import { ErrorCode } from "../../../base/h2/protocol.ts";
import type { RequestHead } from "../../../base/h2/request-head.ts";
import type { Stream } from "../../../base/h2/stream.ts";
import { bridge, bridgedHeaders } from "./http-bridge.ts";
import type { HttpAccept } from "./grpc-server-options.ts";
import type { Flusher } from "./grpc-stream.ts";

/** @param ended the request has no body */
export function bridgeStream(
  connection: Flusher & { readonly peer: string },
  machine: Connection,
  stream: Stream,
  head: RequestHead,
  list: HeaderList,
  ended: boolean,
  http: HttpAccept,
): void {
  let response: IncomingMessage | undefined;
  // a response waits briefly for the request to finish, because a stream that both sides have closed needs no reset
  let requestEnded = ended;
  let begin: (() => void) | undefined;
  let timer: NodeJS.Timeout | undefined;
  const endRequest = (): void => {
    requestEnded = true;
    clearTimeout(timer);
    request.end();
    begin?.();
  };
  /** body bytes that the HTTP/1.1 server has not consumed yet */
  let held = 0;
  const headers = list.fields
    .filter(({ name }) => !name.startsWith(":"))
    .map(({ name, value }): [string, string] => [name, value]);
  const request = bridge(
    http,
    {
      method: head.method,
      path: head.path,
      authority: head.authority === "" ? (list.get("host") ?? "") : head.authority,
      headers,
      peer: connection.peer,
    },
    (answer) => {
      if (requestEnded) respond(answer);
      else {
        begin = () => respond(answer);
        timer = setTimeout(begin, EARLY_ANSWER_MS);
      }
    },
    () => fail(),
  );
  const respond = (answer: IncomingMessage): void => {
    begin = undefined;
    response = answer;
    const bodiless = head.method === "HEAD" || answer.statusCode === 204 || answer.statusCode === 304;
    machine.headers(stream, [":status", String(answer.statusCode ?? 500), ...bridgedHeaders(answer)], bodiless, false);
    answer.on("data", (chunk: Buffer) => {
      if (!machine.data(stream, chunk, false)) answer.pause();
      connection.wantFlush();
    });
    answer.on("end", () => {
      machine.data(stream, EMPTY, true);
      connection.wantFlush();
    });
    answer.on("error", fail);
    connection.wantFlush();
  };
  const fail = (): void => {
    machine.reset(stream, ErrorCode.InternalError);
    connection.wantFlush();
  };
  request.on("drain", () => {
    machine.consumed(stream, held);
    held = 0;
    connection.wantFlush();
  });
  stream.handler = {
    onHeaders: endRequest,
    onData: (bytes, start, end, last) => {
      if (request.write(bytes.subarray(start, end))) machine.consumed(stream, end - start);
      else held += end - start;
      if (last) endRequest();
    },
    onReset: () => {
      clearTimeout(timer);
      request.destroy();
    },
    onDrain: () => response?.resume(),
  };
  if (ended) request.end();
}

const EMPTY = Buffer.alloc(0);
/** How long a response waits for its request to finish, ms. */
const EARLY_ANSWER_MS = 50;
