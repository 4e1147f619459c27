/**
 * Helpers for the host fuzzers: detection of output that no host program may print, and stubs that refuse all sockets.
 */
import { Server, Socket } from "node:net";
import { vi } from "vitest";

const OF_JAVASCRIPT =
  /Cannot (read|set) propert|Cannot (convert|mix|destructure|use 'in')|is not (a function|iterable|a constructor)|(?<!: )\bundefined\b|: undefined$|\bNaN\b|\[object |\[native code|Invalid (array|string|typed array|time value|count|code point|URL|regular expression: \/)|ERR_[A-Z]|\. Received |Maximum call stack|\bE(?!RROR)[A-Z]{4,}: \w+ \w|URI malformed|in JSON at|Unexpected (token '|end of JSON)|BigInt|(Type|Range|Syntax)Error/;

/** @returns the first line that contains a JavaScript error, or the path `directory`, which must be invisible on a host */
export function findLeakedLine(output: string, directory: string): string | undefined {
  return output.split("\n").find((line) => OF_JAVASCRIPT.test(line) || line.includes(directory));
}

const refusal = (code: string, syscall: string): Error =>
  Object.assign(new Error(`${syscall} refused`), { code, syscall });

/**
 * Validates the port as Node.js does before the system call.
 * @param args the arguments of `connect` or `listen`, in any of their forms
 */
function checkPort(args: readonly unknown[]): void {
  const first = args.flat()[0];
  const port = typeof first === "object" ? (first as { readonly port?: unknown }).port : first;
  if (typeof port === "number" && port !== (port & 0xffff))
    throw new RangeError(`Port should be >= 0 and < 65536. Received ${port}.`);
}

/** Blocks outgoing connections in the calling file's tests, because any fuzzed argument may be used as an address. */
export function refuseConnections(): void {
  vi.spyOn(Socket.prototype, "connect").mockImplementation(function (this: Socket, ...args: unknown[]) {
    checkPort(args);
    setImmediate(() => this.destroy(refusal("ECONNREFUSED", "connect")));
    return Object.assign(this, { connecting: true });
  });
}

/** Blocks listening. For hosts outside a lab, where a wildcard address would bind on the local computer. */
export function refuseListeners(): void {
  vi.spyOn(Server.prototype, "listen").mockImplementation(function (this: Server, ...args: unknown[]) {
    checkPort(args);
    setImmediate(() => this.emit("error", refusal("EADDRINUSE", "listen")));
    return this;
  });
}
