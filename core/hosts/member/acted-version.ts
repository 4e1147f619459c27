/**
 * Which etcd a program file of a host stands for. All of them are the same program; one whose text names a version goes by it, so that
 * rolling upgrades and downgrades can be practised by putting another file in its place.
 */
import { readFileSync, statSync } from "node:fs";
import { VERSION_VARIABLE } from "../../ground/platform/etcd-versions.ts";
import type { HostFiles } from "../shell/world.ts";

/** a program file of a lab is a few lines */
const BYTES_MAX = 4096;
const INSTALLED = "/usr/local/bin/";

/** @param program the first word of a command line @returns undefined: its file names none */
export function actedVersion(program: string, tree: HostFiles): string | undefined {
  const path = tree.real(program.includes("/") ? program : INSTALLED + program);
  const info = statSync(path, { throwIfNoEntry: false });
  if (info?.isFile() !== true || info.size > BYTES_MAX) return undefined;
  return new RegExp(`^\\s*${VERSION_VARIABLE}=(\\d+\\.\\d+\\.\\d+)\\b`, "m").exec(readFileSync(path, "utf8"))?.[1];
}
