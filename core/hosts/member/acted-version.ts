/**
 * Which etcd a program file of a host stands for. All of them are the same program; one whose text names a version goes by it, so that
 * rolling upgrades and downgrades can be practised by putting another file in its place.
 */
import { readFileSync, statSync } from "node:fs";
import { VERSION_VARIABLE } from "../../base/platform/etcd-versions.ts";
import type { HostFiles } from "../../userland/world.ts";

/** a program file of a lab is a few lines */
const BYTES_MAX = 4096;

/** @param program the first word of a command line @returns undefined: its file names none */
export function actedVersion(program: string, tree: HostFiles): string | undefined {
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
    return ""; // a link that leads in a circle, say: /usr/bin has the program all the same
  }
}
