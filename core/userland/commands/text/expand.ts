/** expand: converts tabs to spaces. */
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { stopsOf } from "./tab-stops.ts";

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

export const commands: Commands = { expand: tool("expand", "i,initial t,tabs:", expand) };
