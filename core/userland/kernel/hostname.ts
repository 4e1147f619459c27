/** A host's own host name. The lab keeps identifying the host as m1, whatever its host name is. */
import { configLines } from "../config-lines.ts";
import type { HostFiles } from "../world.ts";

export const HOSTNAME_FILE = "/etc/hostname";

export const isHostname = (name: string): boolean =>
  name.length <= 64 && /^[a-z0-9]([a-z0-9-]*[a-z0-9])?(\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*$/i.test(name);

/** The host name that is set at boot. @returns undefined if the file contains none */
export function staticHostname(files: HostFiles): string | undefined {
  return configLines(files, HOSTNAME_FILE).slice(0, 1).find(isHostname);
}

/** The name up to the first dot, as in prompts and logs. */
export const shortName = (hostname: string): string => hostname.split(".")[0]!;
