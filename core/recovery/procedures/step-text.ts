/** Steps as text for a terminal. */
import { markedLine, plainLine } from "../../base/text/plain-line.ts";
import type { FixStep } from "../../contract/diagnosis/report.ts";

export const TEXT_WIDTH = 100;

/** Commands are not wrapped, so that they can be copied. */
export function stepLines({ text, command }: FixStep, prefix: string): string[] {
  const commands = command === "" ? [] : command.split("\n");
  return [...wrapped(prefix, text), ...commands.map((line) => `${" ".repeat(prefix.length + 2)}${markedLine(line)}`)];
}

/** Further lines are indented by the length of `prefix`. A command in backquotes stays on one line. */
export function wrapped(prefix: string, text: string): string[] {
  const lines: string[] = [];
  for (const word of plainLine(text).match(/`[^`]{1,80}`\S*|\S+/g) ?? []) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < TEXT_WIDTH) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push((last === undefined ? prefix : " ".repeat(prefix.length)) + word);
  }
  return lines;
}
