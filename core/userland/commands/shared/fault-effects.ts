/** The effects of injected disk, link and clock faults on the tools that measure a host. */
import { setImmediate } from "node:timers/promises";
import { pause } from "../../../base/platform/pause.ts";
import type { ShellControl } from "../command.ts";
import { fdatasyncSync } from "../../../base/platform/confinement/fs.ts";

type Place = Pick<ShellControl, "host" | "world">;

/** @returns undefined where it is not in force */
const amountOf = ({ world }: Place, id: string): number | undefined =>
  world.faults.active().find((fault) => fault.id === id)?.amount;

/** ms that the host's time of day is ahead */
export const skewOf = (place: Place): number => amountOf(place, `clock-skew:${place.host.name}`) ?? 0;

export const isDiskFull = (place: Place): boolean => amountOf(place, `disk-full:${place.host.name}`) !== undefined;

/** @throws ENOSPC */
export function throwIfDiskFull(place: Place): void {
  if (isDiskFull(place)) throw Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
}

/**
 * A real sync of an open file, and what a member's would take longer. The lab stands still for the first, so that its
 * other work is not counted as the disk's.
 * @returns ms that it took @throws EIO
 */
export async function syncFile(place: Place, file: number, signal: AbortSignal): Promise<number> {
  const started = performance.now();
  fdatasyncSync(file);
  const [own, delay] = [performance.now() - started, amountOf(place, `slow-fsync:${place.host.name}`)];
  await (delay === undefined ? setImmediate() : pause(delay, signal));
  if (amountOf(place, `failing-fsync:${place.host.name}`) !== undefined)
    throw Object.assign(new Error("i/o error"), { code: "EIO" });
  return own + (delay ?? 0);
}

/** Both ways must be open: the answer comes back along the other one. */
export function isCut(place: Place, other: string): boolean {
  return [`cut:${place.host.name}>${other}`, `cut:${other}>${place.host.name}`].some(
    (id) => amountOf(place, id) !== undefined,
  );
}

/**
 * @returns ms that a packet and its answer take longer, for each answer that comes: none, one, or more where they are
 *   doubled
 */
export function roundTrips(place: Place, other: string): number[] {
  if (isCut(place, other)) return [];
  const way = (link: string, before: number): number[] => {
    const amount = (kind: string): number => amountOf(place, `${kind}:${link}`) ?? 0;
    const copies = Math.random() < amount("loss") ? 0 : Math.random() < amount("duplicate") ? 2 : 1;
    return Array.from({ length: copies }, () => before + amount("delay") + Math.random() * amount("jitter"));
  };
  const own = place.host.name;
  return way(`${own}>${other}`, 0).flatMap((there) => way(`${other}>${own}`, there));
}
