/** `node:net` and `node:tls`, with Unix sockets confined to the hosts as files are (`roots.ts`). */
import { realpathSync } from "node:fs";
import net from "node:net";
import { relative } from "node:path";
import tls from "node:tls";
import type { AddressBook } from "../address-book.ts";
import { rmSync } from "./fs.ts";
import { confinedPath, isConfined } from "./roots.ts";

/** The size of `sun_path`, less its NUL. Older Node versions truncate a longer path, which then names another file. */
const PATH_BYTES_MAX = process.platform === "linux" ? 107 : 103;

/** The real path of a Unix socket that a URL or an endpoint names. */
export function socketPathOf(written: string, book: AddressBook): string {
  return book.socket?.(written) ?? written;
}

/** @throws EACCES, ENAMETOOLONG */
function confinedSocket(path: string, call: string): string {
  if (!isConfined()) return path;
  const real = confinedPath(path, call);
  if (Buffer.byteLength(real) <= PATH_BYTES_MAX) return real;
  // Not process.cwd(), which Node caches: a script may have moved the directory since.
  const short = `./${relative(realpathSync.native("."), real)}`;
  if (Buffer.byteLength(short) <= PATH_BYTES_MAX) return short;
  throw Object.assign(new Error(`ENAMETOOLONG: name too long, ${call} '${path}'`), { code: "ENAMETOOLONG" });
}

/** A refused path is reported as an "error" event, like any other failure to connect. */
export function connect(options: net.NetConnectOpts): net.Socket {
  if (!("path" in options) || typeof options.path !== "string") return net.connect(options);
  let path: string;
  try {
    path = confinedSocket(options.path, "connect");
  } catch (error) {
    return new net.Socket().destroy(error as Error);
  }
  return net.connect({ ...options, path });
}

/** @throws EACCES, ENAMETOOLONG */
export function connectTls(options: tls.ConnectionOptions): tls.TLSSocket {
  const { path } = options;
  return tls.connect(typeof path === "string" ? { ...options, path: confinedSocket(path, "connect") } : options);
}

/** The request options of `node:http` that select a Unix socket. @throws EACCES, ENAMETOOLONG */
export function overSocket(written: string, book: AddressBook): { readonly socketPath: string } {
  return { socketPath: confinedSocket(socketPathOf(written, book), "connect") };
}

/**
 * The options of `Server.listen` for a Unix socket. Like etcd, it first removes whatever file has that name.
 * @throws EACCES, ENAMETOOLONG
 */
export function freeSocket(written: string, book: AddressBook): { readonly path: string } {
  const path = confinedSocket(socketPathOf(written, book), "bind");
  rmSync(path, { force: true });
  return { path };
}
