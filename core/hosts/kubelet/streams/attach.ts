/** `kubectl attach`, with the streams of `exec`: what a container writes from now on. No static pod of a lab reads any input. */
import type { WebSocket } from "ws";
import type { Container } from "../container-runtime.ts";
import { ERROR, sendOn, STDERR } from "./channels.ts";

export async function serveAttach(socket: WebSocket, container: Container): Promise<void> {
  // where etcd and Kubernetes' programs write their logs
  socket.once(
    "close",
    container.log.follow(({ text }) => sendOn(socket, STDERR, `${text}\n`)),
  );
  await container.ended;
  sendOn(socket, ERROR, JSON.stringify({ metadata: {}, status: "Success" }));
  socket.close(1000);
}
