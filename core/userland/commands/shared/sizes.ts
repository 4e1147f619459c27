/** Parses and formats human-readable sizes: 10K, 5MB, 1GiB, 2b. */

const LETTERS = "KMGTPE";

/** @returns undefined if the size is invalid */
export function bytesOf(text: string): number | undefined {
  const [, digits, unit = "", kind = ""] = /^(\d+)(?:([bcwkKmMgGtTPE])(B|iB)?)?$/.exec(text) ?? [];
  if (digits === undefined) return undefined;
  const plain = { b: 512, c: 1, w: 2 }[unit];
  if (plain !== undefined) return kind === "" ? Number(digits) * plain : undefined;
  return Number(digits) * (kind === "B" ? 1000 : 1024) ** (LETTERS.indexOf(unit.toUpperCase() || "-") + 1);
}

/** @throws EFBIG, as a file system does, for a length that Node.js would reject with an error of its own */
export function fileLength(bytes: number): number {
  if (bytes > Number.MAX_SAFE_INTEGER) throw Object.assign(new Error("file too large"), { code: "EFBIG" });
  return bytes;
}

/** Rounds up like `du -h` and `ls -h`, with one decimal place below ten. */
export function shortSize(bytes: number, base = 1024): string {
  let value = bytes;
  let unit = -1;
  while (value >= base && unit < LETTERS.length - 1) {
    value /= base;
    unit++;
  }
  if (unit < 0) return String(value);
  const short = value < 10 ? Math.ceil(value * 10) / 10 : Math.ceil(value);
  if (short >= base) return `1.0${LETTERS[unit + 1]!}`;
  return `${short < 10 ? short.toFixed(1) : short}${base === 1000 && unit === 0 ? "k" : LETTERS[unit]!}`;
}
