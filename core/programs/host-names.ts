/** Name resolution on a lab host: the names that the lab assigns, and those that users add to /etc/hosts. */
import { isIP } from "node:net";
import type { LabNames } from "../base/platform/address-book.ts";
import { followLinks, pathMappingUnder } from "../base/platform/node/follow-links.ts";
import type { HostAddresses } from "../base/probe/channel.ts";
import { type HostsLine, lineOf, readHostsFile } from "./hosts-file.ts";

const linesBelow = (root: string): HostsLine[] =>
  readHostsFile({ real: (name) => followLinks(name, "/", pathMappingUnder(root)) });

export class HostNames implements LabNames {
  /** today's addresses by the lab's names, by themselves and by those of earlier days */
  private readonly given: ReadonlyMap<string, string>;
  /** by the hosts' own names */
  private readonly roots: ReadonlyMap<string, string>;

  constructor(private readonly host: HostAddresses) {
    this.given = new Map([
      ...Object.values(host.hosts).map((address) => [address, address] as const),
      ...Object.entries(host.hosts),
    ]);
    this.roots = new Map(Object.entries(host.roots ?? {}));
  }

  /** The address that this host's file has for a name, or else the name. A host's own name (m1) stays what it is. */
  meant(name: string): string {
    const root = this.roots.get(this.host.self);
    if (root === undefined || name === "" || name === "localhost" || isIP(name) !== 0 || this.roots.has(name))
      return name;
    const address = lineOf(linesBelow(root), name)?.address;
    if (address === undefined) return name;
    // lines pasted from a guide give etcd1 the address that it has there, which is none here
    return this.given.has(name) && (address === "127.0.0.1" || !this.given.has(address)) ? name : address;
  }

  has(name: string): boolean {
    return this.given.has(name) || this.written().includes(name);
  }

  all(): readonly string[] {
    return [...this.given.keys(), ...this.written()];
  }

  /** In any host's file: a client's names for a member need not be the member's. */
  private written(): string[] {
    const lines = [...this.roots.values()].flatMap(linesBelow);
    return lines.flatMap(({ address, names }) =>
      this.given.has(address) ? names.map((name) => name.toLowerCase()) : [],
    );
  }
}
