/** Time spans as systemd writes them (systemd.time(7)): "5min 20s", "1h", "90" (seconds), "500ms", "1 day". */

const SCALES: readonly (readonly [RegExp, number])[] = [
  [/^(us|usec|µs)$/, 0.001],
  [/^(ms|msec)$/, 1],
  [/^(|s|sec|second|seconds)$/, 1000],
  [/^(m|min|minute|minutes)$/, 60_000],
  [/^(h|hr|hour|hours)$/, 3_600_000],
  [/^(d|day|days)$/, 86_400_000],
  [/^(w|week|weeks)$/, 604_800_000],
  [/^(M|month|months)$/, 2_629_800_000],
  [/^(y|year|years)$/, 31_557_600_000],
];

const PART = /(\d*\.\d+|\d+)\s*([a-zA-Zµ]*)\s*/g;

/** Milliseconds; Infinity for "infinity"; undefined if the text is invalid. */
export function parseSpan(text: string): number | undefined {
  const whole = text.trim();
  if (whole === "infinity") return Number.POSITIVE_INFINITY;
  if (whole === "" || whole.replace(PART, "") !== "") return undefined;
  let sum = 0;
  for (const [, value = "", unit = ""] of whole.matchAll(PART)) {
    const scale = SCALES.find(([pattern]) => pattern.test(unit))?.[1];
    if (scale === undefined) return undefined;
    sum += Number(value) * scale;
  }
  return sum;
}

const PARTS: readonly (readonly [string, number])[] = [
  ["y", 31_557_600],
  ["month", 2_629_800],
  ["w", 604_800],
  ["day", 86_400],
  ["h", 3600],
  ["min", 60],
  ["s", 1],
];

/** Formats the two largest units, as in "1h 2min"; "0" for zero. */
export function formatSpan(ms: number): string {
  if (ms > 0 && ms < 1000) return `${Math.max(1, Math.round(ms))}ms`;
  let rest = Math.max(0, Math.floor(ms / 1000));
  const words: string[] = [];
  for (const [name, size] of PARTS) {
    if (words.length === 2) break;
    const count = Math.floor(rest / size);
    if (count === 0) continue;
    rest -= count * size;
    const plural = count > 1 && (name === "day" || name === "month") ? "s" : "";
    words.push(`${count}${name.length > 3 || name === "day" ? " " : ""}${name}${plural}`);
  }
  return words.length === 0 ? "0" : words.join(" ");
}
