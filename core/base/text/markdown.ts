/** Puts untrusted text into Markdown so that it stays text. */
import { markedLine } from "./plain-line.ts";

function backticks(text: string, least: number): string {
  const longest = (text.match(/`+/g) ?? []).reduce((most, run) => Math.max(most, run.length), 0);
  return "`".repeat(Math.max(least, longest + 1));
}

/** Text without markup, links or mentions. */
export function plain(text: string): string {
  return markedLine(text)
    .trim()
    .replace(/[\\`*_[\]<>&|~#$@{}]|:(?=\/\/)|(?<=www)\.|^[-+=]|(?<=^\d+)[.)](?= |$)/gi, "\\$&");
}

export function code(text: string): string {
  const fence = backticks(text, 1);
  const padding = /^$|^[` ]|[` ]$/.test(text) ? " " : "";
  return `${fence}${padding}${markedLine(text)}${padding}${fence}`;
}

export function codeBlock(commands: string): string {
  const fence = backticks(commands, 3);
  return `${fence}sh\n${commands}\n${fence}`;
}

/** @param rows cells in Markdown; the first row is the header */
export function table(rows: readonly (readonly string[])[]): string {
  // A pipe ends a cell even in a code span, unless an odd number of backslashes precedes it.
  const cell = (text: string): string =>
    text.replace(/(\\*)\|/g, (all, slashes: string) => (slashes.length % 2 === 0 ? `${slashes}\\|` : all));
  const [header = [], ...body] = rows;
  return [header, header.map(() => "---"), ...body].map((row) => `| ${row.map(cell).join(" | ")} |`).join("\n");
}
