/** Resolves a name or an address to a lab host. */
import type { ShellHost, ShellWorld } from "./world.ts";

/**
 * The host that a name or an address leads to from where a shell stands: by its /etc/hosts too, and by addresses that
 * the lab once had.
 */
export function resolveHost(
  { host, world }: { readonly host: ShellHost; readonly world: ShellWorld },
  name: string,
): ShellHost | undefined {
  const known = world.host(name);
  const address = host.addressBook.resolve({ host: name, port: 0 }).host;
  // by name first: the hosts of some labs share one address
  return [known, host].find((one) => one?.address === address) ?? world.host(address) ?? known;
}
