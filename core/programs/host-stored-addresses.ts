/** Decides which addresses found in etcd's data a lab host may connect to. */
import type { Address, AddressBook } from "../base/platform/address-book.ts";
import type { AddressRegister } from "../base/platform/node/address-register.ts";
import type { StoredAddresses } from "../base/platform/stored-addresses.ts";

/**
 * etcd's client and peer ports, and those of the API server and kubelet. A program of the local computer may listen on
 * other ports of a host's address.
 */
const LAB_PORTS = [2379, 2380, 6443, 10_250];

/** Returns undefined for a Unix socket or an invalid URL. */
function addressIn(url: string): Address | undefined {
  const whole = url.includes("://") || url.startsWith("unix") ? url : `http://${url}`;
  if (!/^https?:/i.test(whole) || !URL.canParse(whole)) return undefined;
  const { hostname, port, protocol } = new URL(whole);
  return { host: hostname.replace(/^\[|\]$/g, ""), port: Number(port || (protocol === "https:" ? 443 : 80)) };
}

/** @param hosts the names of the lab's hosts */
export function hostStoredAddresses(
  book: AddressBook,
  hosts: readonly string[],
  register: AddressRegister,
): StoredAddresses {
  const place = (address: Address): string => {
    const { host, port } = book.resolve(address);
    return `${host} ${port}`;
  };
  const target = (url: string): string => {
    const address = addressIn(url);
    return address === undefined ? url : place(address);
  };
  const own = new Set(hosts.flatMap((host) => LAB_PORTS.map((port) => place({ host, port }))));
  const isAllowed = (url: string, owner?: string): boolean => {
    const wanted = target(url);
    return own.has(wanted) || register.urls(owner).some((one) => target(one) === wanted);
  };
  return {
    refusal: (url, owner) =>
      isAllowed(url, owner)
        ? undefined
        : `Quorum Lab does not connect to ${url}: this address comes from stored data, such as a restored snapshot, and was not entered in this lab`,
    register(url, owner) {
      // Add it even if this host may connect already: a registered loopback URL means another address on other hosts.
      if (!own.has(target(url))) register.add(url, owner);
    },
    isOnHost(url) {
      const address = addressIn(url);
      return (
        address !== undefined &&
        hosts.some((host) => place({ host, port: 0 }) === place({ host: address.host, port: 0 }))
      );
    },
    needsMigration: () => register.needsMigration,
    finishMigration: () => register.finishMigration(),
  };
}
