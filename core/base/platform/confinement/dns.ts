/**
 * `node:dns`, for programs that may run on a lab's host. A query would leave the lab, so there only the names that the
 * user allows are looked up.
 */
import type { LookupAddress, SrvRecord } from "node:dns";
import dns from "node:dns/promises";
import { isIP } from "node:net";
import type { AddressBook } from "../address-book.ts";
import { unknownName } from "./lab-network.ts";

export { getServers } from "node:dns/promises";

/** @returns at least one address */
export async function lookup(name: string, { network }: AddressBook): Promise<LookupAddress[]> {
  if (network !== undefined && isIP(name) === 0 && name !== "localhost" && !network.allowsName(name))
    throw unknownName(name);
  return dns.lookup(name, { all: true });
}

/** @returns one address, IPv4 before IPv6, as Go chooses it */
export async function lookupOne(name: string, book: AddressBook): Promise<string> {
  const all = await lookup(name, book);
  return (all.find(({ family }) => family === 4) ?? all[0]!).address;
}

export async function reverse(address: string, { network }: AddressBook): Promise<string[]> {
  if (network !== undefined) throw unknownName(address);
  return dns.reverse(address);
}

export async function resolveSrv(name: string, { network }: AddressBook): Promise<SrvRecord[]> {
  if (network !== undefined) throw unknownName(name);
  return dns.resolveSrv(name);
}
