/** Named time zones, from the JavaScript engine's database. */

const DAY_MS = 86_400_000;
const clocks = new Map<string, Intl.DateTimeFormat>();

/** @throws RangeError if the zone is unknown */
function clockOf(timeZone: string): Intl.DateTimeFormat {
  const parts = {
    year: "numeric",
    month: "numeric",
    day: "numeric",
    hour: "numeric",
    minute: "numeric",
    second: "numeric",
  } as const;
  if (!clocks.has(timeZone))
    clocks.set(timeZone, new Intl.DateTimeFormat("en-US", { timeZone, hourCycle: "h23", ...parts }));
  return clocks.get(timeZone)!;
}

export function isZone(name: string): boolean {
  try {
    return /^[a-z]/i.test(name) && clockOf(name) !== undefined;
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

/** The zone's offset from UTC at an instant, ms. */
export function zoneOffset(zone: string, at: number): number {
  const parts = clockOf(zone).formatToParts(at);
  const part = (type: string): number => Number(parts.find((one) => one.type === type)!.value);
  return (
    Date.UTC(part("year"), part("month") - 1, part("day"), part("hour"), part("minute"), part("second")) -
    Math.floor(at / 1000) * 1000
  );
}

/**
 * The instants at which the zone's clocks show this time, earliest first: none if they skip it, two if they are set
 * back.
 */
export function instantsOf(shown: number, zone: string): number[] {
  return [shown - DAY_MS, shown + DAY_MS]
    .map((near) => shown - zoneOffset(zone, near))
    .filter((at) => at + zoneOffset(zone, at) === shown);
}
