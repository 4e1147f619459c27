/** uniq: reports or omits adjacent repeated lines. */
import type { Commands } from "../command.ts";
import { writeWithUmask } from "../shared/umask.ts";
import { linesOf, ToolError, type Tool, tool } from "../shared/tool.ts";

function countOf(call: Tool, option: string, what: string): number {
  const text = call.value(option) ?? "0";
  if (!/^\d+$/.test(text)) throw new ToolError(`${text}: invalid number of ${what}`);
  return Number(text);
}

async function uniq(call: Tool): Promise<void> {
  call.noMoreThan(2);
  const [fields, chars] = [countOf(call, "f", "fields to skip"), countOf(call, "s", "bytes to skip")];
  const width = call.has("w") ? countOf(call, "w", "bytes to compare") : undefined;
  const key = (line: string): string => {
    let at = 0;
    for (let field = 0; field < fields && at < line.length; field++)
      at += /^[ \t]*[^ \t]*/.exec(line.slice(at))![0].length;
    const part = line.slice(at + chars).slice(0, width);
    return call.has("i") ? part.toLowerCase() : part;
  };
  const end = call.has("z") ? "\0" : "\n";
  const shown = (group: readonly string[]): string => {
    if (group.length > 1 ? call.has("u") : call.has("d") || call.has("D")) return "";
    if (call.has("D")) return group.map((line) => line + end).join("");
    return `${call.has("c") ? `${String(group.length).padStart(7)} ` : ""}${group[0]!}${end}`;
  };
  const [input, output = "-"] = call.words;
  const parts: string[] = [];
  const write = (text: string): void => void (output === "-" ? call.write(text) : parts.push(text));
  let group: string[] = [];
  let before: string | undefined;
  call.words.splice(0, 2, input ?? "-");
  for await (const text of call.lines(end)) {
    let made = "";
    for (const line of linesOf(text, end)) {
      const own = key(line);
      if (own !== before && group.length > 0) made += shown(group);
      if (own === before) group.push(line);
      else group = [line];
      before = own;
    }
    write(made);
  }
  if (group.length > 0) write(shown(group));
  if (output !== "-") writeWithUmask(call.io, output, Buffer.from(parts.join(""), "latin1"));
}

export const commands: Commands = {
  uniq: tool(
    "uniq",
    "c,count d,repeated D,all-repeated:: u,unique i,ignore-case f,skip-fields: s,skip-chars: w,check-chars: z,zero-terminated",
    uniq,
  ),
};
