/** An HTTP/1.1 server that does not listen: somebody who has looked at a connection first hands it over, with `emit("connection")`. */
import { createServer, type RequestListener, type Server, type ServerOptions } from "node:http";

/** Longest wait for a request's headers, ms; etcd's ReadHeaderTimeout. */
const HEADERS_TIMEOUT_MS = 300_000;

export function handedServer(options: ServerOptions, serve: RequestListener): Server {
  const server = createServer({ headersTimeout: HEADERS_TIMEOUT_MS, requestTimeout: 0, ...options }, serve);
  // node keeps no time limit of a connection until it has heard this. Its timer holds no process alive, but it runs until the server is closed
  server.emit("listening");
  return server;
}
