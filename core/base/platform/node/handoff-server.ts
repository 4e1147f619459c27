/**
 * An HTTP/1.1 server that does not listen. The caller inspects each connection first and passes it on with
 * `emit("connection")`.
 */
import { createServer, type RequestListener, type Server, type ServerOptions } from "node:http";

/** The timeout for reading a request's headers, in ms; etcd's ReadHeaderTimeout. */
const HEADERS_TIMEOUT_MS = 300_000;

export function handoffServer(options: ServerOptions, serve: RequestListener): Server {
  const server = createServer({ headersTimeout: HEADERS_TIMEOUT_MS, requestTimeout: 0, ...options }, serve);
  // Node enforces connection timeouts only after this event. Its timer does not keep the process alive, but runs until
  // the server is closed
  server.emit("listening");
  return server;
}
