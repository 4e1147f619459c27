/** od: prints bytes as numbers and characters. */
import type { Commands } from "../command.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { visible, numberOf, Dump } from "./dump.ts";

/** The format and width of one output type. */
interface Kind {
  readonly bytes: number;
  readonly width: number;
  readonly show: (row: Buffer, at: number) => string;
  /** print the characters after the row */
  readonly trailing: boolean;
}

const SIGNS: Readonly<Record<number, string>> = {
  0: "\\0",
  7: "\\a",
  8: "\\b",
  9: "\\t",
  10: "\\n",
  11: "\\v",
  12: "\\f",
  13: "\\r",
};
const NAMES =
  "nul soh stx etx eot enq ack bel bs ht nl vt ff cr so si dle dc1 dc2 dc3 dc4 nak syn etb can em sub esc fs gs rs us sp".split(
    " ",
  );
const SIZES: Readonly<Record<string, number>> = { "": 4, C: 1, S: 2, I: 4, L: 8, F: 4, D: 8 };

function kindOf(text: string): Kind {
  const [, letter = "", size = "", z = ""] = /^([acdfoux])([CSILFD]|\d+)?(z?)$/.exec(text) ?? [];
  const trailing = z !== "";
  if (letter === "a")
    return {
      bytes: 1,
      width: 3,
      trailing,
      show: (row, at) =>
        (row[at]! & 127) === 127 ? "del" : (NAMES[row[at]! & 127] ?? String.fromCharCode(row[at]! & 127)),
    };
  if (letter === "c")
    return {
      bytes: 1,
      width: 3,
      trailing,
      show: (row, at) =>
        SIGNS[row[at]!] ??
        (row[at]! >= 32 && row[at]! < 127 ? String.fromCharCode(row[at]!) : row[at]!.toString(8).padStart(3, "0")),
    };
  const bytes = SIZES[size] ?? Number(size);
  if (letter === "" || ![1, 2, 4, 8].includes(bytes))
    throw new ToolError(`invalid character '${text[0]!}' in type string ‘${text}’`);
  if (letter === "f")
    return {
      bytes: size === "" ? 8 : bytes,
      width: bytes === 4 && size !== "" ? 15 : 24,
      trailing,
      show: (row, at) => String(bytes === 4 && size !== "" ? row.readFloatLE(at) : row.readDoubleLE(at)),
    };
  const value = (row: Buffer, at: number): bigint | number =>
    bytes === 8 ? row.readBigUInt64LE(at) : row.readUIntLE(at, bytes);
  const base = letter === "x" ? 16 : letter === "o" ? 8 : 10;
  const width = (2n ** BigInt(bytes * 8) - 1n).toString(base).length;
  if (letter === "d")
    return {
      bytes,
      width: Math.max(width, (-(2n ** BigInt(bytes * 8 - 1))).toString().length),
      trailing,
      show: (row, at) => BigInt.asIntN(bytes * 8, BigInt(value(row, at))).toString(),
    };
  return {
    bytes,
    width,
    trailing,
    show: (row, at) =>
      value(row, at)
        .toString(base)
        .padStart(letter === "u" ? 0 : width, "0"),
  };
}

const OLD: Readonly<Record<string, string>> = {
  a: "a",
  b: "o1",
  c: "c",
  d: "u2",
  f: "f4",
  i: "dI",
  l: "dL",
  o: "o2",
  s: "d2",
  x: "x2",
};

async function od(call: Tool): Promise<void> {
  const types = call.given.flatMap(({ name, value }) =>
    name === "t" ? (value!.match(/[a-z](?:[A-Z]|\d+)?z?/g) ?? [value!]) : name in OLD ? [OLD[name]!] : [],
  );
  const kinds = (types.length > 0 ? types : ["o2"]).map(kindOf);
  const radix = call.value("A") ?? "o";
  if (!/^[doxn]$/.test(radix))
    throw new ToolError(`invalid output address radix '${radix}'; it must be one character from [doxn]`);
  const address = (at: number): string =>
    radix === "n" ? "" : at.toString({ d: 10, o: 8, x: 16 }[radix]).padStart(radix === "x" ? 6 : 7, "0");
  const dump = new Dump(call, call.value("j"), call.value("N"));
  const width = call.last("w", "width");
  const wide = width === undefined ? 16 : numberOf(call.value(width), 32) || 16;
  // align the columns of all output types
  const perByte = Math.max(...kinds.map(({ bytes, width }) => (width + 1) / bytes));
  await dump.write(wide, (row, at) => {
    const lines = kinds.map(({ bytes, show, trailing }, index) => {
      const padded = Buffer.concat([row, Buffer.alloc(bytes)]);
      const cells = Array.from({ length: Math.ceil(row.length / bytes) }, (_, cell) =>
        show(padded, cell * bytes).padStart(Math.round(perByte * bytes)),
      );
      const gap = trailing
        ? `${" ".repeat(Math.round(perByte * bytes) * (wide / bytes - cells.length))}  >${visible(row)}<`
        : "";
      return `${index === 0 ? address(at) : " ".repeat(address(0).length)}${cells.join("")}${gap}\n`;
    });
    return lines.join("");
  });
  if (radix !== "n" && (dump.at > dump.from || call.code === 0)) call.write(`${address(dump.at)}\n`);
}

export const commands: Commands = {
  od: tool(
    "od",
    "A,address-radix: j,skip-bytes: N,read-bytes: t,format: v,output-duplicates w:: width:: a b c d f i l o s x",
    od,
  ),
};
