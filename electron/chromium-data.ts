/**
 * Keeps Chromium's caches and storage out of the top level of the user's data directory. On macOS, Electron's default
 * is that directory.
 */
import { existsSync, renameSync } from "node:fs";
import { join, resolve } from "node:path";

/** Chromium's files that may be at the top level. Only these are moved: everything else may be the user's. */
const CHROMIUM_FILES = [
  "Local Storage",
  "Preferences",
  "Local State",
  "Session Storage",
  "WebStorage",
  "blob_storage",
  "Cache",
  "Code Cache",
  "GPUCache",
  "DawnGraphiteCache",
  "DawnWebGPUCache",
  "Crashpad",
  "Dictionaries",
  "Shared Dictionary",
  "Network Persistent State",
  "TransportSecurity",
  ...["Cookies", "DIPS", "SharedStorage", "Trust Tokens"].flatMap((database) => [
    database,
    `${database}-journal`,
    `${database}-wal`,
  ]),
];

/** @param userData Electron's default, which stays where it is a directory of its own (Linux, Windows) */
export function chromiumDirectory(userData: string, dataDirectory: string): string {
  return resolve(userData) === resolve(dataDirectory) ? join(dataDirectory, "chromium") : userData;
}

/**
 * Moves Chromium's files, the UI's local storage among them. It replaces nothing, so an interrupted move continues at
 * the next start.
 * @returns a message for each file that had to stay
 */
export function adoptChromiumFiles(from: string, to: string): string[] {
  const problems: string[] = [];
  for (const name of CHROMIUM_FILES) {
    if (!existsSync(join(from, name)) || existsSync(join(to, name))) continue;
    try {
      renameSync(join(from, name), join(to, name));
    } catch (error) {
      problems.push(`could not move ${name} into ${to}: ${(error as Error).message}`);
    }
  }
  return problems;
}
