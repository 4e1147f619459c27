/**
 * Reads the configuration files that a host loads at boot or login. The host must boot and accept logins even if such a
 * path is not a readable file.
 */
import type { HostFiles } from "./world.ts";
import { readFileSync, statSync } from "../base/platform/confinement/fs.ts";

const BYTES_MAX = 64 * 1024;

/** @returns the trimmed lines without comments, or none if the path is not a small regular file */
export function configLines(files: HostFiles, name: string): string[] {
  try {
    const path = files.real(name);
    const stats = statSync(path, { throwIfNoEntry: false });
    const lines = stats?.isFile() === true && stats.size <= BYTES_MAX ? readFileSync(path, "utf8").split("\n") : [];
    return lines.map((line) => line.trim()).filter((line) => /^[^#]/.test(line));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    return [];
  }
}
