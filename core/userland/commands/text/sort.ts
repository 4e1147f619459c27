/** GNU sort. It compares bytes, as in the C.UTF-8 locale. */
import { createHash, randomBytes } from "node:crypto";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { writeWithUmask } from "../shared/umask.ts";
import { quotedIfNeeded } from "../shared/quoted.ts";
import { linesOf, ToolError, type Tool, tool } from "../shared/tool.ts";
import { compareVersions } from "../shared/version-order.ts";

const SPEC =
  "b,ignore-leading-blanks d,dictionary-order f,ignore-case g,general-numeric-sort i,ignore-nonprinting M,month-sort h,human-numeric-sort " +
  "n,numeric-sort R,random-sort r,reverse V,version-sort c C check:: m,merge s,stable u,unique z,zero-terminated k,key: t,field-separator: " +
  "o,output: S,buffer-size: T,temporary-directory: parallel: files0-from: sort: batch-size: compress-program:";

type Value = string | number;

interface Order {
  /** the sort key of a text, computed once */
  readonly value: (text: string) => Value;
  readonly compare: (a: Value, b: Value) => number;
}

interface Key {
  readonly value: (line: string) => Value;
  readonly compare: Order["compare"];
}

const byBytes = (a: Value, b: Value): number => (a < b ? -1 : a > b ? 1 : 0);
const asIs = (text: string): string => text;

/** The number of digits that a JavaScript number represents exactly. */
const SAFE_DIGITS = 15;

function decimal(text: string): { readonly sign: number; readonly whole: string; readonly digits: string } {
  const [, sign, whole, fraction = ""] = /^[ \t\n]*(-?)0*(\d*)(?:\.(\d*))?/.exec(text)!;
  const digits = fraction.replace(/0+$/, "");
  return { sign: whole === "" && digits === "" ? 0 : sign === "-" ? -1 : 1, whole: whole!, digits };
}

/** Compares decimal numbers of any length. */
function compareDigits(a: string, b: string): number {
  const [x, y] = [decimal(a), decimal(b)];
  if (x.sign !== y.sign) return x.sign - y.sign;
  return x.sign * (x.whole.length - y.whole.length || byBytes(x.whole, y.whole) || byBytes(x.digits, y.digits));
}

const byNumber: Order = {
  value: (text) => {
    const number = /^[ \t\n]*(-?(?:\d+\.?\d*|\.\d+))/.exec(text)?.[1] ?? "0";
    return number.length <= SAFE_DIGITS ? Number(number) : number;
  },
  compare: (a, b) => (typeof a === "number" && typeof b === "number" ? a - b : compareDigits(String(a), String(b))),
};

/** Compares units first: 1K is greater than 900. */
function compareSizes(a: string, b: string): number {
  const rank = (text: string): number => {
    const [, sign, digits, unit] = /^[ \t]*(-?)([\d.]*)([kKMGTPEZY]?)/.exec(text)!;
    return /[1-9]/.test(digits!) ? (sign === "-" ? -1 : 1) * ("KMGTPEZY".indexOf(unit!.toUpperCase() || "-") + 1) : 0;
  };
  return rank(a) - rank(b) || compareDigits(a, b);
}

const MONTHS = ["JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"];

const ORDERS: Readonly<Record<string, Order>> = {
  n: byNumber,
  h: { value: asIs, compare: (a, b) => compareSizes(String(a), String(b)) },
  V: { value: asIs, compare: (a, b) => compareVersions(String(a), String(b)) },
  M: { value: (text) => MONTHS.indexOf(text.trimStart().slice(0, 3).toUpperCase()), compare: byBytes },
  g: {
    value: (text) => Number.parseFloat(text.replace(/^\s*([+-]?)inf(inity)?/i, "$1Infinity")),
    // non-numbers sort first
    compare: (a, b) => Number(!Number.isNaN(a)) - Number(!Number.isNaN(b)) || byBytes(a, b),
  },
};

/** Random order. Equal texts stay together, because they get the same random number. */
function drawn(): Order {
  const seed = randomBytes(8);
  return { value: (text) => createHash("md5").update(seed).update(text).digest("hex"), compare: byBytes };
}

function orderOf(letters: string): Order {
  const kinds = [...new Set(letters)].filter((letter) => letter in ORDERS || letter === "R");
  if (kinds.length > 1) throw new ToolError(`options '-${kinds.sort().join("")}' are incompatible`);
  const { value, compare } = kinds[0] === "R" ? drawn() : (ORDERS[kinds[0] ?? ""] ?? { value: asIs, compare: byBytes });
  const seen = (text: string): string => {
    const left = letters.includes("d")
      ? text.replace(/[^A-Za-z0-9 \t]/g, "")
      : letters.includes("i")
        ? text.replace(/[^\x20-\x7e]/g, "")
        : text;
    return letters.includes("f") ? left.replace(/[a-z]+/g, (small) => small.toUpperCase()) : left;
  };
  return {
    value: /[dif]/.test(letters) ? (text) => value(seen(text)) : value,
    compare: letters.includes("r") ? (a, b) => compare(b, a) : compare,
  };
}

/** The start and end of each field. Leading blanks belong to a field, unless a separator is given. */
function fieldsOf(line: string, separator: string | undefined): readonly (readonly [from: number, to: number])[] {
  if (separator === undefined)
    return [...line.matchAll(/[ \t\n]*[^ \t\n]+|[ \t\n]+$/g)].map(
      (match) => [match.index, match.index + match[0].length] as const,
    );
  let from = 0;
  return line.split(separator).map((field) => {
    const place = [from, from + field.length] as const;
    from = place[1] + 1;
    return place;
  });
}

function keyOf(text: string, separator: string | undefined, general: string): Key {
  const [, field, char, flags = "", endField, endChar, endFlags = ""] =
    /^(\d+)(?:\.(\d+))?([bdfghiMnRrV]*)(?:,(\d+)(?:\.(\d+))?([bdfghiMnRrV]*))?$/.exec(text) ?? [];
  if (field === undefined) {
    const bad = /^\d+(?:\.\d+)?[a-zA-Z]*(.*)$/s.exec(text);
    throw new ToolError(
      bad === null
        ? `invalid number at field start: invalid count at start of ‘${text}’`
        : `stray character in field spec: invalid field specification ‘${text}’`,
    );
  }
  if (field === "0" || endField === "0")
    throw new ToolError(`field number is zero: invalid field specification ‘${text}’`);
  if (char === "0") throw new ToolError(`character offset is zero: invalid field specification ‘${text}’`);
  const own = flags + endFlags;
  const letters = own === "" ? general : own;
  const [skipsStart, skipsEnd] =
    own === "" ? [general.includes("b"), general.includes("b")] : [flags.includes("b"), endFlags.includes("b")];
  const blanks = (line: string, at: number): number => at + /^[ \t]*/.exec(line.slice(at))![0].length;
  const part = (line: string): string => {
    const fields = fieldsOf(line, separator);
    const start = fields[Number(field) - 1];
    if (start === undefined) return "";
    const from = Math.min((skipsStart ? blanks(line, start[0]) : start[0]) + Number(char ?? 1) - 1, line.length);
    const end = endField === undefined ? undefined : fields[Number(endField) - 1];
    if (end === undefined) return line.slice(from);
    return line.slice(
      from,
      endChar === undefined || endChar === "0"
        ? end[1]
        : Math.min((skipsEnd ? blanks(line, end[0]) : end[0]) + Number(endChar), line.length),
    );
  };
  const { value, compare } = orderOf(letters);
  return { value: (line) => value(part(line)), compare };
}

function separatorOf(text: string | undefined): string | undefined {
  if (text === undefined) return undefined;
  if (text === "") throw new ToolError("empty tab");
  const bytes = text === "\\0" ? "\0" : Buffer.from(text).toString("latin1");
  if (bytes.length > 1) throw new ToolError(`multi-character tab ‘${text}’`);
  return bytes;
}

const KINDS: Readonly<Record<string, string>> = {
  "general-numeric": "g",
  "human-numeric": "h",
  month: "M",
  numeric: "n",
  random: "R",
  version: "V",
};

async function read(call: Tool, files: readonly string[], end: string): Promise<string[]> {
  const lines: string[][] = [];
  for (const file of files) {
    try {
      lines.push(linesOf(await call.text(file), end));
    } catch (error) {
      const why = fileError(error);
      throw new ToolError(
        `${why === "Is a directory" ? "read failed" : "cannot read"}: ${quotedIfNeeded(file)}: ${why}`,
      );
    }
  }
  return lines.flat();
}

/** `sort -c`: reports the first line that is out of order. */
function checked(
  call: Tool,
  file: string,
  lines: readonly string[],
  keys: readonly Key[],
  last: (a: string, b: string) => number,
): number {
  const inOrder = compared(keys);
  const values = lines.map((line) => keys.map(({ value }) => value(line)));
  const least = call.has("u") ? 0 : 1;
  const wrong = lines.findIndex(
    (line, at) => at > 0 && Math.sign(inOrder(values[at - 1]!, values[at]!) || last(lines[at - 1]!, line)) >= least,
  );
  if (wrong > 0 && call.last("c", "C", "check") !== "C" && !/^(quiet|silent)$/.test(call.value("check") ?? ""))
    call.io.stderr.write(`sort: ${file}:${wrong + 1}: disorder: ${Buffer.from(lines[wrong]!, "latin1").toString()}\n`);
  return wrong > 0 ? 1 : 0;
}

function compared(keys: readonly Key[]): (a: readonly Value[], b: readonly Value[]) => number {
  return (a, b) => {
    for (let at = 0; at < keys.length; at++) {
      const found = keys[at]!.compare(a[at]!, b[at]!);
      if (found !== 0) return found;
    }
    return 0;
  };
}

async function sort(call: Tool): Promise<number> {
  const general = [
    ...call.given.flatMap(({ name }) => (/^[bdfghiMnRrV]$/.test(name) ? [name] : [])),
    KINDS[call.value("sort") ?? ""] ?? "",
  ].join("");
  const separator = separatorOf(call.value("t"));
  const keys = call.values("k").map((text) => keyOf(text, separator, general));
  const isPlain = keys.length === 0 && /^r*$/.test(general);
  if (keys.length === 0) {
    const { value, compare } = orderOf(general);
    keys.push({ value: general.includes("b") ? (line) => value(line.trimStart()) : value, compare });
  }
  const end = call.has("z") ? "\0" : "\n";
  const unique = call.has("u");
  const isStable = unique || call.has("s");
  const reversed = general.includes("r");
  const files = call.words.length === 0 ? ["-"] : call.words;
  let lines = await read(call, files, end);
  if (["c", "C", "check"].some((one) => call.has(one)))
    return checked(call, files[0]!, lines, keys, isStable ? () => 0 : reversed ? (a, b) => byBytes(b, a) : byBytes);
  // ties are broken by byte order: sort by bytes first, and the stable sort by key preserves that
  if (isPlain || !isStable) {
    lines.sort();
    if (reversed) lines.reverse();
  }
  if (isPlain && unique) lines = lines.filter((line, at) => line !== lines[at - 1]);
  else if (!isPlain) {
    const inOrder = compared(keys);
    const entries = lines
      .map((line) => ({ line, values: keys.map(({ value }) => value(line)) }))
      .sort((a, b) => inOrder(a.values, b.values));
    lines = (
      unique ? entries.filter((one, at) => at === 0 || inOrder(entries[at - 1]!.values, one.values) !== 0) : entries
    ).map(({ line }) => line);
  }
  const text = lines.map((line) => line + end).join("");
  const output = call.value("o");
  if (output === undefined) call.write(text);
  else {
    try {
      writeWithUmask(call.io, output, Buffer.from(text, "latin1"));
    } catch (error) {
      throw new ToolError(`open failed: ${output}: ${fileError(error)}`);
    }
  }
  return 0;
}

export const commands: Commands = { sort: tool("sort", SPEC, sort, 2) };
