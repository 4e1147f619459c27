/**
 * Helpers for the host fuzzers: detection of output that no host program may print, and stubs that refuse all sockets.
 */
import { Server, Socket } from "node:net";
import { vi } from "vitest";

const OF_JAVASCRIPT =
  /Cannot (read|set) propert|Cannot (convert|mix|destructure|use 'in')|is not (a function|iterable|a constructor)|(?<!: )\bundefined\b|: undefined$|\bNaN\b|\[object |\[native code|Invalid (array|string|typed array|time value|count|code point|URL|regular expression: \/)|ERR_[A-Z]|\. Received |Maximum call stack|\bE(?!RROR)[A-Z]{4,}: \w+ \w|URI malformed|in JSON at|Unexpected (token '|end of JSON)|BigInt|(Type|Range|Syntax)Error/;

/**
 * @returns the first line that is JavaScript's and not a program's, or that names `folder`, which a host knows nothing
 *   of
 */
export function findLeakedLine(said: string, folder: string): string | undefined {
  return said.split("\n").find((line) => OF_JAVASCRIPT.test(line) || line.includes(folder));
}

const refusal = (code: string, syscall: string): Error =>
  Object.assign(new Error(`${syscall} refused`), { code, syscall });

/** As node does before it turns to the system. @param args of `connect` or `listen`, in any of their forms */
function checkPort(args: readonly unknown[]): void {
  const first = args.flat()[0];
  const port = typeof first === "object" ? (first as { readonly port?: unknown }).port : first;
  if (typeof port === "number" && port !== (port & 0xffff))
    throw new RangeError(`Port should be >= 0 and < 65536. Received ${port}.`);
}

/** Any word may be taken for an address: in the calling file's tests nothing is dialled. */
export function refuseConnections(): void {
  vi.spyOn(Socket.prototype, "connect").mockImplementation(function (this: Socket, ...args: unknown[]) {
    checkPort(args);
    setImmediate(() => this.destroy(refusal("ECONNREFUSED", "connect")));
    return Object.assign(this, { connecting: true });
  });
}

/** For hosts outside of a lab, whose "all addresses" would be this machine's. */
export function refuseListeners(): void {
  vi.spyOn(Server.prototype, "listen").mockImplementation(function (this: Server, ...args: unknown[]) {
    checkPort(args);
    setImmediate(() => this.emit("error", refusal("EADDRINUSE", "listen")));
    return this;
  });
}
