/**
 * A host's /etc/hosts, where users name members and load balancers. It is read on every lookup, so changes take effect
 * immediately.
 */
import { readFileSync, statSync } from "node:fs";

export const HOSTS_FILE = "/etc/hosts";
const BYTES_MAX = 1024 * 1024;

export interface HostsLine {
  readonly address: string;
  /** the canonical one first */
  readonly names: readonly string[];
}

/** @returns none where there is no such file, or something else in its place */
export function readHostsFile(tree: { real(name: string): string }): HostsLine[] {
  let text: string;
  try {
    const path = tree.real(HOSTS_FILE);
    const stats = statSync(path);
    // reading a pipe or gigabytes would hold the program up
    text = stats.isFile() && stats.size <= BYTES_MAX ? readFileSync(path, "utf8") : "";
  } catch {
    // as for the C library: names are then asked for elsewhere
    return [];
  }
  return text.split("\n").flatMap((line) => {
    const [address = "", ...names] = line.replace(/#.*/s, "").trim().split(/\s+/);
    return names.length === 0 ? [] : [{ address, names }];
  });
}

/** The first line with that name. The lab's hosts have addresses of IPv4 only. */
export function lineOf(lines: readonly HostsLine[], name: string): HostsLine | undefined {
  const wanted = name.toLowerCase();
  return lines.find(
    ({ address, names }) => !address.includes(":") && names.some((one) => one.toLowerCase() === wanted),
  );
}
