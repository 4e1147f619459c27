/**
 * Serves `kubectl port-forward` (kubelet pkg/cri/streaming/portforward). For each connection the client opens two SPDY
 * streams: first one for errors, then one for data. Static pods use the host network, so the port is a host port.
 */
import type { Duplex } from "node:stream";
import type { AddressBook } from "../../../base/platform/address-book.ts";
import { serveSpdy } from "./spdy.ts";
import { connect, destination } from "../../../base/platform/confinement/sockets.ts";

export const PORT_FORWARD = "portforward.k8s.io";

/** @param pod the sandbox ID */
export function servePortForward(transport: Duplex, book: AddressBook, pod: string): Promise<void> {
  const forFailures = new Map<string | undefined, Duplex>();
  return serveSpdy(transport, (stream, headers) => {
    const request = headers.get("requestid");
    if (headers.get("streamtype") === "error") return void forFailures.set(request, stream.resume());
    const failures = forFailures.get(request);
    forFailures.delete(request);
    const port = Number(headers.get("port"));
    if (!Number.isInteger(port) || port < 1 || port > 65_535) return void stream.destroy();
    const socket = connect({ ...destination(book, { host: "127.0.0.1", port }), allowHalfOpen: true, noDelay: true });
    socket.on("error", ({ code }: NodeJS.ErrnoException) => {
      const dial = `failed to connect to localhost:${port} inside namespace "${pod}", IPv4: dial tcp4 127.0.0.1:${port}: connect: connection refused`;
      if (code === "ECONNREFUSED")
        failures?.write(
          `error forwarding port ${port} to pod ${pod}, uid : failed to execute portforward in network namespace "host": ${dial}`,
        );
      stream.end();
    });
    stream.once("finish", () => failures?.end());
    stream.once("close", () => {
      socket.destroy();
      failures?.end();
    });
    stream.pipe(socket).pipe(stream);
  });
}
