/** seq: prints a sequence of numbers. */
import { exponential, fixed, general } from "../../tools/text/number-format.ts";
import type { Commands } from "../command.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { decimals } from "./decimals.ts";

const NUMBER = /^[+-]?(?:inf(?:inity)?|\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?$/;
/** Numbers written per batch, before waiting for the reader. */
const BATCH = 4096;

/** printf's floating-point conversions, such as %g. */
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
  if (words.length === 0) throw new ToolError("missing operand", true);
  call.noMoreThan(3);
  for (const word of words)
    if (!NUMBER.test(word)) throw new ToolError(`invalid floating point argument: ‘${word}’`, true);
  const [from, step, to] = [words.length > 1 ? words[0]! : "1", words.length > 2 ? words[1]! : "1", words.at(-1)!];
  if (Number(step) === 0) throw new ToolError(`invalid Zero increment value: ‘${step}’`, true);
  const format = call.value("f");
  if (format !== undefined && !/^(?:[^%]|%%)*%[-+ 0#]*\d*(?:\.\d+)?[aefgAEFG](?:[^%]|%%)*$/.test(format))
    throw new ToolError(
      /%/.test(format.replaceAll("%%", ""))
        ? `format ‘${format}’ has unknown %${/%[-+ 0#]*[\d.]*(.?)/.exec(format)![1]!} directive`
        : `format ‘${format}’ has no % directive`,
    );
  if (format !== undefined && call.has("w"))
    throw new ToolError("format string may not be specified when printing equal width strings", true);
  const places = Math.max(decimals(from), decimals(step));
  // count in units of the last decimal place, so that rounding errors do not accumulate
  const scale = 10 ** Math.max(places, decimals(to));
  const [first, by, last] = [from, step, to].map((text) =>
    Math.round(Number(text.replace(/inf.*/, "Infinity")) * scale),
  ) as [number, number, number];
  const plain = (value: number): string => (value / scale).toFixed(places);
  // `seq -w 01 03`: leading zeros count toward the width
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

/** Negative numbers are not options. */
const withNegatives = (argv: readonly string[]): string[] => {
  const at = argv.findIndex((word, index) => /^-[\d.]/.test(word) && !/^-[fs]$/.test(argv[index - 1] ?? ""));
  return at < 0 ? [...argv] : [...argv.slice(0, at), "--", ...argv.slice(at)];
};

const sequence = tool("seq", "f,format: s,separator: w,equal-width", seq);

export const commands: Commands = { seq: (io, shell) => sequence({ ...io, argv: withNegatives(io.argv) }, shell) };
