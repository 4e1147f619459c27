/** Names that somebody has added to a host's /etc/hosts, such as that of a load balancer. The lab's own names stay what they are. */
import { existsSync, readFileSync } from "node:fs";
import { isIP } from "node:net";
import type { Address, HostAddressBook } from "../ground/platform/address-book.ts";
import type { HostFiles } from "./shell/world.ts";

export function withHostsFile(book: HostAddressBook, files: HostFiles): HostAddressBook {
  const named = (address: Address): Address => {
    const name = address.host.toLowerCase();
    if (name === "" || isIP(name) !== 0 || book.names?.has(name) === true || !existsSync(files.real("/etc/hosts"))) return address;
    const lines = readFileSync(files.real("/etc/hosts"), "utf8")
      .toLowerCase()
      .split("\n")
      .map((line) => line.replace(/#.*/, "").trim().split(/\s+/));
    return { ...address, host: lines.find((words) => words.indexOf(name) > 0)?.[0] ?? address.host };
  };
  return { ...book, resolve: (address) => book.resolve(named(address)), listenAt: (address) => book.listenAt(named(address)) };
}
