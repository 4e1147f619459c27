/** expand and unexpand: tabs into blanks, and back. */
import type { Commands } from "./command.ts";
import { Refusal, type Tool, tool } from "./tool.ts";

const USUAL_STOP = 8;

/** @returns the next place at which a tab ends */
function stopsOf(call: Tool): (column: number) => number {
  const text = call.value("t") ?? String(USUAL_STOP);
  const stops = text.split(/[ ,]+/).map(Number);
  if (stops.some((stop) => !Number.isInteger(stop)))
    throw new Refusal(`tab size contains invalid character(s): ‘${text.replace(/^\d+/, "")}’`);
  if (stops.includes(0)) throw new Refusal("tab size cannot be 0");
  if (stops.length > 1) return (column) => stops.find((stop) => stop > column) ?? column + 1;
  return (column) => (Math.floor(column / stops[0]!) + 1) * stops[0]!;
}

async function expand(call: Tool): Promise<void> {
  const next = stopsOf(call);
  const line = (text: string): string => {
    let made = "";
    for (const [at, char] of [...text].entries()) {
      if (char === "\t" && (!call.has("i") || text.slice(0, at).trim() === "")) made = made.padEnd(next(made.length));
      else made += char;
    }
    return made;
  };
  for await (const text of call.lines()) call.write(text.split("\n").map(line).join("\n"));
}

async function unexpand(call: Tool): Promise<void> {
  const next = stopsOf(call);
  const everywhere = (call.has("a") || call.has("t")) && !call.has("first-only");
  const line = (text: string): string => {
    let [made, column, blanks] = ["", 0, 0];
    for (const [at, char] of [...text].entries()) {
      if (char !== " " && char !== "\t") {
        made += " ".repeat(blanks) + char;
        [column, blanks] = [column + 1, 0];
        if (!everywhere) return made + text.slice(at + 1);
        continue;
      }
      const stop = next(column);
      column = char === "\t" ? stop : column + 1;
      blanks++;
      if (column !== stop) continue;
      // one blank alone stays one
      made += char === " " && blanks === 1 && text[at + 1] !== " " && text[at + 1] !== "\t" ? " " : "\t";
      blanks = 0;
    }
    return made + " ".repeat(blanks);
  };
  for await (const text of call.lines()) call.write(text.split("\n").map(line).join("\n"));
}

export const commands: Commands = {
  expand: tool("expand", "i,initial t,tabs:", expand),
  unexpand: tool("unexpand", "a,all first-only t,tabs:", unexpand),
};
