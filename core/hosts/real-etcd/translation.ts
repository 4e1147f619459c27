/** Translates the addresses and paths of a host for real programs, which know nothing about the lab. */
import { lstatSync, readdirSync } from "node:fs";
import { join } from "node:path";
import type { Address, HostAddressBook } from "../../base/platform/address-book.ts";
import { RealEtcdError } from "./releases.ts";

/** etcd's defaults, which would mean the computer's own loopback address. */
export const DEFAULT_CLIENT_URL = "http://localhost:2379";
export const DEFAULT_PEER_URL = "http://localhost:2380";

const URL_PARTS = /^(https?:\/\/)?(\[[^\]]*\]|[^:/@[\]]*):(\d+)\/?$/;

function mapUrl(url: string, map: (address: Address) => Address): string | undefined {
  const [, scheme = "", host, port] = URL_PARTS.exec(url.trim()) ?? [];
  if (host === undefined) return undefined;
  const real = map({ host, port: Number(port) });
  return `${scheme}${real.host}:${real.port}`;
}

/**
 * @param urls a comma-separated list; each may follow a member's name, as in --initial-cluster
 * @throws RealEtcdError for a Unix socket, whose path would be one of the computer's
 */
export function urlsToDial(urls: string, book: HostAddressBook): string {
  if (/(?:^|[,=])\s*"?unixs?:/i.test(urls))
    throw new RealEtcdError(`real etcd cannot use a Unix socket in a lab: ${urls}`);
  return urls.replace(/[^,=]+(?=,|$)/g, (url) => mapUrl(url, (address) => book.resolve(address)) ?? url);
}

/** @throws RealEtcdError unless each is an HTTP URL with an address of this host */
export function urlsToListenOn(urls: string, book: HostAddressBook): string {
  if (urls === "") return urls;
  const own = book.listenAt({ host: "", port: 0 }).host;
  const real = urls.split(",").map((url) => {
    const refusal = new RealEtcdError(`cannot listen on ${url}: real etcd listens only on its host's address, ${own}`);
    const mapped = mapUrl(url, (address) => {
      const at = book.resolve(address);
      if (at.host !== own) throw refusal;
      return at;
    });
    if (mapped === undefined) throw refusal;
    return mapped;
  });
  // The host's address and 127.0.0.1 are the same address, which can be bound only once.
  return [...new Set(real)].join(",");
}

/**
 * A real program follows a symbolic link on the computer, where it may lead out of the host.
 * @param path a real path, which need not exist
 * @throws RealEtcdError if it is a link, or a directory that contains one
 */
export function refuseLinks(path: string): void {
  let names: readonly string[] = [];
  try {
    const entry = lstatSync(path);
    if (entry.isSymbolicLink()) throw new RealEtcdError(`real etcd cannot use the symbolic link ${path} in a lab`);
    if (entry.isDirectory()) names = readdirSync(path);
  } catch (error) {
    // The program reports a missing or unreadable file itself.
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
  }
  for (const name of names) refuseLinks(join(path, name));
}

/**
 * The environment of a real program. Other variables, such as LD_PRELOAD or a proxy, could run or reach anything.
 * @param prefix of the program's own variables: "ETCD_"
 * @param translate the real value of a flag
 */
export function realEnvironment(
  env: Readonly<Record<string, string | undefined>>,
  prefix: string,
  translate: (flag: string, value: string) => string,
): Record<string, string> {
  // Windows needs it to load its socket library.
  const real: Record<string, string> = process.env["SystemRoot"] ? { SystemRoot: process.env["SystemRoot"] } : {};
  for (const [name, value = ""] of Object.entries(env)) {
    if (name.startsWith(prefix) && /^[A-Z0-9_]+$/.test(name))
      real[name] = translate(name.slice(prefix.length).toLowerCase().replaceAll("_", "-"), value);
    else if (/^GO(?:GC|MAXPROCS|MEMLIMIT)$/.test(name)) real[name] = value;
  }
  return real;
}
