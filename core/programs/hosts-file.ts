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

/** @returns empty if the file is missing or is not a regular file */
export function readHostsFile(tree: { real(name: string): string }): HostsLine[] {
  let text: string;
  try {
    const path = tree.real(HOSTS_FILE);
    const stats = statSync(path);
    // reading a pipe or a huge file would block the program
    text = stats.isFile() && stats.size <= BYTES_MAX ? readFileSync(path, "utf8") : "";
  } catch {
    // as in the C library, resolution continues with other sources
    return [];
  }
  return text.split("\n").flatMap((line) => {
    const [address = "", ...names] = line.replace(/#.*/s, "").trim().split(/\s+/);
    return names.length === 0 ? [] : [{ address, names }];
  });
}

/** The first line with that name. Lab hosts have only IPv4 addresses. */
export function lineOf(lines: readonly HostsLine[], name: string): HostsLine | undefined {
  const wanted = name.toLowerCase();
  return lines.find(
    ({ address, names }) => !address.includes(":") && names.some((one) => one.toLowerCase() === wanted),
  );
}
