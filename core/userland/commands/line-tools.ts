/** nl, tac, rev, paste and shuf: lines in another shape or order. */
import { randomInt } from "node:crypto";
import { largest } from "../../base/platform/long-lists.ts";
import { textOf } from "../tools/text/bytes.ts";
import type { Commands } from "./command.ts";
import { expressionOf } from "./expression-of.ts";
import { writeMade } from "./made.ts";
import { linesOf, Refusal, type Tool, tool } from "./tool.ts";
import { quoted } from "./quoted.ts";

const utf8 = (text: string): string => Buffer.from(text, "latin1").toString();
const latin1 = (text: string): string => Buffer.from(text).toString("latin1");

function numberOf(call: Tool, option: string, otherwise: number, what: string): number {
  const text = call.value(option);
  if (text === undefined) return otherwise;
  if (!/^-?\d+$/.test(text)) throw new Refusal(`${what}: ‘${text}’`);
  return Number(text);
}

/** Parts of a page: the lines that begin them hold one, two or three of these. */
const PART = /^(?:\\:){1,3}$/;

async function nl(call: Tool): Promise<void> {
  const styles: Readonly<Record<string, string>> = {
    1: call.value("f") ?? "n",
    2: call.value("b") ?? "t",
    3: call.value("h") ?? "n",
  };
  for (const [part, style] of Object.entries(styles))
    if (!/^(?:[atn]$|p)/.test(style))
      throw new Refusal(`invalid ${{ 1: "footer", 2: "body", 3: "header" }[part]!} numbering style: ‘${style}’`, true);
  const width = numberOf(call, "w", 6, "invalid line number field width");
  const step = numberOf(call, "i", 1, "invalid line number increment");
  const start = numberOf(call, "v", 1, "invalid starting line number");
  const blanks = numberOf(call, "l", 1, "invalid line number of blank lines");
  const between = latin1(call.value("s") ?? "\t");
  const format = call.value("n") ?? "rn";
  if (!/^(ln|rn|rz)$/.test(format)) throw new Refusal(`invalid line numbering format: ‘${format}’`, true);
  const shown = (number: number): string =>
    format === "ln" ? String(number).padEnd(width) : String(number).padStart(width, format === "rz" ? "0" : " ");
  let [number, part, empty] = [start, 2, 0];
  const patterns = new Map(
    Object.values(styles).flatMap((style) =>
      style.startsWith("p") ? [[style, expressionOf(style.slice(1), { extended: false })]] : [],
    ),
  );
  const isNumbered = (line: string): boolean => {
    const style = styles[part]!;
    if (style.startsWith("p")) return patterns.get(style)!.test(textOf(Buffer.from(line, "latin1")));
    empty = line === "" ? empty + 1 : 0;
    return style === "a" ? line !== "" || empty % blanks === 0 : style === "t" && line !== "";
  };
  const numbered = (line: string): string => {
    if (PART.test(line)) {
      part = line.length / 2;
      if (!call.has("p")) number = start;
      return "\n";
    }
    if (!isNumbered(line)) return `${" ".repeat(width + between.length)}${line}\n`;
    number += step;
    return `${shown(number - step)}${between}${line}\n`;
  };
  for await (const text of call.lines()) call.write(linesOf(text).map(numbered).join(""));
}

async function tac(call: Tool): Promise<void> {
  const end = latin1(call.value("s") ?? "\n");
  for await (const text of call.texts(
    call.words,
    (file, why) => `failed to open ${quoted(file)} for reading: ${why}`,
  )) {
    const parts = text.split(end);
    const rest = parts.pop()!;
    call.write(
      call.has("b") && parts.length > 0
        ? [
            end + rest,
            ...parts
              .slice(1)
              .reverse()
              .map((part) => end + part),
            parts[0] ?? "",
          ].join("")
        : rest +
            parts
              .reverse()
              .map((part) => part + end)
              .join(""),
    );
  }
}

async function rev(call: Tool): Promise<void> {
  for await (const text of call.lines()) {
    const lines = utf8(text).split("\n");
    call.io.stdout.write(lines.map((line) => [...line].reverse().join("")).join("\n"));
  }
}

async function paste(call: Tool): Promise<void> {
  const signs: Readonly<Record<string, string>> = { n: "\n", t: "\t", "0": "", "\\": "\\" };
  const between = [...(call.value("d") ?? "\t").matchAll(/\\(.)|[\s\S]/gu)].map(([whole, letter]) =>
    latin1(letter === undefined ? whole : (signs[letter] ?? letter)),
  );
  if (between.length === 0) between.push("");
  const end = call.has("z") ? "\0" : "\n";
  const names = call.words.length === 0 ? ["-"] : call.words;
  const inputs = names.filter((name) => name === "-").length;
  const input = inputs > 0 ? linesOf(await call.text("-"), end) : [];
  const columns: string[][] = [];
  for (const name of names) {
    if (name === "-") {
      // those who share the input take turns
      const turn = columns.length;
      const nth = names.slice(0, turn).filter((one) => one === "-").length;
      columns.push(call.has("s") ? (nth === 0 ? input : []) : input.filter((_, at) => at % inputs === nth));
    } else for await (const text of call.texts([name])) columns.push(linesOf(text, end));
  }
  if (call.code !== 0 && !call.has("s")) return;
  const joined = (fields: readonly string[]): string =>
    fields.map((field, at) => (at === 0 ? field : between[(at - 1) % between.length]! + field)).join("") + end;
  const rows = call.has("s")
    ? columns
    : Array.from({ length: largest(columns.map(({ length }) => length)) }, (_, at) =>
        columns.map((column) => column[at] ?? ""),
      );
  call.write(rows.map(joined).join(""));
}

/** So many lines are drawn before one waits for who reads. */
const BATCH = 1024;

async function shuf(call: Tool): Promise<void> {
  const end = call.has("z") ? "\0" : "\n";
  const range = call.value("i");
  const [, low, high] = /^(\d+)-(\d+)$/.exec(range ?? "") ?? [];
  if (range !== undefined && (low === undefined || Number(low) > Number(high) + 1))
    throw new Refusal(`invalid input range: ‘${range}’`);
  const count = call.value("n");
  if (count !== undefined && !/^\d+$/.test(count)) throw new Refusal(`invalid line count: ‘${count}’`);
  if (!call.has("e")) call.noMoreThan(range === undefined ? 1 : 0);
  const lines = low !== undefined ? [] : call.has("e") ? call.words.map(latin1) : linesOf(await call.allText(), end);
  // the numbers of a range are not made before they are drawn
  const lineAt = (at: number): string => (low === undefined ? lines[at]! : String(Number(low) + at));
  let left = low === undefined ? lines.length : Number(high) - Number(low) + 1;
  const most = count === undefined ? Infinity : Number(count);
  if (call.has("r") && left === 0 && most > 0) throw new Refusal("no lines to repeat");
  const drawn: string[] = [];
  const moved = new Map<number, number>();
  for (let done = 0; left > 0 && done < most; done++) {
    const at = randomInt(left);
    drawn.push(lineAt(moved.get(at) ?? at));
    // the last one takes the place of the one that is drawn
    if (!call.has("r")) moved.set(at, moved.get(--left) ?? left);
    if (done % BATCH !== 0) continue;
    if (!call.has("o")) call.write(drawn.splice(0).join(end) + end);
    await call.io.stdout.drained?.();
    await call.io.job?.heed();
  }
  const text = drawn.map((line) => line + end).join("");
  const output = call.value("o");
  if (output === undefined) call.write(text);
  else writeMade(call.io, output, Buffer.from(text, "latin1"));
}

export const commands: Commands = {
  nl: tool(
    "nl",
    "b,body-numbering: f,footer-numbering: h,header-numbering: i,line-increment: l,join-blank-lines: n,number-format: p,no-renumber s,number-separator: v,starting-line-number: w,number-width:",
    nl,
  ),
  tac: tool("tac", "b,before s,separator:", tac),
  rev: tool("rev", "", rev),
  paste: tool("paste", "d,delimiters: s,serial z,zero-terminated", paste),
  shuf: tool("shuf", "e,echo i,input-range: n,head-count: o,output: r,repeat z,zero-terminated", shuf),
};
