/** Resolves a name or an address to a lab host. */
import type { ShellHost, ShellWorld } from "./world.ts";

/** Resolves a name or an address from a shell's host, including its /etc/hosts and the lab's former addresses. */
export function resolveHost(
  { host, world }: { readonly host: ShellHost; readonly world: ShellWorld },
  name: string,
): ShellHost | undefined {
  const known = world.host(name);
  const address = host.addressBook.resolve({ host: name, port: 0 }).host;
  // by name first: the hosts of some labs share one address
  return [known, host].find((one) => one?.address === address) ?? world.host(address) ?? known;
}
