/**
 * `node:net` and `node:tls`, confined to a lab. Unix sockets are confined to the hosts as files are (`roots.ts`). A TCP
 * connection needs the address book of its program, which knows the lab's listeners (`lab-network.ts`).
 */
import { realpathSync } from "node:fs";
import net from "node:net";
import { relative } from "node:path";
import type { Duplex } from "node:stream";
import tls from "node:tls";
import type { Address, AddressBook } from "../address-book.ts";
import { rmSync } from "./fs.ts";
import { confinedPath, isConfined } from "./roots.ts";

/** The size of `sun_path`, less its NUL. Older Node versions truncate a longer path, which then names another file. */
const PATH_BYTES_MAX = process.platform === "linux" ? 107 : 103;

export interface WithBook {
  readonly book: AddressBook;
}

/** A real address, and the address book of the program that connects to it. */
export type Destination = Address & WithBook;
export type ConnectOptions = (net.TcpNetConnectOpts & WithBook) | net.IpcNetConnectOpts;
export type TlsOptions = tls.ConnectionOptions & (WithBook | { readonly path: string } | { readonly socket: Duplex });

/** @param address as the program names it */
export function destination(book: AddressBook, address: Address): Destination {
  return { ...book.resolve(address), book };
}

/** A refused connection fails as an unknown name does: with an "error" event, before a packet is sent. */
function openTcp<Options extends Pick<tls.ConnectionOptions, "host" | "port">, Socket extends net.Socket>(
  options: Options,
  open: (options: Options) => Socket,
): Socket {
  const { book, host, port } = options as Options & WithBook;
  const named = { host: host || "localhost", port: Number(port) };
  const place = book.router?.locate(named) ?? named;
  const refusal = book.network?.refusal(place);
  if (refusal !== undefined) {
    const lookup: net.LookupFunction = (_name, _options, done) => void setImmediate(done, refusal, []);
    return open({ ...options, host: "refused.invalid", lookup });
  }
  if (place === named) return open(options);
  const socket = open({ ...options, ...place });
  book.router!.follow(socket, named.host);
  return socket;
}

/** Lets the lab's programs connect to this server whenever it listens. Call it before `listen`. */
export function openToLab<Server extends net.Server>(server: Server, { network }: AddressBook): Server {
  if (network === undefined) return server;
  let withdraw: (() => void) | undefined;
  server.prependListener("listening", () => {
    const at = server.address();
    if (at !== null && typeof at === "object")
      withdraw = network.listens({ host: at.address, port: at.port }, process.pid);
  });
  // The "close" event waits for all connections to end, but another program can take the port at once.
  const close = server.close.bind(server);
  server.close = (callback) => {
    withdraw?.();
    withdraw = undefined;
    return close(callback);
  };
  return server;
}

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

/** A refused path or address is reported as an "error" event, like any other failure to connect. */
export function connect(options: ConnectOptions): net.Socket {
  if (!("path" in options) || typeof options.path !== "string")
    return openTcp(options as net.TcpNetConnectOpts, (routed) => net.connect(routed));
  let path: string;
  try {
    path = confinedSocket(options.path, "connect");
  } catch (error) {
    return new net.Socket().destroy(error as Error);
  }
  return net.connect({ ...options, path });
}

/** @throws EACCES, ENAMETOOLONG */
export function connectTls(options: TlsOptions): tls.TLSSocket {
  const { path } = options;
  if (typeof path === "string") return tls.connect({ ...options, path: confinedSocket(path, "connect") });
  return options.socket === undefined ? openTcp(options, (routed) => tls.connect(routed)) : tls.connect(options);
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
