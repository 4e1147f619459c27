/** Splits a date into tokens. Each token has a letter for its kind, so that sequences can be matched with patterns. */

export type Unit = "year" | "month" | "day" | "hour" | "minute" | "second";

/**
 * U number, N signed number, F and G the same with a fraction; D day of the week, M month, m am or pm, u unit, o
 * ordinal, a "ago", s "yesterday", z zone, d "DST", T the letter T. Other characters are their own kind.
 */
export interface Token {
  readonly kind: string;
  readonly value: number;
  readonly digits: number;
  readonly nanos: number;
  readonly unit: Unit;
}

const DAYS = ["sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday"];
const MONTHS = [
  "january",
  "february",
  "march",
  "april",
  "may",
  "june",
  "july",
  "august",
  "september",
  "october",
  "november",
  "december",
];
const ORDINALS = [
  "last",
  "this",
  "next",
  "",
  "third",
  "fourth",
  "fifth",
  "sixth",
  "seventh",
  "eighth",
  "ninth",
  "tenth",
  "eleventh",
  "twelfth",
];

const UNITS: Readonly<Record<string, readonly [Unit, number]>> = {
  year: ["year", 1],
  month: ["month", 1],
  fortnight: ["day", 14],
  week: ["day", 7],
  day: ["day", 1],
  hour: ["hour", 1],
  minute: ["minute", 1],
  min: ["minute", 1],
  second: ["second", 1],
  sec: ["second", 1],
};

const OTHERS: Readonly<Record<string, readonly [kind: string, value: number]>> = {
  am: ["m", 0],
  pm: ["m", 12],
  ago: ["a", -1],
  hence: ["a", 1],
  today: ["s", 0],
  now: ["s", 0],
  tomorrow: ["s", 1],
  yesterday: ["s", -1],
  first: ["o", 1],
  dst: ["d", 1],
  sept: ["M", 8],
  tues: ["D", 2],
  wednes: ["D", 3],
  thur: ["D", 4],
  thurs: ["D", 4],
};

/** Hours east of Greenwich. */
const ZONES: Readonly<Record<string, number>> = {
  ...{
    gmt: 0,
    ut: 0,
    utc: 0,
    wet: 0,
    west: 1,
    bst: 1,
    cet: 1,
    cest: 2,
    met: 1,
    mest: 2,
    eet: 2,
    eest: 3,
    msk: 3,
    msd: 4,
  },
  ...{
    nst: -3.5,
    ndt: -2.5,
    ast: -4,
    adt: -3,
    est: -5,
    edt: -4,
    cst: -6,
    cdt: -5,
    mst: -7,
    mdt: -6,
    pst: -8,
    pdt: -7,
    akst: -9,
    akdt: -8,
    hst: -10,
  },
  ...{ wat: 1, cat: 2, sast: 2, eat: 3, ist: 5.5, sgt: 8, kst: 9, jst: 9, nzst: 12, nzdt: 13, z: 0 },
};
/** Military zones: A is one hour east, N one hour west. */
const EAST = "abcdefghiklm";
const WEST = "nopqrstuvwxy";

const PIECE = /\s*(?:\([^)]*\)|([-+]?)\s*(\d+)(?:[.,](\d+))?|([a-z][a-z.]*)|(\S))/gy;

function word(written: string): Token | undefined {
  const token = (kind: string, value: number, unit: Unit = "day"): Token => ({
    kind,
    value,
    digits: 0,
    nanos: 0,
    unit,
  });
  const text = written.replaceAll(".", "");
  const named = (names: readonly string[]): number =>
    names.findIndex((name) => name === text || (text.length === 3 && name.startsWith(text)));
  const [month, day] = [named(MONTHS), named(DAYS)];
  if (month >= 0) return token("M", month);
  if (day >= 0) return token("D", day);
  if (text === "t") return token("T", 0);
  const zone = ZONES[text];
  if (zone !== undefined) return token("z", zone * 3600);
  const unit = UNITS[text] ?? UNITS[text.replace(/s$/, "")];
  if (unit !== undefined) return token("u", unit[1], unit[0]);
  const ordinal = text === "" ? -1 : ORDINALS.indexOf(text);
  if (ordinal >= 0) return token("o", ordinal - 1);
  const other = OTHERS[text];
  if (other !== undefined) return token(...other);
  if (text.length !== 1 || text === "j") return undefined;
  return token("z", (EAST.indexOf(text) + 1 || -(WEST.indexOf(text) + 1)) * 3600);
}

/** @returns undefined if the text contains an unknown word */
export function tokensOf(text: string): readonly Token[] | undefined {
  const tokens: Token[] = [];
  for (const [, sign, digits, fraction, letters, char] of text.toLowerCase().trim().matchAll(PIECE)) {
    if (digits !== undefined) {
      const kind = fraction === undefined ? (sign === "" ? "U" : "N") : sign === "" ? "F" : "G";
      const factor = sign === "-" ? -1 : 1;
      const nanos = Number((fraction ?? "").slice(0, 9).padEnd(9, "0"));
      tokens.push({ kind, value: factor * Number(digits), digits: digits.length, nanos: factor * nanos, unit: "day" });
    } else if (letters !== undefined) {
      const token = word(letters);
      if (token === undefined) return undefined;
      tokens.push(token);
    } else if (char !== undefined && !/[-+]/.test(char))
      tokens.push({ kind: char, value: 0, digits: 0, nanos: 0, unit: "day" });
  }
  return tokens;
}
