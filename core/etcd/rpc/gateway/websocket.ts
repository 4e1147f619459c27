/**
 * WebSockets on the gateway's paths, as etcd provides them through grpc-websocket-proxy. Each client message is a line
 * of the request body, and each response line is a message to the client. The connection closes when the response is
 * complete. A token is passed as the second value of Sec-WebSocket-Protocol ("Bearer, TOKEN") or as the cookie "token".
 */
import type { IncomingMessage } from "node:http";
import { type RawData, type WebSocket, WebSocketServer } from "ws";
import type { Upgrade } from "../http/reply.ts";
import type { Gateway, GatewayReply } from "./gateway.ts";

/** Size limit for a client message. The call's own limits are checked later. */
const TEXT_BYTES_MAX = 8 * 1024 * 1024;
/** Unread client messages at which the socket is paused. */
const WAITING_MAX = 64;
/** Unsent bytes at which the call is paused. */
const SENDING_BYTES_MAX = 1024 * 1024;
/** Polling interval while waiting for a slow client to read, ms. */
const POLL_MS = 20;

export function serveWebSocket(gateway: Gateway): (upgrade: Upgrade) => void {
  const server = new WebSocketServer({
    noServer: true,
    maxPayload: TEXT_BYTES_MAX,
    perMessageDeflate: false,
    handleProtocols: (protocols) => (protocols.has("Bearer") ? "Bearer" : false),
  });
  return ({ request, socket, head, path, signal }) => {
    server.handleUpgrade(request, socket, head, (client) => void proxy(gateway, client, request, path, signal));
  };
}

async function proxy(
  gateway: Gateway,
  client: WebSocket,
  request: IncomingMessage,
  path: string,
  stopping: AbortSignal,
): Promise<void> {
  const gone = new AbortController();
  const lines = new Lines(client);
  const leave = (): void => {
    lines.end();
    gone.abort();
  };
  client.on("close", leave);
  client.on("error", leave);
  stopping.addEventListener("abort", leave, { once: true });
  const { remoteAddress = "", remotePort = 0 } = request.socket;
  const authorization = tokenOf(request);
  const headers = authorization === undefined ? {} : { authorization };
  try {
    await gateway(
      { method: "POST", path, headers, body: lines, peer: `${remoteAddress}:${remotePort}`, signal: gone.signal },
      replyTo(client),
    );
  } finally {
    stopping.removeEventListener("abort", leave);
    leave();
    // like the proxy, close without a close frame if everything has been sent
    if (client.bufferedAmount === 0) client.terminate();
    else client.close();
  }
}

function tokenOf({ headers }: IncomingMessage): string | undefined {
  const cookie = /(?:^|;\s*)token=([^;]*)/.exec(headers.cookie ?? "")?.[1];
  if (cookie !== undefined) return `Bearer ${cookie}`;
  const protocol = headers["sec-websocket-protocol"];
  if (protocol === undefined) return undefined;
  const mark = protocol.indexOf("Bearer,");
  return mark < 0 ? undefined : `Bearer ${protocol.slice(mark + "Bearer,".length).trim()}`;
}

/** The client's messages, as one line each. */
class Lines implements AsyncIterable<string> {
  private readonly waiting: string[] = [];
  private ended = false;
  private wake: (() => void) | undefined;

  constructor(private readonly client: WebSocket) {
    client.on("message", (data: RawData) => {
      this.waiting.push(`${(data as Buffer).toString("utf8")}\n`);
      if (this.waiting.length >= WAITING_MAX) client.pause();
      this.wake?.();
    });
  }

  end(): void {
    this.ended = true;
    this.wake?.();
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<string> {
    for (;;) {
      const line = this.waiting.shift();
      if (line !== undefined) {
        if (this.client.isPaused) this.client.resume();
        yield line;
      } else if (this.ended) return;
      else
        await new Promise<void>((resolve) => {
          this.wake = resolve;
        });
    }
  }
}

/** A WebSocket cannot carry the status and headers. */
function replyTo(client: WebSocket): GatewayReply {
  return {
    begin: () => undefined,
    async write(text) {
      for (const line of text.split("\n"))
        if (line !== "" && client.readyState === client.OPEN) await sent(client, line);
      while (client.readyState === client.OPEN && client.bufferedAmount > SENDING_BYTES_MAX)
        await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    },
    end: () => undefined,
  };
}

/** Resolves when the message has been written or the connection has closed. */
function sent(client: WebSocket, text: string): Promise<void> {
  return new Promise((resolve) => client.send(text, () => resolve()));
}
