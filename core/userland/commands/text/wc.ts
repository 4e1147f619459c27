/** wc: counts lines, words, characters and bytes. */
import { StringDecoder } from "node:string_decoder";
import { textWidth } from "../../line-editor/width.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { linesOf, ToolError, type Tool, tool } from "../shared/tool.ts";
import { quotedIfNeeded } from "../shared/quoted.ts";
import { statOf } from "../shared/file-lookup.ts";

const COLUMNS = ["l", "w", "m", "c", "L"] as const;
type Counts = Readonly<Record<(typeof COLUMNS)[number], number>>;
const TAB = 8;

/** The display width of a line on a terminal. */
function lineWidth(line: string): number {
  return line
    .split("\t")
    .reduce((width, part, at) => (at === 0 ? 0 : width + TAB - (width % TAB)) + textWidth(part), 0);
}

const isBlank = (byte: number): boolean => byte === 32 || (byte >= 9 && byte <= 13);

async function counted(pieces: AsyncIterable<Buffer>, isWanted: (column: keyof Counts) => boolean): Promise<Counts> {
  const counts = { l: 0, w: 0, m: 0, c: 0, L: 0 };
  const decoder = new StringDecoder();
  let [inWord, line] = [false, ""];
  const take = (text: string): void => {
    counts.m += [...text].length;
    if (!isWanted("L")) return;
    const lines = text.split(/[\n\r\f]/);
    lines[0] = line + lines[0]!;
    line = lines.pop()!;
    for (const one of lines) counts.L = Math.max(counts.L, lineWidth(one));
  };
  for await (const piece of pieces) {
    counts.c += piece.length;
    if (isWanted("l") || isWanted("w")) {
      for (let at = 0; at < piece.length; at++) {
        const byte = piece[at]!;
        if (byte === 10) counts.l++;
        if (!inWord && !isBlank(byte)) counts.w++;
        inWord = !isBlank(byte);
      }
    }
    if (isWanted("m") || isWanted("L")) take(decoder.write(piece));
  }
  take(decoder.end());
  return { ...counts, L: Math.max(counts.L, lineWidth(line)) };
}

/** Wide enough for the total size. The size of a non-regular file is unknown, and may be large. */
function widthFor(call: Tool, files: readonly string[], columns: number): number {
  if (files.length === 0) return columns === 1 ? 1 : 7;
  if (files.length === 1 && columns === 1) return 1;
  const found = files.map((file) => (file === "-" ? undefined : statOf(call.io, file)));
  const least = found.some((one, at) => /^(-$|\/dev\/)/.test(files[at]!) || one?.isFile() === false) ? 7 : 1;
  return Math.max(least, String(found.reduce((sum, one) => sum + (one?.isFile() === true ? one.size : 0), 0)).length);
}

async function wc(call: Tool): Promise<void> {
  const from = call.value("files0-from");
  if (from !== undefined && call.words.length > 0)
    throw new ToolError(`extra operand ‘${call.words[0]!}’\nfile operands cannot be combined with --files0-from`, true);
  const files = from === undefined ? call.words : linesOf(await call.text(from), "\0");
  const asked = COLUMNS.filter((column) => call.has(column));
  const columns = asked.length > 0 ? asked : (["l", "w", "c"] as const);
  const isWanted = (column: keyof Counts): boolean => (columns as readonly string[]).includes(column);
  const width = from === "-" ? 1 : widthFor(call, files, columns.length);
  const show = (counts: Counts, name: string): void =>
    void call.io.stdout.write(
      `${columns.map((column) => String(counts[column]).padStart(width)).join(" ")}${name === "" ? "" : ` ${name}`}\n`,
    );
  const all: Counts[] = [];
  for (const file of files.length === 0 ? ["-"] : files) {
    if (file === "") {
      call.fail("invalid zero-length file name");
      continue;
    }
    try {
      all.push(await counted(call.pieces(file), isWanted));
      show(all.at(-1)!, files.length === 0 ? "" : file);
    } catch (error) {
      if (call.io.signal.aborted) return;
      const why = fileError(error);
      call.fail(`${quotedIfNeeded(file)}: ${why}`);
      if (why === "Is a directory") show({ l: 0, w: 0, m: 0, c: 0, L: 0 }, file);
    }
  }
  if (files.length < 2) return;
  const total = (column: keyof Counts): number =>
    all.reduce((sum, counts) => (column === "L" ? Math.max(sum, counts.L) : sum + counts[column]), 0);
  show({ l: total("l"), w: total("w"), m: total("m"), c: total("c"), L: total("L") }, "total");
}

export const commands: Commands = {
  wc: tool("wc", "c,bytes m,chars l,lines w,words L,max-line-length files0-from:", wc),
};
