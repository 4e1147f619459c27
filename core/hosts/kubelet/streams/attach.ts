/**
 * Serves `kubectl attach` over the streams of `exec`: the container's output from now on. No static pod in a lab reads
 * input.
 */
import type { WebSocket } from "ws";
import type { Container } from "../container-runtime.ts";
import { ERROR, sendOn, STDERR } from "./channels.ts";

export async function serveAttach(socket: WebSocket, container: Container): Promise<void> {
  // etcd and the Kubernetes components log to stderr.
  socket.once(
    "close",
    container.log.follow(({ text }) => sendOn(socket, STDERR, `${text}\n`)),
  );
  await container.ended;
  sendOn(socket, ERROR, JSON.stringify({ metadata: {}, status: "Success" }));
  socket.close(1000);
}
