/** Parses the time intervals of timeout and sleep. */

const UNITS: Readonly<Record<string, number>> = { "": 1, s: 1, m: 60, h: 3600, d: 86_400 };

export function milliseconds(text: string): number | undefined {
  const found = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(text);
  if (text === "infinity") return 2 ** 31 - 1;
  return found === null ? undefined : Math.min(Number(found[1]) * UNITS[found[2]!]! * 1000, 2 ** 31 - 1);
}
