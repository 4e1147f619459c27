const UNITS = [
  [86_400_000, "day"],
  [3_600_000, "hour"],
  [60_000, "minute"],
  [1000, "second"],
] as const;

/** A duration in its largest whole unit, such as "3 hours". */
export function roughDuration(ms: number): string {
  const [size, unit] = UNITS.find(([least]) => ms >= least) ?? UNITS[3];
  const count = Math.max(0, Math.floor(ms / size));
  return `${count} ${unit}${count === 1 ? "" : "s"}`;
}
