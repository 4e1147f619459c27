/** The effects of injected disk, link and clock faults on the tools that measure a host. */
import { setImmediate } from "node:timers/promises";
import { pause } from "../../../base/platform/pause.ts";
import { stallWaitMs } from "../../../contract/faults/link/index.ts";
import { causedFaultId } from "../../../contract/zones/state.ts";
import type { ShellControl } from "../command.ts";
import { fdatasyncSync } from "../../../base/platform/confinement/fs.ts";

type Place = Pick<ShellControl, "host" | "world">;

/** Includes what the fault of a zone adds. @returns undefined if the fault is not active */
function amountOf({ world }: Place, wanted: string): number | undefined {
  const found = world.faults
    .active()
    .filter(({ id, causedBy }) => id === (causedBy === undefined ? wanted : causedFaultId(causedBy, wanted)));
  return found.length === 0 ? undefined : found.reduce((sum, { amount }) => sum + amount, 0);
}

/** How far the host's wall clock is ahead, in ms. */
export const skewOf = (place: Place): number => amountOf(place, `clock-skew:${place.host.name}`) ?? 0;

export const isDiskFull = (place: Place): boolean => amountOf(place, `disk-full:${place.host.name}`) !== undefined;

/** @throws ENOSPC */
export function throwIfDiskFull(place: Place): void {
  if (isDiskFull(place)) throw Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
}

/**
 * Syncs an open file and adds the injected latency that a member would see. The real sync blocks the lab, so that other
 * work is not counted as disk time.
 * @returns the duration in ms
 * @throws EIO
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

/** Both directions must be open, because the reply uses the reverse link. */
export function isCut(place: Place, other: string): boolean {
  return [`cut:${place.host.name}>${other}`, `cut:${other}>${place.host.name}`].some(
    (id) => amountOf(place, id) !== undefined,
  );
}

/** @returns the added round-trip time in ms for each reply: none if the packet is lost, several if it is duplicated */
export function roundTrips(place: Place, other: string): number[] {
  const own = place.host.name;
  return arrivals(place, `${own}>${other}`, 0).flatMap((there) => arrivals(place, `${other}>${own}`, there));
}

/** Like `roundTrips`, for a VRRP advertisement, which has no reply. */
export function advertisementDelays(place: Place, other: string): number[] {
  const link = `${place.host.name}>${other}`;
  return amountOf(place, `vrrp:${link}`) === undefined ? arrivals(place, link, 0) : [];
}

/** @param before ms from now until the packet is sent @returns ms from now until each copy arrives */
function arrivals(place: Place, link: string, before: number): number[] {
  if (amountOf(place, `cut:${link}`) !== undefined) return [];
  const amount = (kind: string): number => amountOf(place, `${kind}:${link}`) ?? 0;
  const copies = Math.random() < amount("loss") ? 0 : Math.random() < amount("duplicate") ? 2 : 1;
  return Array.from({ length: copies }, () => {
    const due = before + amount("delay") + Math.random() * amount("jitter");
    return due + stallWaitMs(amount("stall"), Date.now() + due);
  });
}
