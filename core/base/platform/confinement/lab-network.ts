/**
 * Decides which TCP addresses the programs of a lab may connect to: those on which the same lab listens, and those that
 * the user allows. The decision is made for the real address, after all translation. Any other spelling of an address
 * matches no listener, so it is refused without being parsed or resolved.
 */
import { isIP } from "node:net";
import type { Address, ConfinedNetwork, NetworkSettings } from "../address-book.ts";
import { addressKey, ALLOW_VARIABLE } from "./allowed-addresses.ts";
import { Listeners } from "./listeners.ts";

export class OutsideLabError extends Error {
  override readonly name = "OutsideLabError";
  readonly code = "lab.outside";
  /** A name may instead be missing from the host's /etc/hosts, so clients report it as their resolver would. */
  readonly isName: boolean;
  readonly advice: string;

  constructor(place: Address) {
    const key = addressKey(place);
    const isName = /^[a-z][\w.-]*$/i.test(place.host);
    const start = `start Quorum Lab with ${ALLOW_VARIABLE}=${key}`;
    const advice = isName
      ? `If ${key} is outside this lab, ${start}`
      : `${key} is outside this lab. To allow it, ${start}`;
    super(isName ? `lookup ${place.host}: no such host. ${advice}` : advice);
    this.isName = isName;
    this.advice = advice;
  }
}

export function unknownName(name: string): NodeJS.ErrnoException {
  return Object.assign(new Error(`getaddrinfo ENOTFOUND ${name}`), { code: "ENOTFOUND", syscall: "getaddrinfo" });
}

export class LabNetwork implements ConfinedNetwork {
  private readonly listeners: Listeners;
  private readonly allowed: ReadonlySet<string>;
  private readonly reported = new Set<string>();

  /**
   * @param isLabAddress whether a real IP address is in the lab's network
   * @param onOutside called once for each address outside the lab that is refused
   * @param isUnreachable whether a real address is in the lab, but no running host has it
   */
  constructor(
    settings: NetworkSettings,
    private readonly isLabAddress: (address: string) => boolean,
    private readonly onOutside?: (message: string) => void,
    private readonly isUnreachable: (place: Address) => boolean = () => false,
  ) {
    this.listeners = new Listeners(settings.listeners);
    this.allowed = new Set(settings.allowed);
  }

  allows(address: Address): boolean {
    return this.allowed.size > 0 && this.allowed.has(addressKey(address));
  }

  allowsName(name: string): boolean {
    return [...this.allowed].some((key) => key.startsWith(`${name.toLowerCase()}:`));
  }

  refusal(place: Address): NodeJS.ErrnoException | undefined {
    if (this.allows(place)) return undefined;
    const { host, port } = place;
    const isAddress = isIP(host) !== 0;
    if (isAddress && this.listeners.has(place)) return undefined;
    const code = isAddress && (this.isUnreachable(place) ? "EHOSTUNREACH" : this.isLabAddress(host) && "ECONNREFUSED");
    if (code !== false) {
      const details = { code, syscall: "connect", address: host, port };
      return Object.assign(new Error(`connect ${code} ${host}:${port}`), details);
    }
    // A name without a domain is most likely a mistyped name of a host.
    if (/^[a-z][\w-]*$/i.test(host)) return unknownName(host);
    const error = new OutsideLabError(place);
    if (this.onOutside !== undefined && !this.reported.has(error.message)) {
      this.reported.add(error.message);
      this.onOutside(error.message);
    }
    return error;
  }

  listens(place: Address, pid: number): () => void {
    return this.listeners.add(place, pid);
  }
}
