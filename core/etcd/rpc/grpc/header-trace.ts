/** Imitates the HTTP/2 debug output of Go programs. */
import type { GrpcServerOptions } from "./grpc-server-options.ts";

/**
 * GODEBUG=http2debug=2 writes each received header field to stderr in Go's format. Users and etcd's own tests inspect
 * `:authority` with it.
 */
export function headerTrace(
  environment: Readonly<Record<string, string | undefined>>,
): Pick<GrpcServerOptions, "onHeaderField"> {
  if (!(environment["GODEBUG"] ?? "").split(",").includes("http2debug=2")) return {};
  return {
    onHeaderField(name, value) {
      const at = new Date().toISOString().slice(0, 19).replaceAll("-", "/").replace("T", " ");
      process.stderr.write(
        `${at} http2: decoded hpack field header field ${JSON.stringify(name)} = ${JSON.stringify(value)}\n`,
      );
    },
  };
}
