/** nl: numbers lines. */
import { textOf } from "../../tools/text/bytes.ts";
import type { Commands } from "../command.ts";
import { expressionOf } from "../shared/regex-argument.ts";
import { linesOf, ToolError, type Tool, tool } from "../shared/tool.ts";
import { latin1 } from "./latin1.ts";

function numberOf(call: Tool, option: string, otherwise: number, what: string): number {
  const text = call.value(option);
  if (text === undefined) return otherwise;
  if (!/^-?\d+$/.test(text)) throw new ToolError(`${what}: ‘${text}’`);
  return Number(text);
}

/** The section delimiters of a logical page: a line with one, two or three of these. */
const PART = /^(?:\\:){1,3}$/;

async function nl(call: Tool): Promise<void> {
  const styles: Readonly<Record<string, string>> = {
    1: call.value("f") ?? "n",
    2: call.value("b") ?? "t",
    3: call.value("h") ?? "n",
  };
  for (const [part, style] of Object.entries(styles))
    if (!/^(?:[atn]$|p)/.test(style))
      throw new ToolError(
        `invalid ${{ 1: "footer", 2: "body", 3: "header" }[part]!} numbering style: ‘${style}’`,
        true,
      );
  const width = numberOf(call, "w", 6, "invalid line number field width");
  const step = numberOf(call, "i", 1, "invalid line number increment");
  const start = numberOf(call, "v", 1, "invalid starting line number");
  const blanks = numberOf(call, "l", 1, "invalid line number of blank lines");
  const between = latin1(call.value("s") ?? "\t");
  const format = call.value("n") ?? "rn";
  if (!/^(ln|rn|rz)$/.test(format)) throw new ToolError(`invalid line numbering format: ‘${format}’`, true);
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

export const commands: Commands = {
  nl: tool(
    "nl",
    "b,body-numbering: f,footer-numbering: h,header-numbering: i,line-increment: l,join-blank-lines: n,number-format: p,no-renumber s,number-separator: v,starting-line-number: w,number-width:",
    nl,
  ),
};
