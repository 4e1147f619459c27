/** A host's own host name. The lab keeps identifying the host as m1, whatever its host name is. */
import { configLines } from "../config-lines.ts";
import type { HostFiles } from "../world.ts";

export const HOSTNAME_FILE = "/etc/hostname";

export const isHostname = (name: string): boolean =>
  name.length <= 64 && /^[a-z0-9]([a-z0-9-]*[a-z0-9])?(\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*$/i.test(name);

/** The name that a host takes when it starts. @returns undefined where its file has none */
export function staticHostname(files: HostFiles): string | undefined {
  return configLines(files, HOSTNAME_FILE).slice(0, 1).find(isHostname);
}

/** Up to the first dot, as prompts and logs have it. */
export const shortName = (hostname: string): string => hostname.split(".")[0]!;
