/**
 * Finds the etcd version that a program file on a host declares. All such files run the same program, which emulates
 * the version named in the file. This lets users practice rolling upgrades and downgrades by replacing the file.
 */
import { VERSION_VARIABLE } from "../../base/platform/etcd-versions.ts";
import type { HostFiles } from "../../userland/world.ts";
import { readFileSync, statSync } from "../../base/platform/confinement/fs.ts";

/** A lab's program files are only a few lines long. */
const BYTES_MAX = 4096;

/**
 * @param program the first word of a command line
 * @returns undefined if the file names no version
 */
export function emulatedVersion(program: string, tree: HostFiles): string | undefined {
  const text = program.includes("/")
    ? textOf(program, tree)
    : textOf(`/usr/local/bin/${program}`, tree) || textOf(`/usr/bin/${program}`, tree);
  return new RegExp(`^\\s*${VERSION_VARIABLE}=(\\d+\\.\\d+\\.\\d+)\\b`, "m").exec(text)?.[1];
}

function textOf(name: string, tree: HostFiles): string {
  try {
    const path = tree.real(name);
    const info = statSync(path, { throwIfNoEntry: false });
    return info?.isFile() === true && info.size <= BYTES_MAX ? readFileSync(path, "utf8") : "";
  } catch {
    return ""; // For example a symlink loop. The program is still available in /usr/bin.
  }
}
