/** xxd: prints a hex dump. */
import { writeAll } from "../../tools/text/write-all.ts";
import type { Commands } from "../command.ts";
import { openWithUmask } from "../shared/umask.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { visible, Dump } from "./dump.ts";
import { closeSync } from "../../../base/platform/confinement/fs.ts";

/** Converts a dump back to bytes. The text column after two spaces is ignored. */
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
    throw new ToolError(`invalid number of columns (max. ${COLUMNS_MAX}).`);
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
  const target = output === undefined ? undefined : openWithUmask(call.io, output, "w");
  const put = (data: Buffer): void => (target === undefined ? call.io.stdout.write(data) : writeAll(target, data));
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
