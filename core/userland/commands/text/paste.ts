/** paste: merges lines of files. */
import { largest } from "../../../base/platform/long-lists.ts";
import type { Commands } from "../command.ts";
import { linesOf, type Tool, tool } from "../shared/tool.ts";
import { latin1 } from "./latin1.ts";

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
      // operands that share stdin read from it in turn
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

export const commands: Commands = { paste: tool("paste", "d,delimiters: s,serial z,zero-terminated", paste) };
