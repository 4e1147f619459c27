/**
 * Translates and checks the addresses that are given to a native program: real etcd, its tools, or an upstream
 * kube-apiserver. Such a program opens its own sockets, so the lab can check them only before it starts.
 */
import { spawnSync } from "node:child_process";
import type { Address, HostAddressBook } from "../base/platform/address-book.ts";
import { OutsideLabError } from "../base/platform/confinement/lab-network.ts";
import { AS_NODE, cleanEnvironment } from "./member/member-process.ts";

const URL_PARTS = /^(https?:\/\/)?(\[[\da-f:.]*\]|[\w.-]*)(?::(\d+))?(\/[\w./~-]*)?$/i;

/**
 * @param noPort called for a URL without a port, which stays as it is
 * @returns undefined unless it is an HTTP URL, or a host and port
 */
export function mapUrl(
  url: string,
  map: (address: Address) => Address,
  noPort?: (address: Address) => void,
): string | undefined {
  const [, scheme = "", host, port, path = "/"] = URL_PARTS.exec(url.trim()) ?? [];
  // gRPC takes unix:2379 for a socket file.
  if (host === undefined || /^unix(?:s|-abstract)?$/i.test(host) || (scheme === "" && path !== "/")) return undefined;
  if (port === undefined) {
    noPort?.({ host, port: /^http:/i.test(scheme) ? 80 : 443 });
    return url.trim();
  }
  const real = map({ host, port: Number(port) });
  return `${scheme}${real.host === "::1" ? "[::1]" : real.host}:${real.port}${path === "/" ? "" : path}`;
}

export interface CheckedAddresses {
  /** why the program must not start */
  readonly refusal?: string;
  /** the real addresses that will be the lab's when the program has started */
  readonly listeners: readonly Address[];
}

export class NativeAddresses {
  private readonly dialed: Address[] = [];
  private readonly bound: Address[] = [];

  constructor(readonly book: HostAddressBook) {}

  /** @returns the URL with its real address; undefined as for `mapUrl` */
  toDial(url: string): string | undefined {
    const note = (place: Address): Address => (this.dialed.push(place), place);
    return mapUrl(url, (address) => note(this.book.resolve(address)), note);
  }

  /** @param place a real address of the host */
  listensOn(place: Address): void {
    this.bound.push(place);
  }

  /** A port of the lab without a listener is accepted if it is free, because a peer may start later. */
  check(): CheckedAddresses {
    const { network } = this.book;
    if (network === undefined) return { listeners: [] };
    for (const place of this.dialed) {
      const error = network.refusal(place);
      if (error instanceof OutsideLabError) return { refusal: error.message, listeners: [] };
      if (error?.code === "ENOTFOUND") return { refusal: `lookup ${place.host}: no such host`, listeners: [] };
    }
    const isUnused = (place: Address): boolean => network.refusal(place) !== undefined;
    const taken = takenAmong([...this.dialed, ...this.bound].filter(isUnused)).filter(isUnused);
    // The program itself reports that it cannot bind a port.
    const isBound = ({ host, port }: Address): boolean =>
      this.bound.some((one) => one.host === host && one.port === port);
    const foreign = taken.find((place) => !isBound(place));
    if (foreign !== undefined) return { refusal: new OutsideLabError(foreign).message, listeners: [] };
    return { listeners: this.bound.filter((place) => !taken.includes(place)) };
  }
}

/** The records are removed when the process exits (lab/startup/network-setup.ts). */
export function recordListeners(
  { pid }: { readonly pid: number | undefined },
  listeners: readonly Address[],
  book: HostAddressBook,
): void {
  if (pid !== undefined) for (const place of listeners) book.network?.listens(place, pid);
}

/** Prints the index of each address that it cannot bind. */
const BIND_EACH = `(async () => {
  for (const [at, place] of JSON.parse(process.argv[1]).entries())
    await new Promise((done) => {
      const server = require("node:net").createServer().on("error", () => done(console.log(String(at))));
      server.listen(place, () => server.close(done));
    });
})()`;

/** Node binds only asynchronously, but a program starts synchronously. A child process therefore tries the ports. */
function takenAmong(places: readonly Address[]): readonly Address[] {
  if (places.length === 0) return [];
  // A wildcard listener also holds the port on an address that no host has. There, the test disturbs no starting member.
  const tried = places.map(({ host, port }) => ({ host: host.replace(/(?<!^127\.0\.0)\.\d+$/, ".254"), port }));
  const { status, stdout } = spawnSync(process.execPath, ["-e", BIND_EACH, JSON.stringify(tried)], {
    env: { ...cleanEnvironment(), ...AS_NODE },
    encoding: "utf8",
    windowsHide: true,
  });
  return status === 0 ? places.filter((_, at) => stdout.split("\n").includes(String(at))) : places;
}
