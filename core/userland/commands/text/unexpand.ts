/** unexpand: converts spaces to tabs. */
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { stopsOf } from "./tab-stops.ts";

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
      // a single space is not converted
      made += char === " " && blanks === 1 && text[at + 1] !== " " && text[at + 1] !== "\t" ? " " : "\t";
      blanks = 0;
    }
    return made + " ".repeat(blanks);
  };
  for await (const text of call.lines()) call.write(text.split("\n").map(line).join("\n"));
}

export const commands: Commands = { unexpand: tool("unexpand", "a,all first-only t,tabs:", unexpand) };
