/** seq, factor and numfmt. */
import { exponential, fixed, general } from "../tools/text/number-format.ts";
import type { Commands } from "./command.ts";
import { linesOf, Refusal, type Tool, tool } from "./tool.ts";

const NUMBER = /^[+-]?(?:inf(?:inity)?|\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?$/;
/** Written together, before one waits for who reads. */
const BATCH = 4096;

const decimals = (text: string): number => (/[eE]/.test(text) ? 0 : (text.split(".")[1]?.length ?? 0));

/** printf's %g and its kin. */
function formatted(format: string, value: number): string {
  return format.replace(
    /%%|%([-+ 0#]*)(\d*)(?:\.(\d+))?([aefgAEFG])/g,
    (whole, flags: string, width: string, precision: string | undefined, letter: string) => {
      if (whole === "%%") return "%";
      const places = precision === undefined ? 6 : Number(precision);
      const size = Math.abs(value);
      let text =
        (value < 0 ? "-" : "") +
        (/f/i.test(letter)
          ? fixed(size, places)
          : /e/i.test(letter)
            ? exponential(size, places)
            : general(size, places, false));
      if (flags.includes("+") && value >= 0) text = `+${text}`;
      if (flags.includes("-")) return text.padEnd(Number(width));
      const [sign, digits] = /^[+-]/.test(text) ? [text[0]!, text.slice(1)] : ["", text];
      return flags.includes("0")
        ? sign + digits.padStart(Number(width) - sign.length, "0")
        : text.padStart(Number(width));
    },
  );
}

async function seq(call: Tool): Promise<number> {
  const { words } = call;
  if (words.length === 0) throw new Refusal("missing operand", true);
  call.noMoreThan(3);
  for (const word of words)
    if (!NUMBER.test(word)) throw new Refusal(`invalid floating point argument: ‘${word}’`, true);
  const [from, step, to] = [words.length > 1 ? words[0]! : "1", words.length > 2 ? words[1]! : "1", words.at(-1)!];
  if (Number(step) === 0) throw new Refusal(`invalid Zero increment value: ‘${step}’`, true);
  const format = call.value("f");
  if (format !== undefined && !/^(?:[^%]|%%)*%[-+ 0#]*\d*(?:\.\d+)?[aefgAEFG](?:[^%]|%%)*$/.test(format))
    throw new Refusal(
      /%/.test(format.replaceAll("%%", ""))
        ? `format ‘${format}’ has unknown %${/%[-+ 0#]*[\d.]*(.?)/.exec(format)![1]!} directive`
        : `format ‘${format}’ has no % directive`,
    );
  if (format !== undefined && call.has("w"))
    throw new Refusal("format string may not be specified when printing equal width strings", true);
  const places = Math.max(decimals(from), decimals(step));
  // counted in the last place, so that no fractions add up
  const scale = 10 ** Math.max(places, decimals(to));
  const [first, by, last] = [from, step, to].map((text) =>
    Math.round(Number(text.replace(/inf.*/, "Infinity")) * scale),
  ) as [number, number, number];
  const plain = (value: number): string => (value / scale).toFixed(places);
  // `seq -w 01 03`: zeros that were written in front count
  const written = [from, to].map((text) => (/^-?0\d+/.exec(text)?.[0].length ?? 0) + (places > 0 ? places + 1 : 0));
  const width = call.has("w") ? Math.max(plain(first).length, plain(last).length, ...written) : 0;
  const shown = (value: number): string => {
    if (format !== undefined) return formatted(format, value / scale);
    const text = plain(value);
    return text.startsWith("-") ? `-${text.slice(1).padStart(width - 1, "0")}` : text.padStart(width, "0");
  };
  const between = call.value("s") ?? "\n";
  let batch: string[] = [];
  let any = false;
  const flush = async (): Promise<void> => {
    if (batch.length > 0) call.io.stdout.write((any ? between : "") + batch.join(between));
    any ||= batch.length > 0;
    batch = [];
    await call.io.stdout.drained?.();
  };
  for (let value = first; by > 0 ? value <= last : value >= last; value += by) {
    batch.push(shown(value));
    if (batch.length < BATCH) continue;
    await flush();
    if (call.io.signal.aborted) return 130;
  }
  await flush();
  if (any) call.io.stdout.write("\n");
  return 0;
}

async function factorsOf(number: bigint, { io }: Tool): Promise<bigint[]> {
  const factors: bigint[] = [];
  let left = number;
  for (let by = 2n; by * by <= left; by += by === 2n ? 1n : 2n) {
    if ((by & 0xffffn) === 1n) await io.job?.heed();
    while (left % by === 0n) {
      factors.push(by);
      left /= by;
    }
  }
  return left > 1n ? [...factors, left] : factors;
}

async function factor(call: Tool): Promise<void> {
  const numbers =
    call.words.length > 0 ? call.words : (await call.text("-")).split(/\s+/).filter((word) => word !== "");
  for (const word of numbers) {
    if (/^\+?\d+$/.test(word))
      call.io.stdout.write(
        `${BigInt(word)}:${(await factorsOf(BigInt(word), call)).map((one) => ` ${one}`).join("")}\n`,
      );
    else call.fail(`‘${word}’ is not a valid positive integer`);
  }
}

const UNITS = "KMGTPEZY";

function read(call: Tool, text: string): number {
  const [, digits, unit = "", i = ""] = /^(-?\d+(?:\.\d+)?)(?: ?([KMGTPEZYk])(i?))?$/.exec(text) ?? [];
  const from = call.value("from") ?? "none";
  if (digits === undefined)
    throw new Refusal(/^-?\d/.test(text) ? `invalid suffix in input: ‘${text}’` : `invalid number: ‘${text}’`);
  if (unit !== "" && from === "none") throw new Refusal(`rejecting suffix in input: ‘${text}’ (consider using --from)`);
  if (from === "iec-i" && unit !== "" && i === "")
    throw new Refusal(`missing 'i' suffix in input: ‘${text}’ (e.g Ki/Mi/Gi)`);
  const base = from === "si" || (from === "auto" && i === "") ? 1000 : 1024;
  return Number(digits) * base ** (UNITS.indexOf(unit.toUpperCase() || "-") + 1) * Number(call.value("from-unit") ?? 1);
}

const ROUNDED: Readonly<Record<string, (value: number) => number>> = {
  up: Math.ceil,
  down: Math.floor,
  "from-zero": (value) => Math.sign(value) * Math.ceil(Math.abs(value)),
  "towards-zero": Math.trunc,
  nearest: (value) => Math.sign(value) * Math.round(Math.abs(value)),
};

function written(call: Tool, value: number): string {
  const to = call.value("to") ?? "none";
  const round = ROUNDED[call.value("round") ?? "from-zero"]!;
  const [, flags = "", width = "", precision] = /%([0' -]*)(\d*)(?:\.(\d+))?f/.exec(call.value("format") ?? "") ?? [];
  const cut = (number: number, places: number): string =>
    (round(Number((number * 10 ** places).toPrecision(15))) / 10 ** places).toFixed(places);
  let left = value / Number(call.value("to-unit") ?? 1);
  let unit = 0;
  let text: string;
  if (to === "none") text = cut(left, precision === undefined ? decimals(String(left)) : Number(precision));
  else {
    const base = to === "si" ? 1000 : 1024;
    while (Math.abs(left) >= base) {
      left /= base;
      unit++;
    }
    const places = precision !== undefined ? Number(precision) : unit > 0 && Math.abs(left) < 10 ? 1 : 0;
    text = cut(left, places);
    if (Math.abs(Number(text)) >= base) {
      text = cut(left / base, precision === undefined ? 1 : places);
      unit++;
    } else if (precision === undefined && unit > 0 && places === 1 && Math.abs(Number(text)) >= 10) text = cut(left, 0);
    text += unit === 0 ? "" : `${UNITS[unit - 1]!}${to === "iec-i" ? "i" : ""}`;
  }
  text += call.value("suffix") ?? "";
  const frame = (call.value("format") ?? "%f").split(/%[0' -]*\d*(?:\.\d+)?f/);
  text = flags.includes("-")
    ? text.padEnd(Number(width))
    : text.padStart(Number(width), flags.includes("0") ? "0" : " ");
  const padding = Number(call.value("padding") ?? 0);
  return (frame[0] ?? "") + (padding < 0 ? text.padEnd(-padding) : text.padStart(padding)) + (frame[1] ?? "");
}

async function numfmt(call: Tool): Promise<number> {
  const separator = call.value("d");
  const fields = call.value("field") ?? "1";
  const isWanted = (field: number): boolean =>
    fields.split(",").some((one) => {
      const [, from, dash, to] = /^(\d*)(-?)(\d*)$/.exec(one) ?? [];
      return dash === "" ? Number(from) === field : field >= Number(from) && (to === "" || field <= Number(to));
    });
  const suffix = call.value("suffix") ?? "";
  const one = (text: string): string =>
    written(call, read(call, suffix !== "" && text.endsWith(suffix) ? text.slice(0, -suffix.length) : text));
  const line = (text: string): string => {
    if (separator !== undefined)
      return text
        .split(separator)
        .map((field, at) => (isWanted(at + 1) ? one(field) : field))
        .join(separator);
    let count = 0;
    // a field that is not the first keeps the width that it had with its blanks
    return text.replace(/(\s*)(\S+)/g, (whole, blanks: string, field: string) => {
      if (!isWanted(++count)) return whole;
      const made = one(field);
      return count === 1 ? made.padStart(blanks === "" ? 0 : whole.length) : ` ${made.padStart(whole.length - 1)}`;
    });
  };
  const header = call.has("header") ? Number(call.value("header") ?? 1) : 0;
  const lines = call.words.length > 0 ? call.words : linesOf((await call.bytes("-")).toString());
  let code = 0;
  for (const [at, text] of lines.entries()) {
    try {
      call.io.stdout.write(`${at < header && call.words.length === 0 ? text : line(text)}\n`);
    } catch (error) {
      const how = call.value("invalid") ?? "abort";
      if (!(error instanceof Refusal) || how === "abort") throw error;
      if (how !== "ignore") call.fail(error.message);
      call.io.stdout.write(`${text}\n`);
      code = how === "fail" ? 2 : 0;
    }
  }
  return code;
}

/** Numbers below zero are no options. */
const withNegatives = (argv: readonly string[]): string[] => {
  const at = argv.findIndex((word, index) => /^-[\d.]/.test(word) && !/^-[fs]$/.test(argv[index - 1] ?? ""));
  return at < 0 ? [...argv] : [...argv.slice(0, at), "--", ...argv.slice(at)];
};

const sequence = tool("seq", "f,format: s,separator: w,equal-width", seq);

export const commands: Commands = {
  seq: (io, shell) => sequence({ ...io, argv: withNegatives(io.argv) }, shell),
  factor: tool("factor", "h,exponents", factor),
  numfmt: tool(
    "numfmt",
    "d,delimiter: field: format: from: from-unit: header:: invalid: padding: round: suffix: to: to-unit: z,zero-terminated",
    numfmt,
    2,
  ),
};
