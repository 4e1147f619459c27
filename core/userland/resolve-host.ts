/** Resolves a name or an address to a lab host. */
import type { ShellHost, ShellWorld } from "./world.ts";

interface Place {
  readonly host: ShellHost;
  readonly world: ShellWorld;
}

/** What a connection to a name reaches. `host` is undefined if no running host that can be reached has the address. */
export interface Reached {
  readonly address: string;
  readonly host: ShellHost | undefined;
}

/** Unlike `resolveHost`, it also follows a secondary address to its present owner. @returns undefined for an unknown name */
export function reach(place: Place, name: string): Reached | undefined {
  const named = resolveHost(place, name);
  if (named !== undefined) return { address: named.address, host: named.off === true ? undefined : named };
  const { addressBook: book } = place.host;
  const address = book.resolve({ host: name, port: 0 }).host;
  const owner = book.router?.ownerOf(address);
  if (owner !== undefined) return { address, host: place.world.host(owner) };
  return book.router?.isSecondary(address) === true ? { address, host: undefined } : undefined;
}

/** Resolves a name or an address from a shell's host, including its /etc/hosts and the lab's former addresses. */
export function resolveHost({ host, world }: Place, name: string): ShellHost | undefined {
  const known = world.host(name);
  const address = host.addressBook.resolve({ host: name, port: 0 }).host;
  // by name first: the hosts of some labs share one address
  return [known, host].find((one) => one?.address === address) ?? world.host(address) ?? known;
}
