/** What a host calls itself. The lab goes on knowing it as m1, whatever that is. */
import { readFileSync } from "node:fs";
import { statAt } from "../../../ground/platform/node/in-the-way.ts";
import type { HostFiles } from "../world.ts";

export const HOSTNAME_FILE = "/etc/hostname";
const BYTES_MAX = 4096;

export const isHostname = (name: string): boolean => name.length <= 64 && /^[a-z0-9]([a-z0-9-]*[a-z0-9])?(\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*$/i.test(name);

/** The name that a host takes when it starts. @returns undefined where its file has none */
export function staticHostname(files: HostFiles): string | undefined {
  try {
    const stats = statAt(files, HOSTNAME_FILE);
    const text = stats?.isFile() === true && stats.size <= BYTES_MAX ? readFileSync(files.real(HOSTNAME_FILE), "utf8") : "";
    return [/^\s*([^#\s].*)/m.exec(text)?.[1]?.trim() ?? ""].find(isHostname);
  } catch (error) {
    // as systemd does, it starts all the same
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    return undefined;
  }
}

/** Up to the first dot, as prompts and logs have it. */
export const shortName = (hostname: string): string => hostname.split(".")[0]!;
