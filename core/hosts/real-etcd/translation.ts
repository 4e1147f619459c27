/** Translates the addresses and paths of a host for real programs, which know nothing about the lab. */
import { lstatSync, readdirSync } from "node:fs";
import { join, sep } from "node:path";
import type { Address } from "../../base/platform/address-book.ts";
import { mapUrl, type NativeAddresses } from "../native-addresses.ts";
import type { Settings } from "./known-settings.ts";
import { RealEtcdError } from "./releases.ts";

/** etcd's defaults, which would mean the computer's own loopback address. */
export const DEFAULT_CLIENT_URL = "http://localhost:2379";
export const DEFAULT_PEER_URL = "http://localhost:2380";

/**
 * @param urls a comma-separated list
 * @throws RealEtcdError for other kinds of address, such as a Unix socket, whose path would be one of the computer's
 */
export function urlsToDial(urls: string, addresses: NativeAddresses): string {
  const real = urls.split(",").map((url) => {
    const mapped = addresses.toDial(url);
    if (mapped === undefined)
      throw new RealEtcdError(
        `cannot connect to ${url}: in a lab, real etcd uses only HOST:PORT and HTTP or HTTPS URLs`,
      );
    return mapped;
  });
  return real.join(",");
}

/** The value of --initial-cluster. @throws RealEtcdError */
export function membersToDial(members: string, addresses: NativeAddresses): string {
  // A name may contain any character but "," and "=".
  return members.replace(/=([^,]*)/g, (_, url: string) => `=${urlsToDial(url, addresses)}`);
}

/** @throws RealEtcdError unless each is an HTTP URL with an address of this host */
export function urlsToListenOn(urls: string, addresses: NativeAddresses): string {
  if (urls === "") return urls;
  const { book } = addresses;
  const own = book.listenAt({ host: "", port: 0 }).host;
  const real = urls.split(",").map((url) => {
    const refusal = new RealEtcdError(`cannot listen on ${url}: real etcd listens only on its host's address, ${own}`);
    const mapped = mapUrl(url, (address) => {
      const at = book.resolve(address);
      if (at.host !== own) throw refusal;
      addresses.listensOn(at);
      return at;
    });
    if (mapped === undefined || !/:\d+$/.test(mapped)) throw refusal;
    return mapped;
  });
  // The host's address and 127.0.0.1 are the same address, which can be bound only once.
  return [...new Set(real)].join(",");
}

/** @returns the addresses on which the program will listen @throws RealEtcdError if it would connect outside the lab */
export function checkedListeners(addresses: NativeAddresses): readonly Address[] {
  const { refusal, listeners } = addresses.check();
  if (refusal !== undefined) throw new RealEtcdError(refusal);
  return listeners;
}

/**
 * Checks a translated path.
 * @param root the real path of the host's root directory
 * @param suffix of a sibling that the program writes first, such as ".part"
 * @throws RealEtcdError
 */
export function checkedPath(real: string, root: string, suffix: string): string {
  // The root's siblings are outside the host.
  if (!real.startsWith(root + sep)) throw new RealEtcdError("real etcd cannot use the host's root directory in a lab");
  for (const path of [real, real + suffix]) refuseLinks(path);
  return real;
}

/**
 * A real program follows a symbolic link on the computer, where it may lead out of the host.
 * @param path a real path, which need not exist
 * @throws RealEtcdError if it is a link, or a directory that contains one
 */
function refuseLinks(path: string): void {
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

export interface RealEnvironment {
  readonly env: Readonly<Record<string, string>>;
  /** a line for each of the program's own variables that is not passed */
  readonly notices: readonly string[];
}

/** etcd too ignores a variable or a key that it does not know, so the program still runs. */
export const notPassed = (what: string): string =>
  `lab: ${what} is not known to the lab, and is not passed to real etcd\n`;

/**
 * The environment of a real program. Other variables, such as LD_PRELOAD or a proxy, could run or reach anything.
 * @param prefix of the program's own variables: "ETCD_"
 * @param translate the real value of a flag
 */
export function realEnvironment(
  env: Readonly<Record<string, string | undefined>>,
  prefix: string,
  known: Settings,
  translate: (flag: string, value: string) => string,
): RealEnvironment {
  // Windows needs it to load its socket library.
  const real: Record<string, string> = process.env["SystemRoot"] ? { SystemRoot: process.env["SystemRoot"] } : {};
  const notices: string[] = [];
  for (const [name, value = ""] of Object.entries(env)) {
    if (/^GO(?:GC|MAXPROCS|MEMLIMIT)$/.test(name)) real[name] = value;
    if (!name.startsWith(prefix)) continue;
    const flag = name.slice(prefix.length).toLowerCase().replaceAll("_", "-");
    if (/^[A-Z0-9_]+$/.test(name) && known.has(flag)) real[name] = translate(flag, value);
    else notices.push(notPassed(`the variable ${name}`));
  }
  return { env: real, notices };
}
