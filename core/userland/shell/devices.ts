/** Device paths such as `/dev/stdin`, `/dev/fd/3` and `/dev/null`. They are not files in a host's tree. */
import type { HostFiles } from "../world.ts";
import type { Shell } from "./shell.ts";

export const NULL = "/dev/null";
const STANDARD = ["in", "out", "err"];

/** @returns the file descriptor that a path refers to */
export function descriptorNamed(name: string): number | undefined {
  const [, number, standard] = /^\/(?:dev|proc\/self)\/fd\/(\d+)$|^\/dev\/std(in|out|err)$/.exec(name) ?? [];
  return standard !== undefined ? STANDARD.indexOf(standard) : number === undefined ? undefined : Number(number);
}

/** A symlink, as from `ln -s /dev/null etcd.log`, acts like the device itself. @param real the resolved path */
export function deviceAt(files: HostFiles, real: string): string | undefined {
  // fast path, because this runs for every path of every program
  if (!/(?:null|stdin|stdout|stderr|fd.\d+)$/.test(real)) return undefined;
  const name = files.shown(real);
  return name === NULL || descriptorNamed(name) !== undefined ? name : undefined;
}

/** Reads a whole script from a device path. @returns undefined for other paths, or if the descriptor is not open */
export async function scriptFrom(name: string, { descriptors, process }: Shell): Promise<string | undefined> {
  if (name === NULL) return "";
  const file = descriptors.get(descriptorNamed(name) ?? -1);
  if (file === undefined) return undefined;
  const parts: Buffer[] = [];
  for (let part = await process.read(file); part !== undefined; part = await process.read(file)) parts.push(part);
  return Buffer.concat(parts).toString("utf8");
}
