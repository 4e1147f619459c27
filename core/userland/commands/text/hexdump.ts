/** hexdump and hd: print bytes in a built-in format or a given one, as in `hexdump -ve '1/1 "%02x"'`. */
import type { Commands } from "../command.ts";
import { Dump, visible } from "./dump.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";

const ROW = 16;
const ESCAPES: Readonly<Record<string, string>> = { n: "\n", t: "\t", "0": "\0", "\\": "\\", '"': '"' };

/** `4/1 "%02x "`: four times, one byte each */
interface Unit {
  readonly times: number;
  readonly bytes: number;
  readonly format: string;
}

function unitsOf(text: string): Unit[] {
  const units = [...text.matchAll(/\s*(?:(\d+)?(?:\/(\d+))?\s*)"((?:\\.|[^"\\])*)"/g)];
  if (
    units
      .map(([whole]) => whole)
      .join("")
      .trim() !== text.trim()
  )
    throw new ToolError(`bad format {${text}}`);
  return units.map(([, times, bytes, format]) => {
    const takes = /%(?!_a|%)/.test(format!);
    return {
      times: Number(times ?? 1),
      bytes: takes ? Number(bytes ?? (/%[^a-zA-Z_]*(?:c|_[cpu])/.test(format!) ? 1 : 4)) : 0,
      format: format!,
    };
  });
}

function shown({ bytes, format }: Unit, data: Buffer, at: number, from: number): string {
  const value = bytes > 0 ? data.readUIntLE(at, bytes) : 0;
  return format.replace(
    /\\(.)|%(-?0?\d*)(?:\.\d+)?(_a[dox]|_[cpu]|[a-zA-Z%])/g,
    (whole, escaped: string | undefined, width: string, letter: string) => {
      if (escaped !== undefined) return ESCAPES[escaped] ?? whole;
      const texts: Readonly<Record<string, () => string>> = {
        "%": () => "%",
        x: () => value.toString(16),
        X: () => value.toString(16).toUpperCase(),
        o: () => value.toString(8),
        d: () => String(data.readIntLE(at, bytes)),
        i: () => String(data.readIntLE(at, bytes)),
        u: () => String(value),
        c: () => String.fromCharCode(value),
        _p: () => visible(data.subarray(at, at + 1)),
        _c: () => visible(data.subarray(at, at + 1)),
        _ad: () => String(from + at),
        _ax: () => (from + at).toString(16),
        _ao: () => (from + at).toString(8),
      };
      const text = texts[letter]?.() ?? whole;
      const places = Math.abs(Number(width));
      return width.startsWith("-") ? text.padEnd(places) : text.padStart(places, width.startsWith("0") ? "0" : " ");
    },
  );
}

/** @param from the file offset of the data */
function formatted(data: Buffer, from: number, units: readonly Unit[]): string {
  let text = "";
  for (let at = 0; at < data.length;) {
    for (const unit of units) {
      for (let time = 0; time < unit.times && (unit.bytes === 0 || at + unit.bytes <= data.length); time++) {
        const one = shown(unit, data, at, from);
        // no trailing space after the last number
        text += unit.times > 1 && time === unit.times - 1 ? one.trimEnd() : one;
        at += unit.bytes;
      }
    }
    if (data.length - at < Math.max(...units.map(({ bytes }) => bytes))) break;
  }
  return text;
}

/** The -C format, or by default two-byte words. */
async function rows(call: Tool, dump: Dump): Promise<void> {
  const canonical = call.has("C");
  const address = (at: number): string => at.toString(16).padStart(canonical ? 8 : 7, "0");
  await dump.write(ROW, (row, at) => {
    const hex = [...row].map((byte) => byte.toString(16).padStart(2, "0"));
    if (canonical)
      return `${address(at)}  ${`${hex.slice(0, 8).join(" ").padEnd(23)}  ${hex.slice(8).join(" ")}`.padEnd(48)}  |${visible(row)}|\n`;
    const words = Array.from(
      { length: Math.ceil(hex.length / 2) },
      (_, word) => (hex[word * 2 + 1] ?? "00") + hex[word * 2]!,
    );
    return `${address(at)} ${words.join(" ").padEnd(39)}\n`;
  });
  if (dump.at > dump.from) call.write(`${address(dump.at)}\n`);
}

async function hexdump(call: Tool): Promise<void> {
  const dump = new Dump(call, call.value("s"), call.value("n"));
  const units = call.values("e").flatMap(unitsOf);
  if (units.length === 0) return rows(call, dump);
  const round = units.reduce((sum, { times, bytes }) => sum + times * bytes, 0);
  if (round === 0) throw new ToolError("the format consumes no bytes");
  for await (const batch of dump.batches(round)) call.write(formatted(batch, dump.at, units));
}

const command = tool("hexdump", "C,canonical e,format: n,length: s,skip: v,no-squeezing", hexdump);

export const commands: Commands = {
  hexdump: command,
  hd: (io, shell) => command({ ...io, argv: ["-C", ...io.argv] }, shell),
};
