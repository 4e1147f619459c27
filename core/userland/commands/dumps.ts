/** od and xxd: bytes as numbers and characters. */
import { closeSync } from "node:fs";
import { writeWhole } from "../tools/text/write-whole.ts";
import { fileError } from "../../base/platform/system-words.ts";
import type { Commands } from "./command.ts";
import { openMade } from "./made.ts";
import { bytesOf } from "./sizes.ts";
import { Refusal, type Tool, tool } from "./tool.ts";
import { named } from "./quoted.ts";

export const visible = (row: Buffer): string => row.toString("latin1").replace(/[^\x20-\x7e]/g, ".");

function numberOf(text: string | undefined, otherwise: number): number {
  if (text === undefined) return otherwise;
  const value = /^0x[\da-f]+$/i.test(text)
    ? Number.parseInt(text, 16)
    : /^0[0-7]+$/.test(text)
      ? Number.parseInt(text, 8)
      : bytesOf(text);
  if (value === undefined) throw new Refusal(`invalid number ‘${text}’`);
  return value;
}

/** As many bytes as are worked through in a moment. */
const BATCH_BYTES = 8192;

/** The bytes of files, one after the other, in batches of whole rows: a dump of a database begins at once, and ends with who reads it. */
export class Dump {
  /** of the batch that has come, in all files together; then of the end */
  at: number;
  readonly from: number;
  private readonly end: number;
  private before: Buffer | undefined;
  private starred = false;

  constructor(
    private readonly call: Tool,
    skip: string | undefined,
    length: string | undefined,
    private readonly files: readonly string[] = call.words.length === 0 ? ["-"] : call.words,
  ) {
    this.at = this.from = numberOf(skip, 0);
    this.end = this.from + numberOf(length, Infinity);
  }

  /** Only the last one may end within a row. */
  async *batches(rowBytes: number): AsyncGenerator<Buffer> {
    const most = Math.ceil(BATCH_BYTES / rowBytes) * rowBytes;
    let left: Buffer = Buffer.alloc(0);
    for await (const piece of this.pieces()) {
      left = Buffer.concat([left, piece]);
      while (left.length >= rowBytes) {
        const batch = left.subarray(0, Math.min(most, left.length - (left.length % rowBytes)));
        yield batch;
        this.at += batch.length;
        left = left.subarray(batch.length);
        await this.call.io.stdout.drained?.();
      }
    }
    if (left.length > 0) yield left;
    this.at += left.length;
  }

  /** Writes the rows, and one star for those that are as the one before. */
  async write(rowBytes: number, shown: (row: Buffer, at: number) => string): Promise<void> {
    const squeezes = !this.call.has("v");
    for await (const batch of this.batches(rowBytes)) {
      let text = "";
      for (let at = 0; at < batch.length; at += rowBytes) {
        const row = batch.subarray(at, at + rowBytes);
        const isSame = squeezes && this.before?.equals(row) === true;
        text += isSame ? (this.starred ? "" : "*\n") : shown(row, this.at + at);
        [this.before, this.starred] = [row, isSame];
      }
      this.call.write(text);
    }
  }

  private async *pieces(): AsyncGenerator<Buffer> {
    const { call, from, end } = this;
    let at = 0;
    for (const file of this.files) {
      try {
        for await (const piece of call.pieces(file)) {
          yield piece.subarray(Math.max(0, from - at), end - at);
          at += piece.length;
          if (at < end) continue;
          if (file === "-") call.io.stdin.unread?.(piece.subarray(piece.length - (at - end)));
          return;
        }
      } catch (error) {
        if (call.io.signal.aborted) throw error;
        call.fail(`${named(file)}: ${fileError(error)}`);
      }
    }
  }
}

/** How one kind of number is shown, and how wide. */
interface Kind {
  readonly bytes: number;
  readonly width: number;
  readonly show: (row: Buffer, at: number) => string;
  /** characters behind the row */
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
    throw new Refusal(`invalid character '${text[0]!}' in type string ‘${text}’`);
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
    throw new Refusal(`invalid output address radix '${radix}'; it must be one character from [doxn]`);
  const address = (at: number): string =>
    radix === "n" ? "" : at.toString({ d: 10, o: 8, x: 16 }[radix]).padStart(radix === "x" ? 6 : 7, "0");
  const dump = new Dump(call, call.value("j"), call.value("N"));
  const width = call.last("w", "width");
  const wide = width === undefined ? 16 : numberOf(call.value(width), 32) || 16;
  // columns of all kinds stand below each other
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

/** What xxd wrote, as bytes again: the characters behind two blanks are for people. */
function reverted(text: string, plain: boolean): Buffer {
  const hex = plain ? text : text.replace(/^[\da-f]+:[ \t]*/gim, "").replace(/ {2}.*$/gm, "");
  return Buffer.from(hex.replace(/[^\da-f]/gi, ""), "hex");
}

const COLUMNS_MAX = 256;

async function* xxdTexts(call: Tool, file: string): AsyncGenerator<string> {
  const dump = new Dump(call, call.value("s"), call.value("l"), [file]);
  const [plain, bits, forC] = [call.has("p"), call.has("b"), call.has("i") && !call.has("p")];
  const given = Number(call.value("c") ?? (plain ? 30 : bits ? 6 : forC ? 12 : 16));
  if (!(given >= 0 && (plain || forC || given <= COLUMNS_MAX)))
    throw new Refusal(`invalid number of columns (max. ${COLUMNS_MAX}).`);
  // -c 0: all in one line
  const wide = given || 16;
  const upper = (text: string): string => (call.has("u") ? text.toUpperCase() : text);
  const group = Number(call.value("g") ?? (bits ? 1 : 2)) || wide;
  const cell = bits ? 8 : 2;
  const cellOf = (byte: number): string => upper(byte.toString(bits ? 2 : 16).padStart(cell, "0"));
  const name = file.replace(/\W/g, "_");
  const lineOf = (row: Buffer, at: number): string => {
    if (plain) return upper(row.toString("hex")) + (given > 0 ? "\n" : "");
    if (forC) return `${at === dump.from ? "" : ",\n"}  ${[...row].map((byte) => `0x${cellOf(byte)}`).join(", ")}`;
    const cells = [...row].map((byte, index) => cellOf(byte) + ((index + 1) % group === 0 ? " " : ""));
    return `${at.toString(16).padStart(8, "0")}: ${cells.join("").padEnd(cell * wide + Math.ceil(wide / group))} ${visible(row)}\n`;
  };
  let start = forC && file !== "-" ? `unsigned char ${name}[] = {\n` : "";
  for await (const batch of dump.batches(wide)) {
    yield (
      start +
      Array.from({ length: Math.ceil(batch.length / wide) }, (_, at) =>
        lineOf(batch.subarray(at * wide, (at + 1) * wide), dump.at + at * wide),
      ).join("")
    );
    start = "";
  }
  if (call.code !== 0) return;
  if ((forC || (plain && given === 0)) && dump.at > dump.from) yield "\n";
  if (forC && file !== "-") yield `${start}};\nunsigned int ${name}_len = ${dump.at - dump.from};\n`;
}

async function xxd(call: Tool): Promise<void> {
  const [file = "-", output] = call.words;
  const target = output === undefined ? undefined : openMade(call.io, output, "w");
  const put = (data: Buffer): void => (target === undefined ? call.io.stdout.write(data) : writeWhole(target, data));
  try {
    if (call.has("r")) for await (const text of call.texts([file])) put(reverted(text, call.has("p")));
    else for await (const text of xxdTexts(call, file)) put(Buffer.from(text));
  } finally {
    if (target !== undefined) closeSync(target);
  }
}

const dump = tool(
  "xxd",
  "b,bits c,cols: g,groupsize: i,include l,len: p,ps,plain,postscript r,revert s,seek: u,upper",
  xxd,
  2,
);

export const commands: Commands = {
  od: tool(
    "od",
    "A,address-radix: j,skip-bytes: N,read-bytes: t,format: v,output-duplicates w:: width:: a b c d f i l o s x",
    od,
  ),
  // its long options have one dash
  xxd: (io, shell) =>
    dump(
      {
        ...io,
        argv: io.argv.map((word) =>
          word.replace(/^-(?=(?:bits|cols|groupsize|include|len|ps|plain|postscript|revert|seek|upper)$)/, "--"),
        ),
      },
      shell,
    ),
};
