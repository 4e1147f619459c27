/**
 * The address book of a lab host. Used by the lab itself and by the programs that it starts on the host, which read it
 * from their environment.
 */
import type { Address, HostAddressBook } from "../base/platform/address-book.ts";
import { plainAddressBook } from "../base/platform/address-book.ts";
import { mapToLoopback } from "../base/platform/port-mapping.ts";
import { isWildcardHost } from "../base/platform/listening.ts";
import { HOST_ADDRESSES, type HostAddresses } from "../base/probe/channel.ts";
import { AddressRegister } from "../base/platform/node/address-register.ts";
import { HostNames } from "./host-names.ts";
import { HostRouter, subnetOf } from "./host-router.ts";
import { hostStoredAddresses } from "./host-stored-addresses.ts";
import { translatorOf } from "../base/platform/confinement/server-process.ts";
import { LabNetwork } from "../base/platform/confinement/lab-network.ts";

/** includes "*", which some programs use for all addresses */
const ownNames = new Set(["localhost", "127.0.0.1", "::1", "[::1]", "*"]);

/**
 * Resolves as `HostAddresses` says: loopback means the host itself, names are looked up, ports are mapped.
 * @param onOutside as for `LabNetwork`
 */
export function hostAddressBook(host: HostAddresses, onOutside?: (message: string) => void): HostAddressBook {
  const own = host.hosts[host.self];
  const others = new Set(Object.values(host.hosts).filter((address) => address !== own));
  const names = new HostNames(host);
  const inLab = (address: Address): Address => {
    const meant = names.meant(address.host);
    // dialing a wildcard address connects to the local host, as in the OS
    const name = ownNames.has(meant) || isWildcardHost(meant) ? host.self : meant;
    const port = host.ports[`${name}:${address.port}`] ?? host.ports[`${meant}:${address.port}`] ?? address.port;
    return { host: Object.hasOwn(host.hosts, name) ? host.hosts[name]! : meant, port };
  };
  const onMachine = (at: Address): Address =>
    host.folded === true && (at.host === own || others.has(at.host)) ? mapToLoopback(at) : at;
  const isLabAddress = (address: string): boolean =>
    address === own ||
    (host.folded === true && address === "127.0.0.1") ||
    (own !== "127.0.0.1" && subnetOf(address) === subnetOf(own ?? ""));
  const network =
    host.network &&
    new LabNetwork(host.network, isLabAddress, onOutside, (place): boolean => router?.isUnreachable(place) === true);
  const resolve = (address: Address): Address => {
    if (address.port === 0) return inLab(address);
    // With a port that the user has allowed, loopback means the computer.
    if (ownNames.has(address.host) && network?.allows(address) === true)
      return { host: address.host.includes(":") ? "::1" : "127.0.0.1", port: address.port };
    return onMachine(inLab(address));
  };
  const router = host.routes === undefined ? undefined : new HostRouter(host, host.routes, resolve);
  // The lab's subnet stands for a real network, on which a host has only its own addresses.
  const isLoopback = (address: string): boolean =>
    /^127(\.\d{1,3}){3}$/.test(address) &&
    (subnetOf(address) === "127.0.0" || subnetOf(address) !== subnetOf(own ?? "")) &&
    !others.has(address);
  const { register, roots = host.hosts } = host;
  return {
    resolve,
    ...(register !== undefined && {
      stored: hostStoredAddresses({ resolve }, Object.keys(roots), new AddressRegister(register)),
    }),
    ...(network && { network }),
    ...(router && { router }),
    names,
    listenAt(address) {
      const at = inLab(address);
      if (router?.ownerOf(at.host) === host.self) return onMachine(inLab({ ...address, host: host.self }));
      if (at.host === own || (isLoopback(at.host) && router?.isSecondary(at.host) !== true)) return onMachine(at);
      throw Object.assign(new Error(`listen EADDRNOTAVAIL: address not available ${address.host}:${address.port}`), {
        code: "EADDRNOTAVAIL",
      });
    },
  };
}

/** @returns undefined outside a lab host @throws Error if the variable does not describe a lab host */
export function hostOf(env: Readonly<Record<string, string | undefined>>): HostAddresses | undefined {
  const text = env[HOST_ADDRESSES];
  if (text === undefined || text === "") return undefined;
  const host = JSON.parse(text) as Partial<HostAddresses>;
  if (typeof host.self !== "string" || typeof host.hosts !== "object" || typeof host.ports !== "object") {
    throw new Error(`${HOST_ADDRESSES} does not describe a host: ${text}`);
  }
  return host as HostAddresses;
}

/** @throws Error as `hostOf` */
export function addressBookOf(env: Readonly<Record<string, string | undefined>>): HostAddressBook {
  const host = hostOf(env);
  const socket = translatorOf(env);
  // Like the real programs, the servers often log only a timeout.
  const explain = (message: string): void => void process.stderr.write(`lab: ${message}\n`);
  return host === undefined ? plainAddressBook : { ...hostAddressBook(host, explain), ...(socket && { socket }) };
}
