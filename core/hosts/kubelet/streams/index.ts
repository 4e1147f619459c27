/** Handles protocol upgrade requests to the kubelet. Loaded on the first such request. */
import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { createWebSocketStream, type WebSocket, WebSocketServer } from "ws";
import type { AddressBook } from "../../../base/platform/address-book.ts";
import type { ContainerControl } from "../../../userland/containers.ts";
import type { ShellWorld } from "../../../userland/world.ts";
import type { Container } from "../container-runtime.ts";
import { serveAttach } from "./attach.ts";
import { serveExec } from "./exec.ts";
import { PORT_FORWARD, servePortForward } from "./port-forward.ts";

export interface Upgrade {
  readonly request: IncomingMessage;
  readonly socket: Socket;
  /** bytes already received after the request headers */
  readonly head: Buffer;
}

export interface StreamParts {
  readonly book: AddressBook;
  readonly containers: ContainerControl;
  readonly world: () => ShellWorld;
}

/**
 * @param what the first path segment
 * @returns false if the requested protocol is not supported for it
 */
export function serveStream(
  what: string,
  query: URLSearchParams,
  container: Container,
  upgrade: Upgrade,
  { book, containers, world }: StreamParts,
): boolean {
  const { request, socket, head } = upgrade;
  const protocol = request.headers.upgrade?.toLowerCase();
  if (protocol === "spdy/3.1" && what === "portForward") {
    socket.write(
      `HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: ${PORT_FORWARD}\r\n\r\n`,
    );
    socket.unshift(head);
    void servePortForward(socket, book, container.sandbox.id);
    return true;
  }
  if (protocol !== "websocket") return false;
  const has = (name: string): boolean => /^(1|true)$/.test(query.get(name) ?? "");
  const serve = (client: WebSocket): Promise<void> => {
    if (what === "attach") return serveAttach(client, container);
    // Since 1.31, kubectl tunnels SPDY through the WebSocket.
    if (what === "portForward") return servePortForward(createWebSocketStream(client), book, container.sandbox.id);
    return serveExec(
      client,
      { world: world(), containers, id: container.id, command: query.getAll("command"), tty: has("tty") },
      has("stdin"),
    );
  };
  new WebSocketServer({ noServer: true }).handleUpgrade(
    request,
    socket,
    head,
    (client) => void serve(client.on("error", () => client.terminate())),
  );
  return true;
}
